//! The English texts.

use super::{Event, Words};

pub static WORDS: Words = Words {
    enrolled: Event {
        title: "A factor was added to your account",
        text: |name| format!("You can now use \u{201c}{name}\u{201d} when you sign in."),
    },
    renamed: Event {
        title: "A factor of your account was renamed",
        text: |name| format!("It is now called \u{201c}{name}\u{201d}."),
    },
    removed: Event {
        title: "A factor was removed from your account",
        text: |name| {
            format!(
                "\u{201c}{name}\u{201d} can no longer be used to sign in. Sessions in other browsers that began with it have ended."
            )
        },
    },
    cloned: Event {
        title: "A security key of your account may have been copied",
        text: |name| {
            format!(
                "We refused \u{201c}{name}\u{201d} because its signature counter did not increase. This can happen when there is a copy of the key. Unless you can explain it, remove the key from your account."
            )
        },
    },
    became_synced: Event {
        title: "A security key of your account can now be synced",
        text: |name| {
            format!(
                "\u{201c}{name}\u{201d} was tied to one device. Your password manager can now copy it to your other devices."
            )
        },
    },
    account_made: Event {
        title: "Your account was created",
        text: |_| {
            "You sign in with this email address. Add a second factor, so that access to your email is not enough to sign in.".to_owned()
        },
    },
    signed_in: Event {
        title: "Someone signed in from a new browser",
        text: |_| "This browser has not been used with your account before.".to_owned(),
    },
    codes_renewed: Event {
        title: "You have new recovery codes",
        text: |_| "Any older codes no longer work.".to_owned(),
    },
    recovery_used: Event {
        title: "A recovery code was used",
        text: |left| match left {
            "0" => "It was the last one. Create new codes on your account page.".to_owned(),
            "1" => "You have 1 code left. Create new codes on your account page.".to_owned(),
            left => format!("You have {left} codes left."),
        },
    },
    address_changed: Event {
        title: "The email address of your account was changed",
        text: |address| format!("The new address is {address}. All other sessions have ended."),
    },
    address_replaced: Event {
        title: "The email address of your account was changed",
        text: |address| {
            format!(
                "The new address is {address}. You can no longer sign in with the address that receives this email."
            )
        },
    },
    address_restored: Event {
        title: "The email address of your account was changed back",
        text: |address| {
            format!(
                "It is {address} again, because someone used the \u{201c}This wasn\u{2019}t me\u{201d} link in an email to that address. You can no longer sign in with the address that receives this email, and all sessions have ended."
            )
        },
    },
    wrong_answers: Event {
        title: "Five failed attempts to sign in to your account",
        text: |name| {
            format!(
                "Someone entered a correct code from your email, and then gave five wrong answers in a row for \u{201c}{name}\u{201d}. If this wasn\u{2019}t you, someone else can read your email: change the password of your mailbox."
            )
        },
    },
    factor_locked: Event {
        title: "A second factor of your account is locked",
        text: |name| {
            format!(
                "There were too many wrong answers in a row for \u{201c}{name}\u{201d}, each after a correct code from your email. To unlock it, sign in with another factor or a recovery code. If this wasn\u{2019}t you, someone else can read your email: change the password of your mailbox."
            )
        },
    },
    sessions_ended: Event {
        title: "Sessions of your account were ended",
        text: |_| "Browsers that were signed in have to sign in again.".to_owned(),
    },
    exported: Event {
        title: "The data of your account was exported",
        text: |_| "The file contains the names of your factors and your activity, but no secrets.".to_owned(),
    },
    deleted: Event { title: "Your account was deleted", text: |_| "All its data has been deleted, too.".to_owned() },
    disowned: Event {
        title: "Everyone was signed out of your account",
        text: |done| {
            format!("Someone used the \u{201c}This wasn\u{2019}t me\u{201d} link in one of our emails. {done}")
        },
    },
    key_approved: Event {
        title: "A security key of your account was approved",
        text: |name| format!("\u{201c}{name}\u{201d} now gives level 3."),
    },
    recovery_link_issued: Event {
        title: "An operator created a recovery link for your account",
        text: |_| {
            "The operator will give it to you. We never send it by email. It works once, for 24 hours.".to_owned()
        },
    },
    recovery_link_redeemed: Event {
        title: "Someone signed in with a recovery link",
        text: |_| "All other sessions have ended. App passwords and suspended factors were removed.".to_owned(),
    },
    address_released: Event {
        title: "A former email address of your account was released",
        text: |name| format!("{name} can now be used for a new account."),
    },
    reset: Event {
        title: "An operator removed the second factors of your account",
        text: |_| {
            "All sessions have ended. If you had a second factor, ask the operator for a recovery link. Open it, enter the code that we email you, and add a new factor.".to_owned()
        },
    },
    unblocked: Event {
        title: "An operator unlocked your account",
        text: |_| "Earlier failed attempts no longer count.".to_owned(),
    },
    app_password_created: Event {
        title: "An app password was created for your account",
        text: |name| format!("Programs can now open applications in your name with \u{201c}{name}\u{201d}."),
    },
    app_password_removed: Event {
        title: "An app password of your account was removed",
        text: |name| format!("Programs that use \u{201c}{name}\u{201d} need a new one."),
    },
    used: Event { title: "Your account was used", text: |_| String::new() },

    digest: Event {
        title: "More changes to your account",
        text: |_| "Since our last emails about your account, this also happened:".to_owned(),
    },
    occurrences: |title, count| match count {
        1 => format!("{title}: once"),
        count => format!("{title}: {count} times"),
    },

    when: "When",
    period: |since, until| format!("{since} to {until}"),
    from: "From",
    operator: "an operator of the portal",
    browser: str::to_owned,
    and_others: |networks| format!("{networks}, and others"),

    was_it_you: "If this was you, you don\u{2019}t need to do anything. If not, secure your account:",
    not_me: "This wasn\u{2019}t me",
    sign_in: "Sign in",
    not_me_effect: |days| {
        format!(
            "The button on the next page ends all sessions, and suspends factors and recovery codes that were added by this change or later. The link works once, for {days} days."
        )
    },
    can_restore: "You can also restore this email address there.",
    contact_support: |support| {
        let who = support.unwrap_or("the operator of this portal");
        format!("If you did not expect this or need help, contact {who}.")
    },
};
