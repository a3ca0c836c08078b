//! The English texts.

use super::Words;
use crate::words::Message;
use crate::words::labels::FactorLabel;

pub static WORDS: Words = Words {
    label: FactorLabel {
        name: "Recovery code",
        technical: "Codes",
        promise: "Ten codes to sign in with when you have lost your other factors.",
        takes: "one of the codes you saved",
        set_up: "",
        go_on: "",
        after_removal: "",
    },
    code_hint: "Five groups of four characters, such as k7qm-x3fp-9t2w-hc4v-b8nd. Each code works once, and we email you when one is used.",

    title: "Recovery codes",
    heading: "Save your recovery codes",
    lede: "We show these codes only once. Keep them on paper or in a password manager, not on the phone that has your second factor.",
    lede_after_setup: |factor| {
        format!(
            "{factor} has been added. If you lose it, you need one of these codes to sign in. We show them only once, so save them now."
        )
    },
    old_ones_work: "Your old codes still work. The new codes replace them when you select \u{201c}I\u{2019}ve saved them\u{201d}.",
    list: "Codes",
    copy: "Copy codes",
    copied: "Copied.",
    not_copied: "Your browser did not allow copying. Select the codes and copy them yourself.",
    download: "Download",
    file: "recovery-codes.txt",
    print: "Print",
    saved: "I\u{2019}ve saved them",

    sheet_title: |portal| format!("Recovery codes for {portal}"),
    of_account: |address| format!("Account: {address}"),
    purpose: "Use one of these codes after your email code when you can\u{2019}t use your other factors. Each code works once. New codes replace these.",

    missing: Message::fixed("The recovery code is missing.", "Enter one of the codes you saved."),
    malformed: Message::fixed(
        "That is not a recovery code.",
        "A recovery code has 20 letters and digits, in five groups of four.",
    ),
    wrong: Message::fixed(
        "That recovery code is not correct.",
        "Check every character. If you have newer codes, only those work.",
    ),
    used: Message::fixed(
        "That recovery code has already been used.",
        "Each code works once. Cross it out and use the next one.",
    ),
};
