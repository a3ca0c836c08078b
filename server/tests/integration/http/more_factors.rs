//! A kind of second factor that exists in this file alone: a printed list of codes, each good once. It passes through
//! enrolment, sign-in, step-up, the page of the account and the session API, so that nothing in them names the kinds.

use std::sync::Arc;

use leptos::prelude::*;
use postern_app::factors::FactorModule;
use postern_app::holders::{FactorAnswer, FactorMethod};
use postern_app::web::context::RequestContext;
use postern_app::web::factor::{ChallengeForm, ChallengeRequest, FactorLabel};
use postern_app::web::flash::Outcome;
use postern_app::web::form::{FormFields, FormRoute};
use postern_app::web::path::Page;
use postern_core::factor::{Factor, Submission, Unreadable, Verdict};
use postern_core::model::{FactorKind, FactorState, Grade, Secret, Timestamp};
use serde_json::json;
use testkit::app::{Backend, TestApp};

use crate::http::accounts::{ADA, forms, pending, signed_in};
use postern_app::web::refusals::General;

const KIND: FactorKind = FactorKind::new("printed-list");
const BEGIN: &str = "/forms/printed-list/begin";
const CHECK: &str = "/forms/printed-list/check";

/// Its state is the text of the codes that are left, separated by spaces.
struct PrintedList;

impl Factor for PrintedList {
    fn kind(&self) -> FactorKind {
        KIND
    }

    fn grade(&self) -> Grade {
        Grade::Code
    }

    fn judge(&self, state: &FactorState, submission: &Submission<'_>, _: Timestamp) -> Result<Verdict, Unreadable> {
        let Submission::Code(code) = submission else { return Ok(Verdict::Wrong) };
        let codes = String::from_utf8_lossy(state.expose()).into_owned();
        let left: Vec<&str> = codes.split(' ').filter(|left| *left != code.digits()).collect();
        if left.len() == codes.split(' ').count() {
            return Ok(Verdict::Wrong);
        }
        Ok(Verdict::Right { state: Secret::new(left.join(" ").into_bytes()) })
    }
}

impl FactorMethod for PrintedList {}

impl FactorModule for PrintedList {
    fn label(&self) -> FactorLabel {
        FactorLabel {
            name: "Printed list".to_owned(),
            technical: "List".to_owned(),
            summary: "Codes on a sheet.".to_owned(),
            requirement: "the next code of the list".to_owned(),
            set_up: "Print a list".to_owned(),
            continue_to: "Go on: printed list".to_owned(),
            after_removal: "Throw the sheet away.".to_owned(),
        }
    }

    fn challenge(&self, request: ChallengeRequest<'_>) -> ChallengeForm {
        let refused = request.state(&General).is_marked;
        let form = view! {
            <form method="post" action=request.action>
                <input name="code" aria-invalid=refused.to_string() />
            </form>
        };
        ChallengeForm { above: ().into_any(), form: form.into_any() }
    }

    fn forms(&self) -> Vec<FormRoute> {
        let begin = async |context: RequestContext, _: FormFields| {
            let codes = || Secret::new(b"111111 222222 333333 444444".to_vec());
            context.portal().holders.begin_enrolment(&context.visit, &KIND, 1, "My sheet", |_| Ok(codes())).await?;
            Ok((Outcome::NoMessage, Page::Account))
        };
        let check = async |context: RequestContext, fields: FormFields| {
            let answer = FactorAnswer::new(KIND, fields.required("code")?);
            context.portal().sign_in.step_up(&context.visit, &answer).await?;
            Ok((Outcome::FactorConfirmed, Page::Account))
        };
        vec![FormRoute::new(BEGIN, Page::Account, begin), FormRoute::new(CHECK, Page::Account, check)]
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn kind_of_another_crate_passes_sign_in_step_up_account_page_and_api() {
    let app = TestApp::with_factors(Backend::Embedded, vec![Arc::new(PrintedList)]).await;
    let mut ada = signed_in(&app, ADA).await;
    ada.post_form(BEGIN, &[]).await;
    ada.post_form(CHECK, &[("code", "111111")]).await;

    let account = ada.open("/account").await;
    account.page(200, "Your account");
    assert!(account.body.contains("My sheet") && account.body.contains("Printed list"), "{}", account.body);
    // Not by `api_get`: the description lists the kinds that every portal offers.
    let session = ada.get("/api/v1/session").await.expect(200);
    let kinds: Vec<_> = session["factors"].as_array().expect("a list").iter().map(|it| it["kind"].clone()).collect();
    assert_eq!((kinds, &session["level"]), (vec![json!("email"), json!("printed-list")], &json!(2)));

    let sign_in = format!("/forms/sign-in/{KIND}");
    let mut again = pending(&app, ADA).await;
    let page = again.open("/sign-in").await;
    assert!(page.body.contains("Printed list") && page.body.contains(&sign_in), "{}", page.body);
    let page = again.submit(&page, &sign_in, &[("code", "111111")]).await;
    assert!(page.body.contains("aria-invalid=\"true\""), "a used code is refused: {}", page.body);
    again.submit(&page, &sign_in, &[("code", "222222")]).await.page(200, "Your account");

    app.advance(11 * 60);
    let page = again.open("/account").await;
    let asked = again.submit(&page, forms::NEW_CODES, &[]).await;
    asked.page(200, "Confirm it’s you");
    let back = again.submit(&asked, &format!("/forms/step-up/{KIND}"), &[("code", "333333")]).await;
    back.page(200, "Identity confirmed");
}

#[tokio::test(flavor = "multi_thread")]
async fn account_whose_only_factor_is_of_an_unknown_kind_is_told_so_at_sign_in() {
    let mut app = TestApp::with_factors(Backend::Embedded, vec![Arc::new(PrintedList)]).await;
    let mut ada = signed_in(&app, ADA).await;
    ada.post_form(BEGIN, &[]).await;
    ada.post_form(CHECK, &[("code", "111111")]).await;
    app.restart_without_more_factors().await;
    app.advance(31);
    let page = pending(&app, ADA).await.open("/sign-in").await;
    let unsupported = "You can’t use your second factor right now.";
    assert!(page.note().expect("a note").contains(unsupported), "{}", page.text());
    assert!(page.has_form(forms::ANOTHER), "another address can be used");
}
