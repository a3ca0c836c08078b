//! The account's data: export, change of address, deletion.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::pages::parts::{ButtonLink, Card, Disclosure, Kind, OneButton, PostForm, Submit, TextField};

pub(super) fn data(actions: Actions) -> AnyView {
    let changes = view! {
        <div class="aside actions">
            <ButtonLink label=t!("account-change-address") href=actions.change_address kind=Kind::Outlined />
            <ButtonLink label=t!("account-delete") href=actions.delete kind=Kind::Danger />
        </div>
    };
    view! {
        <Section id="data" title=t!("account-data")>
            <Card>
                <p>{t!("account-data-text")}</p>
                <OneButton action=actions.export label=t!("account-export") kind=Kind::Outlined />
                <Disclosure summary=t!("recovery-release-former")>
                    <p class="quiet">{t!("recovery-release-text")}</p>
                    <PostForm once=true action=actions.release_address>
                        <TextField label=t!("recovery-former-address") name="address" autocomplete="off" inputmode="email">
                            <Submit label=t!("recovery-release") kind=Kind::Outlined />
                        </TextField>
                    </PostForm>
                </Disclosure>
                {changes}
            </Card>
        </Section>
    }
    .into_any()
}
