//! The English texts.

use super::Words;
use crate::words::{Counting, Message, span};

pub static WORDS: Words = Words {
    try_in: Counting { before: "Try again in ", after: ".", over: "You can try again now." },
    missing: Message::fixed("A field is empty.", "Fill it in and send the form again."),
    malformed: Message::fixed("That is not a valid code.", "A code has 6 or 8 digits."),
    wrong: Message::fixed("That code is not correct.", "Check it and try again."),
    used: Message::fixed("That code has already been used.", "Each code works once. Use the next one."),
    throttled: "Too many wrong attempts.",
    locked: Message::fixed(
        "This factor is locked after too many wrong attempts.",
        "To unlock it, confirm another factor or use a recovery code, or contact the operator of this portal.",
    ),
    exists: Message::fixed("You have already added this factor.", "To replace it, remove it first."),
    bad_name: Message::fixed(
        "That name can\u{2019}t be used.",
        "Use 1 to 40 characters on one line, without characters that change the direction of text.",
    ),
    cloned: Message::fixed(
        "This key was refused because there may be a copy of it.",
        "Its signature counter did not increase. Use another factor, then remove this key.",
    ),
    unknown_key: Message::fixed(
        "That key is not registered here.",
        "Use one of your registered keys, or register this one.",
    ),
    address_of_account: Message::fixed(
        "You are signed in with a different email address.",
        "You can change the email address on your account page.",
    ),
    session_ended: Message::fixed("Your session has ended.", "Sign in again."),
    too_many_keys: Message::fixed(
        "You can\u{2019}t register another security key.",
        "You have reached the maximum number. Remove a key to register another one.",
    ),
    too_many_challenges: "You have used security keys too often in a short time.",
    step_up: Message::fixed("Confirm it\u{2019}s you first.", "Use one of your factors, then try again."),
    too_many_sessions: |wait_secs| {
        Message::new(
            "Too many sessions were started from your network.",
            format!("Try again in {}.", span::long(wait_secs)),
        )
    },

    key_too_late: Message::fixed(
        "That request to your security key has expired.",
        "A request is valid for 5 minutes and can be answered once. Try again.",
    ),
    key_of_other_site: Message::fixed(
        "Your security key answered for a different site.",
        "Check that you are using the correct address of this portal, then try again.",
    ),
    key_unsupported: Message::fixed(
        "This security key is not supported.",
        "It uses a signature type that this portal can\u{2019}t check. Use another key.",
    ),
    key_backup_withdrawn: Message::fixed(
        "This security key can no longer be synced, so it was refused.",
        "It could be synced before, so this may be a different key. Use another factor, remove this key, and register it again.",
    ),
    key_untouched: Message::fixed(
        "You did not touch your security key.",
        "Try again, and touch the key when it blinks.",
    ),
    key_unverified: Message::fixed(
        "This key can\u{2019}t sign you in on its own yet.",
        "It has to ask for a PIN, your fingerprint or your face. Set one up, then sign in once with an email code and the key.",
    ),
    key_signature: Message::fixed("The signature of your security key is not valid.", "Try again, or use another key."),
    key_malformed: Message::fixed(
        "The answer of your security key could not be read.",
        "Try again. If it keeps happening, use another browser or another key.",
    ),
};
