//! The list of a user's passkeys, with the form for registering a new passkey.

use std::collections::BTreeMap;

use postern_sign_in::factors::passkey::{EnrolledPasskey, WithoutPasskey};
use postern_web::ui::prelude::*;

use super::forms::{Register, RegistrationForm, Remove, Rename};

/// The view model of a user's passkey list.
pub(crate) struct KeyList {
    pub keys: Vec<EnrolledPasskey>,
    pub max_keys: usize,
    pub flash: FlashMessage,
    /// The approval code of each passkey: a short hash that the user reads out so that an admin can identify the
    /// passkey. Only passkeys that this session has registered or verified are included.
    pub approval_codes: BTreeMap<FactorId, String>,
}

impl KeyList {
    /// Returns the most recently used passkey.
    pub fn last_used(&self) -> Option<&EnrolledPasskey> {
        self.keys.iter().filter(|key| key.record.last_used_at.is_some()).max_by_key(|key| key.record.last_used_at)
    }

    pub fn render(self) -> AnyView {
        let Self { keys, max_keys, approval_codes, .. } = self;
        let count = keys.len();

        let card = |key: EnrolledPasskey| {
            let approval_code = approval_codes.get(&key.record.id).cloned();
            key_card(key, approval_code)
        };
        let cards = keys.into_iter().map(card).collect_view();
        let list = (count > 0).then(|| view! { <ul class="keys" aria-label=t!("webauthn-list")>{cards}</ul> });

        let registration = if count < max_keys {
            new_key_form(count).into_any()
        } else {
            view! { <p class="quiet">{t!("refusal-too-many-keys", "text")}</p> }.into_any()
        };
        (list, registration).into_any()
    }
}

/// Renders the passkey registration form. `count` is the number of passkeys that the user already has.
fn new_key_form(count: usize) -> impl IntoView {
    let field = field!(Register.name);
    let fields = view! {
        <TextField
            label=t!("webauthn-name")
            field
            autocomplete="off"
            maxlength=40
            hint=t!("webauthn-name-hint")
            presence=Presence::Optional
        />
        <WithoutPasskey />
        <div>
            <Submit label=t!("webauthn-register") kind=if count == 0 { Kind::Filled } else { Kind::Outlined } />
        </div>
    };

    let content = if count == 0 {
        view! { <Card>{fields}<p class="quiet">{t!("webauthn-kinds")}</p></Card> }.into_any()
    } else {
        let open = count == 1 || field.submitted().is_some();
        view! { <Disclosure summary=t!("webauthn-register-another") open>{fields}</Disclosure> }.into_any()
    };

    view! {
        {(count == 1).then(|| view! { <p class="second-key">{t!("webauthn-second")}</p> })}
        <RegistrationForm>{content}</RegistrationForm>
    }
}

fn key_card(EnrolledPasskey { record, state }: EnrolledPasskey, approval_code: Option<String>) -> impl IntoView {
    let id = record.id;
    let name = record.name;
    let added = record.added_at;
    let used = match record.last_used_at {
        Some(at) => view! { <TimeOfDay at /> }.into_any(),
        None => t!("webauthn-not-used").into_any(),
    };
    let user_check = if state.verified { t!("webauthn-user-verified") } else { t!("webauthn-touched") };
    let usage = state
        .discoverable
        .map(|is_passkey| if is_passkey { t!("webauthn-signs-in-alone") } else { t!("webauthn-second-factor-only") });

    let field = field!(Rename.name).in_row(field!(Rename.key), &id.to_string());
    let value = name.clone();
    let rename_label = t!("webauthn-save-name-label", key = &name);
    let remove_label = t!("webauthn-remove-now-label", key = &name);

    view! {
        <li>
            <Card class="key-card">
                <h2>{name}</h2>
                <Facts>
                    <Fact name=t!("webauthn-connection")>{describe_transports(&state.transports)}</Fact>
                    <Fact name=t!("manage-added")>
                        <TimeOfDay at=added />
                    </Fact>
                    <Fact name=t!("manage-last-used")>{used}</Fact>
                    <Fact name=t!("webauthn-user-check")>{user_check}</Fact>
                    {approval_code.map(|code| view! { <Fact name=t!("admin-approval-code")><code>{code}</code></Fact> })}
                    {usage.map(|usage| view! { <Fact name=t!("webauthn-use")>{usage}</Fact> })}
                </Facts>
                <Disclosure summary=t!("manage-rename") open=field.submitted().is_some()>
                    <PostForm action=Rename::PATH>
                        <input type="hidden" name=field!(Rename.key) value=id.to_string() />
                        <TextField
                            label=t!("manage-new-name")
                            field
                            id=format!("name-{id}")
                            value
                            autocomplete="off"
                            maxlength=40
                        >
                            <Submit label=t!("manage-save-name") kind=Kind::Outlined described=rename_label />
                        </TextField>
                    </PostForm>
                </Disclosure>
                <Disclosure summary=t!("manage-remove")>
                    <p class="quiet">{t!("webauthn-remove-text")}</p>
                    <ButtonForm
                        action=Remove::PATH
                        label=t!("webauthn-remove-now")
                        kind=Kind::Danger
                        hidden=vec![(field!(Remove.key), id.to_string())]
                        described=remove_label
                    />
                </Disclosure>
            </Card>
        </li>
    }
}

/// Formats authenticator transports for display, such as `USB, NFC`.
fn describe_transports(transports: &[String]) -> String {
    let label = |name: &String| match name.as_str() {
        "usb" => Some("USB".to_owned()),
        "nfc" => Some("NFC".to_owned()),
        "ble" => Some("Bluetooth".to_owned()),
        "smart-card" => Some(t!("webauthn-transports-smart-card")),
        "internal" => Some(t!("webauthn-transports-internal")),
        "hybrid" | "cable" => Some(t!("webauthn-transports-hybrid")),
        _ => None,
    };
    let mut labels: Vec<String> = transports.iter().filter_map(label).collect();
    labels.dedup();
    if labels.is_empty() { t!("webauthn-transports-unknown") } else { labels.join(", ") }
}
