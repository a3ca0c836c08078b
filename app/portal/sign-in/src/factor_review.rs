//! The step of account recovery in which the owner reviews the account's factors and marks those that are lost or not theirs.

use postern_core::assurance::FactorReview;
use postern_identity::email::FactorSummary;
use postern_web::ui::prelude::*;

use super::service::{FactorsToReview, SignIn};

pub fn routes() -> Router<SignIn> {
    Router::new().merge(form::<ReviewFactors>(Page::SIGN_IN).session(StartSession::Always))
}

#[server(prefix = "/forms", endpoint = "sign-in/review", protocol = HtmlForm<SignIn>)]
async fn review_factors(
    #[server(default)] lost: Vec<String>,
    #[server(default)] disown: Vec<String>,
    all_mine: Text,
    as_of: Text,
) -> UiResult {
    let visitor: Visitor = extract().await?;
    let sign_in = ReviewFactors::state();

    // Require the owner to do exactly one of two things: mark some factors, or tick the box that says that all factors
    // are theirs. Having to choose makes them less likely to overlook a factor that an intruder has added.
    if (lost.is_empty() && disown.is_empty()) != all_mine.is_checked() {
        return Err(Refusal::Missing.into());
    }

    let as_of = as_of.text().parse().map_err(|_| UiError::BadRequest)?;
    let (lost, disowned) = (parse_answers(&lost)?, parse_answers(&disown)?);
    let review = FactorReview {
        as_of,
        marked: lost.iter().chain(&disowned).map(|(id, _)| *id).collect(),
        intruder_since: disowned.iter().map(|(_, added_at)| *added_at).min(),
    };

    let signed_in = sign_in.finish_recovery(&visitor.context, review).await?;
    visitor.control.sign_in(signed_in).await?;
    Ok(Reply::redirect(next_page()))
}

/// Parses the values of the ticked checkboxes. Each value has the form `ID.MILLIS`: a factor's ID, and the Unix time in
/// milliseconds at which the factor was added.
fn parse_answers(values: &[String]) -> UiResult<Vec<(FactorId, Timestamp)>> {
    let parse = |value: &String| {
        let (id, millis) = value.split_once('.')?;
        let added_at = millis.parse().ok().filter(|millis| *millis >= 0).map(Timestamp::from_millis)?;
        Some((id.parse().ok()?, added_at.min(site().now())))
    };
    values.iter().map(|value| parse(value).ok_or(UiError::BadRequest)).collect()
}

pub fn view(review: &FactorsToReview, flash: &FlashMessage, now: Timestamp) -> AnyView {
    let note = flash.note(now, &ReviewWording).filter(|_| flash.is_from(ReviewFactors::PATH));
    let methods: Vec<_> = review.factors.iter().map(answers).collect();
    let as_of = review.as_of.to_string();

    view! {
        <Heading title=t!("recovery-review") lede=t!("recovery-review", "intro") />
        <Note note />
        <PostForm action=ReviewFactors::PATH class="stack">
            <input type="hidden" name=field!(ReviewFactors.as_of) value=as_of />
            <fieldset class="ticks">
                <legend>{t!("recovery-review", "question")}</legend>
                {methods}
                <Tick field=field!(ReviewFactors.all_mine)>
                    <span class="tick-name">{t!("recovery-review", "none")}</span>
                </Tick>
                <p class="hint">{t!("recovery-review", "consequence")}</p>
                <p class="hint">{t!("recovery-review", "intruder")}</p>
            </fieldset>
            <Submit label=t!("recovery-review", "submit") />
        </PostForm>
    }
    .into_any()
}

fn answers(factor: &FactorSummary) -> AnyView {
    let answer = |field: FormField, label: String| {
        let value = format!("{}.{}", factor.id, factor.added_at.as_millis());
        view! { <Tick field value>{label}</Tick> }
    };

    view! {
        <fieldset class="tick-group">
            <legend>{kind_and_date(factor)}</legend>
            {answer(field!(ReviewFactors.lost), t!("recovery-review", "lost"))}
            {answer(field!(ReviewFactors.disown), t!("recovery-review", "disown"))}
        </fieldset>
    }
    .into_any()
}

struct ReviewWording;

impl Wording for ReviewWording {
    fn missing(&self) -> Message {
        Message::title_only(t!("recovery-review", "missing"))
    }
}
