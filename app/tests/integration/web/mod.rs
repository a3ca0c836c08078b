//! What all forms share: flash messages, duplicate submissions and the words for a refusal.

mod flash;
mod submissions;
mod wording;
