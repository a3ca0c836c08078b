//! The English texts.

use super::Words;
use crate::words::Message;

pub static WORDS: Words = Words {
    title: "Delete account",
    heading: "Delete your account?",
    lede: "You can\u{2019}t undo this. The operator of this portal can\u{2019}t restore the account either.",
    what_goes_title: "What will be deleted",
    what_goes: [
        "All your factors and recovery codes.",
        "All your sessions, including this one.",
        "Your activity and all other data we hold about you.",
        "Your email address. If it stays reserved, we keep only a hash of it.",
    ],
    export_first: "Export data first",
    type_address: |address| format!("Enter {address} to confirm"),
    delete: "Delete account",
    back: "Keep your account",

    missing: Message::fixed(
        "The email address is missing.",
        "Enter the email address of this account to confirm that you want to delete it.",
    ),
    other_address: Message::fixed(
        "That is not the email address of this account.",
        "Enter the address exactly as shown above the field.",
    ),
};
