//! The card of a registered key: details, rename, remove.

use leptos::prelude::*;

use super::{Actions, KeyView};
use crate::factors::webauthn::words::{connection, words};
use crate::pages::parts::{Card, Disclosure, Fact, Facts, Kind, Moment, OneButton, PostForm, Submit, TextField};

#[component]
pub fn KeyCard(key: KeyView, actions: Actions, bad_name: Option<String>) -> impl IntoView {
    let KeyView { id, name, transports, added, last_used, verified, is_passkey } = key;
    let used = match last_used {
        Some(at) => view! { <Moment at=at /> }.into_any(),
        None => words().not_used.into_any(),
    };
    let refused = bad_name.is_some();
    let typed = bad_name.unwrap_or_else(|| name.clone());
    let (renamed, field_id) = (id.clone(), format!("name-{id}"));
    let (rename_label, remove_label) = ((words().save_name_of)(&name), (words().remove_now_of)(&name));
    view! {
        <li>
            <Card class="key-card">
                <h2>{name}</h2>
                <Facts>
                    <Fact name=words().connection>{connection(&transports)}</Fact>
                    <Fact name=words().added>
                        <Moment at=added />
                    </Fact>
                    <Fact name=words().last_used>{used}</Fact>
                    <Fact name=words().user_check>{if verified { words().verified } else { words().touched }}</Fact>
                    {is_passkey.map(|is_passkey| {
                        let use_ = if is_passkey { words().signs_in_alone } else { words().second_factor_only };
                        view! { <Fact name=words().use_>{use_}</Fact> }
                    })}
                </Facts>
                <Disclosure summary=words().rename open=refused>
                    <PostForm once=true action=actions.rename>
                        <input type="hidden" name="key" value=renamed />
                        <TextField
                            label=words().new_name
                            name="name"
                            id=field_id
                            value=typed
                            autocomplete="off"
                            maxlength=40
                            refused=refused
                            autofocus=refused
                        >
                            <Submit label=words().save_name kind=Kind::Outlined described=rename_label />
                        </TextField>
                    </PostForm>
                </Disclosure>
                <Disclosure summary=words().remove>
                    <p class="quiet">{words().remove_text}</p>
                    <OneButton
                        once=true
                        action=actions.remove
                        label=words().remove_now
                        kind=Kind::Danger
                        hidden=vec![("key", id)]
                        described=remove_label
                    />
                </Disclosure>
            </Card>
        </li>
    }
}
