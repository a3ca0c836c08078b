//! What all forms share: flash messages and duplicate submissions.

mod flash;
mod submissions;
