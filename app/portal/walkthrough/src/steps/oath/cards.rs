//! The components of `/totp` and `/hotp`.

use postern_core::factor::oath::Algorithm;
use postern_core::model::{FactorRecord, Hint};
use postern_sign_in::factors::oath::{
    Check, CodeForm, Enrolment, OathSetting, app_links, enrolment_qr_code, manual_entry,
};
use postern_web::ui::factor::AnswerState;
use postern_web::ui::prelude::*;
use strum::IntoEnumIterator as _;

use super::drawing::Drawing;
use super::explanation::Explanation;
use super::forms::{Remove, Rename, StartOver};
use super::page::PageState;
use crate::steps::layout::{StepHeading, VerifiedStep};

/// The layout of the TOTP and HOTP pages. `card` contains the forms. Once a visitor has confirmed the factor, the card
/// is collapsed to make room for the explanation.
#[component]
pub fn StepLayout(
    page: PageState,
    title: String,
    lede: String,
    note: Option<NoteView>,
    /// The label of the collapsible section that contains `card`.
    summary: String,
    card: AnyView,
) -> impl IntoView {
    let PageState { target, explanation, drawing, next_step: next, .. } = page;
    if target.is_none() {
        return view! { <StepHeading title lede next /><Note note />{card} }.into_any();
    }

    let lede = explanation.as_ref().map_or(lede, Explanation::lesson);
    let diagram = drawing.map(Drawing::render);
    let findings = explanation.as_ref().map(Explanation::findings);
    let open = note.is_some();

    view! {
        <StepHeading title lede next />
        <VerifiedStep diagram target findings summary open><Note note />{card}</VerifiedStep>
    }
    .into_any()
}

/// The form that starts an enrolment. `children` are the TOTP- or HOTP-specific fields.
#[component]
pub fn SettingsCard(action: &'static str, summary: String, children: Children) -> impl IntoView {
    let [algorithm, digits] = ["algorithm", "digits"].map(|name| FormField::of(action, name));
    let option = |value: &str| (value.to_owned(), value.to_owned());
    let algorithms = Algorithm::iter().map(|algorithm| option(algorithm.name())).collect();
    let lengths = ["6", "8"].map(option).into();
    let is_open = algorithm.submitted().is_some();

    view! {
        <Card>
            <PostForm repeatable=true action=action class="stack">
                <Submit label=t!("oath-show") />
                <Disclosure summary=summary open=is_open>
                    <p class="quiet">{t!("oath-advanced-warning")}</p>
                    <div class="settings">
                        <RadioButtons field=algorithm legend=t!("oath-algorithm") options=algorithms chosen=Algorithm::default().name() />
                        <RadioButtons field=digits legend=t!("oath-digits") options=lengths chosen="6" />
                        {children()}
                    </div>
                </Disclosure>
            </PostForm>
        </Card>
    }
}

/// Shows a pending enrolment's QR code, secret and confirmation form.
#[component]
pub fn EnrolmentCard<S: OathSetting>(
    page: PageState,
    enrolment: Enrolment<S>,
    answer: AnswerState,
    /// A summary of the OTP parameters.
    setting: String,
    hint: AnyView,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let links = app_links(&enrolment.provisioning, &S::KIND);
    let qr_code = enrolment_qr_code(&enrolment.provisioning);
    let manual = manual_entry(&enrolment.provisioning, Some(setting));
    let expires_in_secs = page.now.secs_until(enrolment.expires_at);

    let check = action::<Check>(S::KIND);
    let kind = S::KIND;
    let form = view! {
        <CodeForm action=check kind answer hint=Some(hint)><Submit label=t!("oath-confirm") /></CodeForm>
    };

    // Some authenticator apps ignore settings in the QR code, such as the initial counter. If the code that the user
    // has entered suggests that their app did so, open the section for restarting the enrolment with other settings.
    let needs_new_setting = match page.hint() {
        Some(Hint::Counter { app_at, expected }) => app_at < expected,
        hint => matches!(hint, Some(Hint::Setting { .. })),
    };

    view! {
        <Card>
            <div class="scan-card">
                {links}
                <Enlarge>{qr_code}</Enlarge>
                <div class="scan-side">{form}</div>
            </div>
            {manual}
            {children.map(|children| children())}
            <Disclosure summary=t!("oath-restart") open=needs_new_setting>
                <p class="quiet"><Countdown text=countdown!("oath-key-expires") secs=expires_in_secs /></p>
                <p class="quiet">{t!("oath-restart-text")}</p>
                <ButtonForm repeatable=true action={action::<StartOver>(S::KIND)} label=t!("oath-start-over") kind=Kind::Outlined />
            </Disclosure>
        </Card>
    }
}

/// A click-to-zoom image that works without JavaScript.
#[component]
fn Enlarge(children: Children) -> impl IntoView {
    view! {
        <details class="enlarge">
            <summary>
                {children()}
                <span class="enlarge-label">{t!("layout-enlarge")}</span>
                <span class="shrink-label">{t!("layout-shrink")}</span>
            </summary>
        </details>
    }
}

/// The verify, rename and remove forms for enrolled factors. `children` show the factor details.
#[component]
pub fn ConfirmedCard(
    page: PageState,
    /// The factor's name, or `None` if the user has several factors of this kind.
    name: Option<String>,
    answer: AnswerState,
    hint: AnyView,
    remove_label: String,
    children: Children,
) -> impl IntoView {
    // Highlight the submit button only if there is no "next step" button, so that the page has one primary button.
    let kind = if page.next_step.is_some() { Kind::Outlined } else { Kind::Filled };
    let check = action::<Check>(&page.kind);
    let form = view! {
        <CodeForm action=check kind=page.kind.clone() answer hint=Some(hint)>
            <Submit label=t!("oath-verify") kind />
        </CodeForm>
    };

    let manage = match name {
        Some(name) => view! { <ManageForms kind=page.kind value=name remove_label /> }.into_any(),
        // With several factors of this kind, link to the account's security page, which can rename or remove each.
        None => view! { <p><ButtonLink label=t!("oath-change") href=Page::SECURITY.path() kind=Kind::Outlined /></p> }
            .into_any(),
    };

    view! {
        <Card>
            {form}
            {children()}
            {manage}
        </Card>
    }
}

#[component]
pub fn FactorFacts(
    record: FactorRecord,
    setting: String,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let last_used = match record.last_used_at.filter(|at| Some(*at) != record.confirmed_at) {
        Some(at) => view! { <TimeOfDay at /> }.into_any(),
        None => t!("oath-not-used").into_any(),
    };
    view! {
        <Facts>
            <Fact name=t!("oath-name")>{record.name}</Fact>
            <Fact name=t!("oath-setting")>{setting}</Fact>
            {children.map(|children| children())}
            <Fact name=t!("manage-added")><TimeOfDay at=record.confirmed_at.unwrap_or(record.added_at) /></Fact>
            <Fact name=t!("manage-last-used")>{last_used}</Fact>
        </Facts>
    }
}

/// The rename and remove forms, shown when exactly one factor is enrolled.
#[component]
fn ManageForms(kind: FactorKind, value: String, remove_label: String) -> impl IntoView {
    let rename = action::<Rename>(&kind);
    let remove = action::<Remove>(&kind);
    let field = field!(Rename.name);
    view! {
        <Disclosure summary=t!("manage-rename") open=field.submitted().is_some()>
            <PostForm action=rename>
                <TextField label=t!("manage-new-name") field value maxlength=40>
                    <Submit label=t!("manage-save-name") kind=Kind::Outlined />
                </TextField>
            </PostForm>
        </Disclosure>
        <Disclosure summary=t!("manage-remove")>
            <p class="quiet">{t!("oath-remove-text")}</p>
            <ButtonForm action=remove label=remove_label kind=Kind::Danger />
        </Disclosure>
    }
}
