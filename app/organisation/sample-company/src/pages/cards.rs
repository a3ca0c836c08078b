//! The two buttons that lead into the sample company: signing in as an employee, and opening the admin console.

use postern_identity::i18n::split_at_slot;
use postern_web::ui::prelude::*;

use super::entry::{OpenConsole, SignInAsEmployee};
use crate::company::{NAME, PEOPLE};

/// Two cards side by side, each of which submits a form.
#[component]
pub fn EntryCards() -> impl IntoView {
    let employee = card(SignInAsEmployee::PATH, IconName::User, message!("sample-company-employee"));
    let console = card(OpenConsole::PATH, IconName::Sliders, message!("sample-company-console", count = PEOPLE.len()));
    view! { <div class="entry-cards">{employee}{console}</div> }.into_any()
}

/// Renders a sentence with two inline buttons, for the walkthrough's overview. One signs in as an employee, and the
/// other opens the console.
pub fn offer() -> AnyView {
    let button = |action, label: String| view! { <ButtonForm action label kind=Kind::Quiet /> };
    let employee = button(SignInAsEmployee::PATH, t!("walkthrough-company", "employee"));
    let console = button(OpenConsole::PATH, t!("walkthrough-company", "console"));

    let [start, rest] = split_at_slot(&t!("walkthrough-company", employee = SLOT, console = SLOT));
    view! { <div class="offer">{start}{employee}{embed(&rest, console)}</div> }.into_any()
}

/// Renders a banner with the buttons that open the console and sign in as an employee, as the main action of a page.
pub fn banner() -> AnyView {
    let Message { title, text } = message!("results-company", company = NAME, count = PEOPLE.len());
    view! {
        <div class="entry-banner">
            <p class="entry-words"><strong>{title}</strong>" "<span>{text}</span></p>
            <ButtonForm action=OpenConsole::PATH label=t!("sample-company-console") kind=Kind::Quiet />
            <ButtonForm action=SignInAsEmployee::PATH label=t!("sample-company-employee") />
        </div>
    }
    .into_any()
}

/// Renders a card that submits a form. The first submission takes a few seconds, so people tend to click again. With
/// `once`, a repeated submission gets the same response as the first.
fn card(action: &'static str, icon: IconName, Message { title, text }: Message) -> AnyView {
    view! {
        <PostForm action>
            <button type="submit" class="entry-card">
                <Emblem icon />
                <span class="entry-words"><strong>{title}</strong>" "<span>{text}</span></span>
                <Icon name=IconName::ArrowRight />
            </button>
        </PostForm>
    }
    .into_any()
}
