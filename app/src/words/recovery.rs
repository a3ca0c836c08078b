//! Regaining an account: suspended factors, approval of keys, reserved addresses and recovery links.

mod de;
mod en;

use super::Message;
use super::language::select;

pub struct Words {
    pub review_title: &'static str,
    pub review_text: &'static str,
    pub keep: &'static str,
    pub approve: &'static str,
    pub fingerprint: &'static str,
    pub used_here: &'static str,
    pub needs_approval: &'static str,
    pub use_approved_key: &'static str,
    pub approved: Message,
    pub approved_key_needed: Message,
    pub last_approved_key: Message,
    pub last_usable_factor: Message,
    pub suspended: Message,
    pub address_reserved: Message,
    pub address_not_reserved: Message,
    pub address_released: Message,
    pub release_former: &'static str,
    pub former_address: &'static str,
    pub release: &'static str,
    pub release_own: &'static str,
    pub release_text: &'static str,
    pub restore_title: &'static str,
    pub restore: &'static str,
    pub restore_text: &'static str,
    pub restore_needs_factor: &'static str,
    pub restore_needs_operator: &'static str,
    pub address_restored: Message,
    pub link_needed: &'static str,
    pub ask_for_link: fn(support: Option<&str>) -> String,
    pub title: &'static str,
    pub lede: fn(address: &str) -> String,
    pub consequences: [&'static str; 3],
    pub link_invalid: &'static str,
    pub enrol_lede: &'static str,
}

pub fn words() -> &'static Words {
    select(&en::WORDS, &de::WORDS)
}
