//! The challenge for a factor in sign-in and step-up: selects the factor and builds the state of its form.

use super::views::challenge::{ChallengeView, ChoiceView, Current, MailChallenge, MailStage};
use super::views::email_code_cards::Sent;
use crate::factors::email::EmailCode;
use crate::holders::{Choice, FactorAnswer};
use crate::web::context::RequestContext;
use crate::web::factor::{ChallengeRequest, FactorCatalog};
use crate::web::flash::FlashMessage;
use crate::web::form::FormFields;
use crate::web::path::Page;
use crate::web::refusals::{General, describe};
use postern_core::factor::email_code;
use postern_core::model::{FactorKind, MailAddress, NextTry, Refusal, Timestamp};

/// The name of the requested kind of factor, both in the query of the page and in the message of a refused form.
pub const WITH: &str = "with";

/// The targets of the forms. Each kind of factor has its own path below `answer`.
#[derive(Clone, Copy)]
pub struct Paths {
    pub answer: &'static str,
    pub key_options: &'static str,
    pub mail_send: &'static str,
    pub mail_check: &'static str,
    pub mail_resend: &'static str,
}

/// The input of [`challenge`].
pub struct ChallengePage<'a> {
    pub here: Page,
    pub paths: Paths,
    pub choices: Vec<Choice>,
    /// The kind that the query of the page requests.
    pub with: Option<String>,
    pub flash: Option<&'a FlashMessage>,
    /// For the email code: the recipient, and the code if one was sent.
    pub mail: Option<(MailAddress, Option<EmailCode>)>,
    /// For how many days the browser can be trusted with a right answer; `None`: not at all.
    pub trust_days: Option<u64>,
    pub now: Timestamp,
}

/// Returns the path to which answers for a kind of factor are posted.
pub fn answer_path(answer: &str, kind: &FactorKind) -> String {
    format!("{answer}/{kind}")
}

pub fn challenge(context: &RequestContext, mut page: ChallengePage<'_>) -> ChallengeView {
    // A message about one factor says nothing about another one that was chosen since.
    let is_about = |with: &String| page.flash.is_none_or(|flash| flash.typed(WITH).is_none_or(|kind| kind == with));
    if !page.with.iter().all(is_about) {
        page.flash = None;
    }
    let current = current(&page);
    let others: Vec<ChoiceView> = page
        .choices
        .iter()
        .filter(|choice| current.is_some_and(|current| choice.kind != current.kind))
        .map(|choice| choice_view(choice, &context.app.factors, page.here))
        .collect();
    let current = match current {
        Some(choice) if choice.kind == email_code::KIND => Some(Current::Mail(mail(&page))),
        Some(choice) if choice.next == NextTry::Never => Some(Current::Locked),
        Some(choice) => factor(context, &page, choice, others.iter().any(|choice| !choice.is_locked)),
        None => None,
    };
    let support = context.app.support.as_deref().map(str::to_owned);
    ChallengeView { current: current.unwrap_or(Current::Unsupported), others, support }
}

/// Returns the factor whose form was refused, else the requested one, else the first that is not locked, else the
/// first.
fn current<'c>(page: &'c ChallengePage<'_>) -> Option<&'c Choice> {
    let named = |kind: &str| page.choices.iter().find(|choice| choice.kind.as_str() == kind);
    let refused = page.flash.and_then(|flash| flash.typed(WITH)).and_then(named);
    let wanted = refused.or_else(|| page.with.as_deref().and_then(named));
    let usable = || page.choices.iter().find(|choice| choice.next != NextTry::Never);
    wanted.or_else(usable).or(page.choices.first())
}

fn choice_view(choice: &Choice, factors: &FactorCatalog, here: Page) -> ChoiceView {
    let label = factors.label(&choice.kind);
    ChoiceView {
        name: choice.name.clone().filter(|name| *name != label.name),
        label,
        href: format!("{here}?{WITH}={}", choice.kind),
        is_locked: choice.next == NextTry::Never,
    }
}

fn factor(
    context: &RequestContext,
    page: &ChallengePage<'_>,
    choice: &Choice,
    has_alternatives: bool,
) -> Option<Current> {
    let factor = context.app.factors.of(&choice.kind)?;
    let label = factor.label();
    let form = factor.challenge(ChallengeRequest {
        choice,
        refusal: page.flash.and_then(FlashMessage::refusal),
        now: page.now,
        action: answer_path(page.paths.answer, &choice.kind),
        key_options: page.paths.key_options,
        origin: &context.app.origin,
        has_alternatives,
        trust_days: page.trust_days,
    });
    Some(Current::Factor { name: choice.name.clone().filter(|name| *name != label.name), label, form })
}

fn mail(page: &ChallengePage<'_>) -> MailChallenge {
    let Paths { mail_send: send, mail_check: check, mail_resend: resend, .. } = page.paths;
    let refusal = page.flash.and_then(FlashMessage::refusal);
    let stage = match &page.mail {
        Some((_, Some(waiting))) => MailStage::Sent(Sent::new(waiting, page.flash, page.now)),
        other => MailStage::Ask {
            address: other.as_ref().map(|(address, _)| address.to_string()).unwrap_or_default(),
            note: refusal.map(|refusal| describe(refusal, page.now, &General)),
        },
    };
    MailChallenge { send, check, resend, stage }
}

/// Reads the answer to a factor of this kind from its form.
pub fn read_answer(kind: &FactorKind, fields: &FormFields) -> Result<FactorAnswer, Refusal> {
    let answer = fields.optional("code").or_else(|| fields.optional("answer")).ok_or(Refusal::Missing)?;
    Ok(FactorAnswer::new(kind.clone(), answer))
}
