//! The second factors of the account, and those that can still be added.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::i18n::SLOT;
use crate::pages::parts::{
    ButtonLink, Card, Day, Disclosure, Door, FactorCardState, Kind, OneButton, PostForm, Submit, TextField, When, embed,
};
use crate::web::factor::FactorLabel;
use postern_core::model::Timestamp;

#[derive(Clone, Debug)]
pub struct FactorView {
    /// Sent in the field `factor`.
    pub id: String,
    pub label: FactorLabel,
    pub name: String,
    pub added: Timestamp,
    pub last_used: Option<Timestamp>,
    /// For security keys.
    pub fingerprint: Option<String>,
    pub needs_approval: bool,
    /// Whether this session has passed it, which shows its holder which key is theirs.
    pub is_used_here: bool,
    /// The page that removes it.
    pub remove: String,
}

/// A factor that can be added.
#[derive(Clone, Debug)]
pub struct AddLink {
    pub label: FactorLabel,
    /// The page that adds it.
    pub path: &'static str,
    /// Whether to start with this factor.
    pub is_suggested: bool,
}

/// A refused name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadName {
    pub factor: String,
    pub typed: String,
}

pub(super) fn factors(
    factors: Vec<FactorView>,
    add: Vec<AddLink>,
    bad_name: Option<BadName>,
    actions: Actions,
    now: Timestamp,
) -> AnyView {
    let text = if factors.is_empty() { t!("account-no-factors") } else { t!("account-factors-text") };
    let first = factors.is_empty();
    let list = (!factors.is_empty()).then(|| {
        let rows = factors
            .into_iter()
            .map(|factor| {
                let typed = bad_name.clone().filter(|bad| bad.factor == factor.id).map(|bad| bad.typed);
                row(factor, typed, actions, now)
            })
            .collect_view();
        view! {
            <Card class="rows">
                <ul>{rows}</ul>
            </Card>
        }
    });
    view! {
        <Section id="factors" title=t!("account-factors") text=text>
            {list}
            {more(add, first)}
        </Section>
    }
    .into_any()
}

fn row(factor: FactorView, bad_name: Option<String>, actions: Actions, now: Timestamp) -> AnyView {
    let FactorView { id, label, name, added, last_used, fingerprint, needs_approval, is_used_here, remove } = factor;
    let approval = fingerprint.filter(|_| needs_approval).map(|fingerprint| {
        view! {
            <p>{t!("recovery-needs-approval")}</p>
            {fingerprint_line(fingerprint.clone())}
            {is_used_here.then(|| view! { <p class="small"><strong>{t!("recovery-used-here")}</strong></p> })}
            <OneButton
                once=true
                action=actions.approve_key
                label=t!("recovery-approve")
                described=format!("{}: {name}", t!("recovery-approve"))
                kind=Kind::Outlined
                hidden=vec![("fingerprint", fingerprint)]
            />
        }
    });
    let used = match last_used {
        Some(at) => embed(&t!("account-used", time = SLOT), view! { <When at=at now=now /> }),
        None => t!("account-not-used").into_any(),
    };
    let kind = (name != label.name).then(|| view! { {label.name}", " });
    let refused = bad_name.is_some();
    let typed = bad_name.unwrap_or_else(|| name.clone());
    let (change_label, remove_label) =
        (t!("account-save-name-label", name = &name), t!("account-remove-label", name = &name));
    let change = view! {
        <Disclosure summary=t!("account-change") open=refused>
            <PostForm once=true action=actions.rename>
                <input type="hidden" name="factor" value=id.clone() />
                <TextField
                    label=t!("account-new-name")
                    name="name"
                    id=format!("name-{id}")
                    value=typed
                    autocomplete="off"
                    maxlength=40
                    refused=refused
                    autofocus=refused
                >
                    <Submit label=t!("account-save-name") kind=Kind::Outlined described=change_label />
                </TextField>
            </PostForm>
            <p>
                <ButtonLink
                    label=t!("account-remove")
                    href=remove
                    kind=Kind::Danger
                    described=remove_label
                />
            </p>
        </Disclosure>
    };
    view! {
        <li class="row">
            <Door state=last_used.map_or(FactorCardState::Closed, FactorCardState::Passed) />
            <div class="row-words">
                <h3>{name}</h3>
                <p class="quiet small">{kind}{embed(&t!("account-added", time = SLOT), view! { <Day at=added /> })}", "{used}</p>
                {approval}
                {change}
            </div>
        </li>
    }
    .into_any()
}

fn fingerprint_line(fingerprint: String) -> impl IntoView {
    view! { <p class="small">{t!("recovery-fingerprint")}" "<code>{fingerprint}</code></p> }
}

/// Renders the suspended factors for review, if there are any.
pub(super) fn suspended(factors: Vec<FactorView>, actions: Actions, now: Timestamp) -> Option<AnyView> {
    let row = move |FactorView { id, label, name, added, fingerprint, remove, .. }| {
        let keep = t!("recovery-keep");
        let (keep_label, remove_label) = (format!("{keep}: {name}"), t!("account-remove-label", name = &name));
        view! {
            <li class="row">
                <Door state=FactorCardState::Closed />
                <div class="row-words">
                    <h3>{name}</h3>
                    <p class="quiet small">{label.name}", "{embed(&t!("account-added", time = SLOT), view! { <When at=added now=now /> })}</p>
                    {fingerprint.map(fingerprint_line)}
                    <div class="actions">
                        <OneButton
                            once=true
                            action=actions.keep_factor
                            label=keep
                            described=keep_label
                            kind=Kind::Outlined
                            hidden=vec![("factor", id)]
                        />
                        <ButtonLink label=t!("account-remove") href=remove kind=Kind::Danger described=remove_label />
                    </div>
                </div>
            </li>
        }
    };
    (!factors.is_empty()).then(|| {
        view! {
            <Section id="suspended" title=t!("recovery-review-title") text=t!("recovery-review-text")>
                <Card class="rows">
                    <ul>{factors.into_iter().map(row).collect_view()}</ul>
                </Card>
            </Section>
        }
        .into_any()
    })
}

fn more(add: Vec<AddLink>, first: bool) -> AnyView {
    let items = add
        .into_iter()
        .map(|AddLink { label, path, .. }| {
            view! {
                <li>
                    <a class="way" href=path>
                        <Door state=FactorCardState::Closed />
                        <span class="way-words">
                            <span class="way-name">{label.name}</span>
                            <span class="way-small">{label.summary}</span>
                        </span>
                    </a>
                </li>
            }
        })
        .collect::<Vec<_>>();
    (!items.is_empty())
        .then(|| {
            view! {
                <div class="ways">
                    <h3>{if first { t!("account-add-first") } else { t!("account-add") }}</h3>
                    <ul>{items}</ul>
                </div>
            }
        })
        .into_any()
}
