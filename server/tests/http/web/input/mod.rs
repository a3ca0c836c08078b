//! Invalid, hostile and untidy input to every form and API route.

pub mod api;
mod invalid;
mod markup;
mod pasted;
mod refill;
mod refusals;
