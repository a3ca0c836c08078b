//! The English texts.

use super::{DeadLink, Words};

pub static WORDS: Words = Words {
    a_factor: "a factor",

    title: "Was this you?",
    heading: "Was this you?",
    lede: "This happened in your account. If it was you, close this page; nothing will change.",
    what: "What",
    at: "When",
    from: "From",

    consequence: "If it wasn\u{2019}t you, use the button below. It works once:",
    removes_app_passwords: "All app passwords are removed. Programs that use them need new ones.",
    not_me: "This wasn\u{2019}t me",

    done_heading: "Everyone has been signed out",
    done_lede: "We also emailed you about this.",
    done_title: "What we did",
    sessions_ended: |sessions| match sessions {
        0 => "Nobody was signed in. All sign-ins in progress were ended.".to_owned(),
        1 => "One session and all sign-ins in progress were ended.".to_owned(),
        sessions => format!("{sessions} sessions and all sign-ins in progress were ended."),
    },
    app_passwords_removed: |passwords| match passwords {
        1 => "Your app password was removed.".to_owned(),
        passwords => format!("Your {passwords} app passwords were removed."),
    },

    next_title: "What to do now",
    secure_mailbox: "Secure your mailbox first: change its password. Anyone who can read it can use your codes.",
    ask_support: |support| {
        let who = support.unwrap_or("the operator of this portal");
        format!(
            "If signing in asks for a second factor that isn\u{2019}t yours, or you find something that you can\u{2019}t explain, contact {who}."
        )
    },
    sign_in: "Sign in",

    used: DeadLink {
        heading: "This link has already been used",
        reason: "\u{201c}This wasn\u{2019}t me\u{201d} was used for this account after we sent this email. Each link works once.",
        next: "If something else wasn\u{2019}t you, use the link in the newest email about it, or sign in and end your other sessions.",
    },
    expired: DeadLink {
        heading: "This link no longer works",
        reason: "It has expired or is incomplete.",
        next: "If something wasn\u{2019}t you, use the link in the newest email about it, or sign in and end your other sessions.",
    },
    ends_sessions: "All sessions and sign-ins in progress end, including in this browser. No browser stays trusted.",
    will_suspend: |name| format!("\u{201c}{name}\u{201d} is suspended until you review it."),
    will_need_recovery: "You will have no usable second factor. To sign in again, you will need a recovery link from the operator of this portal.",
    factor_suspended: |name| format!("\u{201c}{name}\u{201d} was suspended."),
    check_account: "Sign in, then review your factors and recent activity.",
};
