//! Codes over RADIUS, from the datagram to the store.

mod setup;

mod challenges;
mod clients;
mod codec;
mod codes;
mod fuzz;
mod groups;
mod lockout;
mod login_names;
mod outages;
mod records;
mod retransmissions;
mod strangers;
