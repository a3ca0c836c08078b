//! The English texts.

use super::{BrowserWords, Transports, Words};
use crate::words::Message;
use crate::words::labels::FactorLabel;

const PASSKEY_STAYS: &str =
    "The key may still list this site as a passkey. You can delete the passkey with the key\u{2019}s own software.";

pub static WORDS: Words = Words {
    label: FactorLabel {
        name: "Security key",
        technical: "WebAuthn",
        promise: "Touch your key. It works only on this site, so it resists phishing.",
        takes: "touch your key",
        set_up: "Register a security key",
        go_on: "Continue: security key",
        after_removal: PASSKEY_STAYS,
    },

    challenge_text: "Plug in your security key or hold it near this device.",
    challenge: "Use security key",
    passkey: "Sign in with a passkey",
    no_scripts: "JavaScript is turned off in this browser.",
    no_scripts_others: "Security keys need JavaScript. Use one of the methods below, or turn on JavaScript for this site and reload the page.",
    no_scripts_alone: "Security keys need JavaScript. Turn it on for this site and reload the page.",
    no_scripts_text: "Security keys need JavaScript. The other methods work without it. ",
    no_scripts_link: "Choose another method",

    empty_lede: "A security key works only on this site, so you can\u{2019}t be tricked into giving it away.",
    kinds: "You can use a USB or NFC security key, your phone, or the fingerprint, face or PIN of this device.",
    unproved_heading: "Try your security key",
    unproved_lede: "The key is registered. Touch it once more to check that it works.",
    proved_heading: "Your security keys",
    proved_lede: "You can use any of these keys.",

    name: "Name of the key",
    name_hint: "Helps you recognise the key. Only you can see it.",
    suggestion: |number| format!("Security key {number}"),
    without_passkey: "Use this key without a PIN (touch only)",
    register: "Register key",
    register_another: "Register another key",
    try_now: "Try it now",
    verify: "Verify with a key",

    list: "Registered keys",
    second: "You can lose a key. Register a second one and keep it in another place.",
    connection: "Connection",
    transports: Transports {
        smart_card: "card reader",
        internal: "built into a device",
        hybrid: "nearby phone",
        unknown: "unknown",
    },
    added: "Added at",
    last_used: "Last used at",
    not_used: "not used yet",
    user_check: "User check",
    verified: "PIN, fingerprint or face",
    touched: "touch only",
    use_: "Use",
    signs_in_alone: "signs in without an email",
    second_factor_only: "second factor only",
    rename: "Rename",
    new_name: "New name",
    save_name: "Save name",
    save_name_of: |key| format!("Save name of {key}"),
    remove: "Remove",
    remove_text: "The key stops working here immediately. You can register it again at any time.",
    remove_now: "Remove key",
    remove_now_of: |key| format!("Remove key {key}"),

    registered: |key| Message::new(format!("{key} is registered."), "It appears under this name in your list of keys."),
    passed: |key, verified| {
        let how = if verified {
            "The key also checked your PIN, fingerprint or face."
        } else {
            "The key checked only that someone touched it."
        };
        Message::new(format!("{key} works."), how)
    },
    renamed: Message::fixed("Name saved.", "Only this portal uses it."),
    removed: Message::fixed("Key removed.", PASSKEY_STAYS),

    this_key: "this key",
    missing: Message::fixed(
        "We received no answer from a key.",
        "Turn on JavaScript, then use the button on this page.",
    ),
    locked: Message::fixed(
        "Your security keys are locked.",
        "There were too many wrong attempts in a row. To unlock them, use another factor or a recovery code, or contact the operator of this portal.",
    ),
    gone: Message::fixed("That key is no longer here.", "You may have removed it in another tab."),
    already_registered: Message::fixed(
        "That key is already registered.",
        "You find it in the list below. Use another key, or try this one.",
    ),
    unknown_key: Message::fixed("That key is not registered here.", "Use one of the keys below, or register this one."),
    unknown_key_in_challenge: Message::fixed(
        "That key does not belong to this account.",
        "Use a key that you have added to this account, or another method.",
    ),
    cloned: |key| {
        Message::new(
            format!("There may be a copy of {key}."),
            "The key\u{2019}s signature counter did not increase, so we did not accept it. If you cannot explain this, remove the key and use another one.",
        )
    },
    cloned_in_challenge: |key| {
        Message::new(
            format!("There may be a copy of {key}."),
            "The key\u{2019}s signature counter did not increase, so we did not accept it. Use another method, then remove this key.",
        )
    },

    browser: BrowserWords {
        waiting: Message::fixed(
            "Your browser is asking for the key.",
            "Plug it in or hold it near this device, and touch it when it blinks.",
        ),
        cancelled_new: Message::fixed(
            "No key answered.",
            "The request was cancelled or timed out. If your key has no PIN, select the option below and try again. Nothing has changed.",
        ),
        cancelled: Message::fixed(
            "No key answered.",
            "The request was cancelled or timed out, or the key is not registered here. Nothing has changed.",
        ),
        pin: Message::fixed(
            "The key could not verify you.",
            "It may not have a PIN yet. Set one in your system settings or with the key\u{2019}s own software, or use another key.",
        ),
        elsewhere: |origin| {
            Message::new("Keys do not work at this address.", format!("Open {origin} and try again there."))
        },
        unsupported: Message::fixed(
            "This browser does not support that key.",
            "Use a newer browser, or another method.",
        ),
        often: Message::fixed("Too many attempts.", "Wait a moment, then try again. Nothing has changed."),
        away: Message::fixed(
            "The portal did not respond.",
            "Check your internet connection and try again. Nothing has changed.",
        ),
        failed: Message::fixed(
            "Your browser could not complete the request.",
            "Try again, or use another key. Nothing has changed.",
        ),
    },
};
