//! What a request may cost.

mod page_sizes;
mod store_calls;
