//! The card of a registered key: details, rename, remove.

use leptos::prelude::*;

use super::{Actions, KeyView};
use crate::factors::webauthn::messages::connection;
use crate::pages::parts::{Card, Disclosure, Fact, Facts, Kind, Moment, OneButton, PostForm, Submit, TextField};

#[component]
pub fn KeyCard(key: KeyView, actions: Actions, bad_name: Option<String>) -> impl IntoView {
    let KeyView { id, name, transports, added, last_used, verified, is_passkey } = key;
    let used = match last_used {
        Some(at) => view! { <Moment at=at /> }.into_any(),
        None => t!("webauthn-not-used").into_any(),
    };
    let refused = bad_name.is_some();
    let typed = bad_name.unwrap_or_else(|| name.clone());
    let (renamed, field_id) = (id.clone(), format!("name-{id}"));
    let (rename_label, remove_label) =
        (t!("webauthn-save-name-label", key = &name), t!("webauthn-remove-now-label", key = &name));
    view! {
        <li>
            <Card class="key-card">
                <h2>{name}</h2>
                <Facts>
                    <Fact name=t!("webauthn-connection")>{connection(&transports)}</Fact>
                    <Fact name=t!("webauthn-added")>
                        <Moment at=added />
                    </Fact>
                    <Fact name=t!("webauthn-last-used")>{used}</Fact>
                    <Fact name=t!("webauthn-user-check")>{if verified { t!("webauthn-user-verified") } else { t!("webauthn-touched") }}</Fact>
                    {is_passkey.map(|is_passkey| {
                        let use_ = if is_passkey { t!("webauthn-signs-in-alone") } else { t!("webauthn-second-factor-only") };
                        view! { <Fact name=t!("webauthn-use")>{use_}</Fact> }
                    })}
                </Facts>
                <Disclosure summary=t!("webauthn-rename") open=refused>
                    <PostForm once=true action=actions.rename>
                        <input type="hidden" name="key" value=renamed />
                        <TextField
                            label=t!("webauthn-new-name")
                            name="name"
                            id=field_id
                            value=typed
                            autocomplete="off"
                            maxlength=40
                            refused=refused
                            autofocus=refused
                        >
                            <Submit label=t!("webauthn-save-name") kind=Kind::Outlined described=rename_label />
                        </TextField>
                    </PostForm>
                </Disclosure>
                <Disclosure summary=t!("webauthn-remove")>
                    <p class="quiet">{t!("webauthn-remove-text")}</p>
                    <OneButton
                        once=true
                        action=actions.remove
                        label=t!("webauthn-remove-now")
                        kind=Kind::Danger
                        hidden=vec![("key", id)]
                        described=remove_label
                    />
                </Disclosure>
            </Card>
        </li>
    }
}
