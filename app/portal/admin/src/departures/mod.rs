//! Says what somebody's departure ends or leaves behind. Confirmation pages and commands show that list, and the
//! administrators get it by email if nobody has seen it.

mod departure;
mod notices;
mod service;

pub use departure::{Departure, Ending};
pub use service::Departures;
