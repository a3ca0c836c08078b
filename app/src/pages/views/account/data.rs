//! The account's data: export, change of address, deletion.

use leptos::prelude::*;

use super::Actions;
use super::section::Section;
use crate::pages::parts::{ButtonLink, Card, Disclosure, Kind, OneButton, PostForm, Submit, TextField};
use crate::words::account::words;
use crate::words::recovery;

pub(super) fn data(actions: Actions) -> AnyView {
    let changes = view! {
        <div class="aside actions">
            <ButtonLink label=words().change_address href=actions.change_address kind=Kind::Outlined />
            <ButtonLink label=words().delete href=actions.delete kind=Kind::Danger />
        </div>
    };
    view! {
        <Section id="data" title=words().data>
            <Card>
                <p>{words().data_text}</p>
                <OneButton action=actions.export label=words().export kind=Kind::Outlined />
                <Disclosure summary=recovery::words().release_former>
                    <p class="quiet">{recovery::words().release_text}</p>
                    <PostForm once=true action=actions.release_address>
                        <TextField label=recovery::words().former_address name="address" autocomplete="off" inputmode="email">
                            <Submit label=recovery::words().release kind=Kind::Outlined />
                        </TextField>
                    </PostForm>
                </Disclosure>
                {changes}
            </Card>
        </Section>
    }
    .into_any()
}
