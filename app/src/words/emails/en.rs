//! The English texts.

use super::{CodeText, EmailText, Words};

pub static WORDS: Words = Words {
    sender: |portal, origin| format!("This is an automatic email from {portal} ({origin})."),

    confirm_address: CodeText {
        heading: "Confirm your email address",
        text: "Enter this code to confirm your email address.",
    },
    sign_in: CodeText { heading: "Sign in", text: "Enter this code to sign in." },
    step_up: CodeText {
        heading: "Confirm a change to your account",
        text: "Enter this code to confirm that it is you who is changing your account.",
    },
    change_address: CodeText {
        heading: "Change your email address",
        text: "Enter this code to use this email address for your account.",
    },
    api_keys: CodeText {
        heading: "Manage your API keys",
        text: "Enter this code on the API keys page to request and manage API keys for this email address.",
    },
    disable_api_key: CodeText {
        heading: "Disable an API key",
        text: "Enter this code to confirm that you want to disable an API key.",
    },
    email_code: |what_for, code, minutes| {
        let time = if minutes == 1 { "1 minute".to_owned() } else { format!("{minutes} minutes") };
        EmailText {
            subject: format!("{code} is your code"),
            heading: what_for.heading.to_owned(),
            text: what_for.text.to_owned(),
            question: None,
            button: "Enter the code",
            notes: vec![
                format!("The code works once, for {time}, and only in the browser where you requested it."),
                "If you didn\u{2019}t request it, someone may have entered your email address by mistake. Nobody can get in without this code. Don\u{2019}t share it with anyone.".to_owned(),
            ],
        }
    },

    api_key: |hours| EmailText {
        subject: "Your API key".to_owned(),
        heading: "Your API key".to_owned(),
        text: "This API key was requested for your email address. It does nothing until you activate it.".to_owned(),
        question: None,
        button: "Activate the key",
        notes: vec![
            format!("You have {hours} hours to activate it. We then show you its API secret, once."),
            "If your team didn\u{2019}t request it, ignore this email. The key will be deleted.".to_owned(),
        ],
    },

    invitation: |portal, days| EmailText {
        subject: "You are invited to create an account".to_owned(),
        heading: format!("You are invited to {portal}"),
        text: format!("You have {days} days to create an account with this email address."),
        question: None,
        button: "Create an account",
        notes: vec![
            "Enter this email address on the page. We will then email you a code.".to_owned(),
            "If you didn\u{2019}t expect this invitation, ignore it. No account is created without you.".to_owned(),
        ],
    },

    restored: |as_of| EmailText {
        subject: "Check your account after a restore".to_owned(),
        heading: "Check your account".to_owned(),
        text: format!(
            "An operator restored this portal from a backup. Changes that you made after {as_of} may have been undone."
        ),
        question: Some(
            "Sign in and check your factors. Remove those that you no longer use, and add any that are missing.",
        ),
        button: "Sign in",
        notes: vec!["If your account page shows no recovery codes or app passwords, create new ones.".to_owned()],
    },

    test: || EmailText {
        subject: "Test email".to_owned(),
        heading: "Test email".to_owned(),
        text: "Emails from this portal are delivered. You don\u{2019}t need to do anything.".to_owned(),
        question: None,
        button: "Go to the portal",
        notes: Vec::new(),
    },
};
