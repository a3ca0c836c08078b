//! The documentation's links, examples and words.

mod examples;
mod links;
mod recipes;
mod words;
