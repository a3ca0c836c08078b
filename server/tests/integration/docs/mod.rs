//! The documentation's links, recipes and words.

mod links;
mod recipes;
mod words;
