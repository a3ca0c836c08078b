//! The English texts.

use super::Words;
use crate::words::Message;

pub static WORDS: Words = Words {
    review_title: "Review suspended factors",
    review_text: "These factors were suspended by a \u{201c}This wasn\u{2019}t me\u{201d} report. Nobody can use them. Keep a factor only if you added it yourself.",
    keep: "Keep",
    approve: "Approve",
    fingerprint: "Fingerprint:",
    used_here: "You used this key in this session.",
    needs_approval: "This key gives level 2 until it is approved. For level 3, approve it with an approved key, or give its fingerprint to the operator of this portal. Only approve a key that you have used yourself.",
    use_approved_key: "Use an approved security key. A key that is waiting for approval is not enough.",
    approved: Message::fixed("The key has been approved.", "It gives level 3 the next time you use it."),
    approved_key_needed: Message::fixed(
        "You need an approved security key for this.",
        "Add a key if you have none. Then give its fingerprint from your account page to the operator of this portal, who can approve it.",
    ),
    last_approved_key: Message::fixed(
        "This is your last approved security key.",
        "Without it, anyone who tricks you into entering your codes can add their own key and reach level 3.",
    ),
    last_usable_factor: Message::fixed(
        "You could not sign in without this factor.",
        "Add another second factor first.",
    ),
    suspended: Message::fixed(
        "This factor is suspended.",
        "Keep or remove it on your account page first. To sign in, use an email code and an older factor.",
    ),
    address_reserved: Message::fixed(
        "This email address is reserved.",
        "It belonged to an account with a second factor. Ask the operator of this portal to release it, or use another address.",
    ),
    address_not_reserved: Message::fixed(
        "This is not a reserved former address of your account.",
        "Check the address and try again.",
    ),
    address_released: Message::fixed("The address has been released.", "It can now be used for a new account."),
    release_former: "Release a former email address",
    former_address: "Former email address",
    release: "Release address",
    release_own: "Allow a new account with this address",
    release_text: "The addresses of an account with a second factor stay reserved. If you release one, anyone who can read its mailbox can create an account with it.",
    restore_title: "Restore your email address",
    restore: "Restore address",
    restore_text: "Your account no longer uses the address that received this link. Restoring it ends all sessions and suspends factors that were added since the change.",
    restore_needs_factor: "You will need a second factor that you had before the change.",
    restore_needs_operator: "Your account no longer uses the address that received this link, and no factor from before the change can restore it. Ask the operator of this portal to change it back.",
    address_restored: Message::fixed("Your email address has been restored.", "Sign in and add a second factor."),
    link_needed: "You need a recovery link",
    ask_for_link: |support| {
        let who = support.unwrap_or("the operator of this portal");
        format!(
            "Your account has no usable second factor, and an email code alone is not enough to sign in. Contact {who} and ask for a recovery link."
        )
    },
    title: "Recover your account",
    lede: |address| format!("We will email a code to {address}. After you enter it, you can add new factors."),
    consequences: [
        "Have your security key or authenticator app ready. You will have 10 minutes to add it.",
        "All other sessions end. App passwords and suspended factors are removed.",
        "This link works once.",
    ],
    link_invalid: "It was used, was replaced or has expired. Ask the operator of this portal for a new one.",
    enrol_lede: "Add a second factor within 10 minutes to finish recovering your account.",
};
