//! `/`: the front page, which describes the portal.

use leptos::prelude::*;

use crate::pages::parts::{ButtonLink, Door, FactorCardState, Heading, Kind, Plain};

#[derive(Clone, Debug)]
pub struct FrontView {
    /// The name of the portal.
    pub portal: String,
    pub is_signed_in: bool,
    pub sign_in: &'static str,
    pub account: &'static str,
    pub walkthrough: &'static str,
}

pub fn front(page: FrontView) -> impl IntoView {
    let FrontView { portal, is_signed_in, sign_in, account, walkthrough } = page;
    let (label, href) = if is_signed_in { (t!("home-account"), account) } else { (t!("home-sign-in"), sign_in) };
    let lede = t!("home-intro", portal = &portal);
    view! {
        <Plain class="front">
            <Door state=FactorCardState::Next />
            <Heading title=portal lede=lede />
            <div class="actions">
                <ButtonLink label=label href=href />
                <ButtonLink label=t!("home-walkthrough") href=walkthrough kind=Kind::Quiet />
            </div>
        </Plain>
    }
}
