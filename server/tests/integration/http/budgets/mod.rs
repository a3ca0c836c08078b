//! What a request may cost.

mod allocations;
mod page_sizes;
mod store_calls;
