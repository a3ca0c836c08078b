//! Every store passes the suite of its port, and keeps what only it can promise.

mod alike;
mod embedded;
mod fail_over;
mod flipped;
mod lost;
mod outage;
mod redis;
mod session_bed;
mod sessions;
