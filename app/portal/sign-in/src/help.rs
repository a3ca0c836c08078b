//! `/sign-in/help`: what to do if signing in does not work.

use postern_web::ui::prelude::*;

use crate::SignIn;
use crate::paths;

pub fn routes() -> Router<SignIn> {
    paths::HELP.router(load_page).route_layer(map_response(keep_opener))
}

async fn load_page() -> UiResult {
    let topics = [
        message!("sign-in-help-no-passkey"),
        message!("sign-in-other-device"),
        if holds_emails() {
            message!("sign-in-help-held", contact = contact())
        } else {
            message!("sign-in-help-no-email")
        },
        message!("sign-in-help-lost"),
        message!("sign-in-help-locked-out", contact = contact()),
    ];
    let topic = |Message { title, text }| view! { <section><h2>{title}</h2><p class="quiet">{text}</p></section> };
    let page = view! {
        <CardPage>
            <Emblem icon=IconName::LifeBuoy />
            <Heading title=t!("sign-in-help") />
            {topics.map(topic)}
            <ButtonLink label=t!("access-code-use") href=paths::RECOVER.path() kind=Kind::Outlined />
            <ButtonLink label=t!("sign-in-help-back") href=Page::SIGN_IN.path() />
        </CardPage>
    };
    Ok(Reply::page(t!("sign-in-help"), &[], page))
}
