//! The English texts.

use super::Words;
use crate::words::{Message, span};

pub static WORDS: Words = Words {
    title: "Account",
    heading: "Your account",
    contents: "On this page",

    address: "Email address",
    level: "This session",
    level_meaning: |level| match level {
        0 | 1 => "Anyone who can read your mailbox can sign in like this.",
        2 => "Access to your mailbox alone is not enough to sign in like this.",
        _ => "Your key works only on this site, so it resists phishing.",
    },
    created: "Account created",

    factors: "Factors",
    factors_text: "To sign in, you need an email code and one of these.",
    no_factors: "You have not added a second factor. Anyone who can read your mailbox can sign in.",
    add: "Add another factor",
    add_first: "Add a factor",
    added: "added ",
    used: "last used ",
    not_used: "not used yet",
    change: "Rename or remove",
    new_name: "New name",
    save_name: "Save name",
    save_name_of: |name| format!("Save name of {name}"),
    remove: "Remove factor",
    remove_of: |name| format!("Remove factor: {name}"),

    codes: "Recovery codes",
    codes_text: "Use a recovery code to sign in when you have lost your other factors. Each code works once.",
    no_codes: "You have no recovery codes.",
    codes_later: "You get them when you add a second factor.",
    get_codes: "Get recovery codes",
    renew: "Get new codes",
    renew_text: "You get 10 new codes. Your old codes keep working until you confirm that you have saved the new ones.",
    renew_now: "Show 10 new codes",
    codes_made: "Created on ",
    codes_left: |left, of| match left {
        0 => "You have no codes left.".to_owned(),
        _ => format!("{left} of {of} codes left."),
    },
    few_codes: "Get new codes before you run out.",

    sessions: "Sessions",
    sessions_text: "Where you are signed in. A session ends after an hour without use, and after 12 hours in any case.",
    this_session: "this session",
    begun: "started ",
    seen: "last active ",
    end: "End session",
    end_of: |browser, network| format!("End session: {browser}, {network}"),
    end_others: "End all other sessions",
    from: |network| format!("from {network}"),

    trusted: "Trusted browsers",
    trusted_text: "Here an email code is enough to sign in. This ends when you change your factors or your address.",
    trusted_until: "trusted until ",
    distrust: "Stop trusting",
    distrust_of: |browser| format!("Stop trusting {browser}"),
    distrust_all: "Stop trusting all",

    activity: "Activity",
    activity_text: "Newest first. If something wasn\u{2019}t you, end your other sessions and check your factors.",
    older: |n| format!("{n} more"),

    data: "Your data",
    data_text: "Download all data we hold about you, except secrets, as a JSON file.",
    export: "Export data",
    change_address: "Change email address",
    delete: "Delete account",

    offer_factor: Message::fixed(
        "Add a second factor",
        "Anyone who can read your mailbox can sign in to your account. A second factor prevents that. It takes about two minutes to set up.",
    ),
    offer_codes: Message::fixed(
        "Get your recovery codes",
        "If you lose your second factor, you can\u{2019}t sign in without a recovery code.",
    ),

    required_heading: "Add a second factor to continue",
    required_lede: "This portal requires a second factor. Choose one; you can add more later.",

    fixed_name: Message::fixed(
        "You can\u{2019}t rename this factor.",
        "An email factor is named after its address. Change the email address of your account instead.",
    ),
    second_factor_needed: Message::fixed(
        "You need a second factor for this.",
        "Add a factor to your account first, then try again.",
    ),
    factor_gone: Message::fixed(
        "This factor no longer exists.",
        "It was removed, or its setup has expired. Check the factors in your account.",
    ),
    codes_not_replaced: Message::fixed(
        "Your new recovery codes were not activated.",
        "You requested newer ones since, or more than an hour has passed. Your previous codes still work.",
    ),
    already_signed_in: Message::fixed(
        "You are already signed in to this account.",
        "To sign in with another email address, sign out first.",
    ),
    recovery_used: |left| {
        let next = match left {
            0 => "That was your last code. Get new codes now.".to_owned(),
            1 => "You have 1 code left. Cross out the one you used.".to_owned(),
            n => format!("You have {n} codes left. Cross out the one you used."),
        };
        Message::new("You signed in with a recovery code.", next)
    },
    too_many_renewals: |wait_secs| {
        Message::new(
            "You have requested new recovery codes too often.",
            format!("Your current codes still work. Try again in {}.", span::long(wait_secs)),
        )
    },

    account_created: Message::fixed("Your account has been created.", "Sign in with this email address from now on."),
    renamed: Message::fixed("The new name has been saved.", "You will see it here and when you sign in."),
    codes_renewed: Message::fixed(
        "Your new recovery codes are active.",
        "Your old codes no longer work, so you can throw them away.",
    ),
    session_ended: Message::fixed("The session has ended.", "Anyone using that browser has to sign in again."),
    trust_ended: Message::fixed("Trust ended.", "The next sign-in there needs your second factor again."),
    others_ended: Message::fixed("All other sessions have ended.", "You are signed in only here."),
    factor_added: |name| {
        Message::new(
            format!("{name} has been added."),
            "You will be asked for it when you next sign in. We also emailed you about this change.",
        )
    },
    factor_removed: |name| {
        Message::new(
            format!("{name} has been removed."),
            "You can no longer sign in with it. Other sessions that were opened with it have ended.",
        )
    },
    address_changed: |address| {
        Message::new(
            format!("Your email address is now {address}."),
            "Sign in with it from now on. You can no longer use the old address.",
        )
    },
};
