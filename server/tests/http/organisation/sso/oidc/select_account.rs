//! `prompt=select_account` and `login_hint` (OpenID Connect Core §3.1.2.1).

use testkit::account::{ADA, GRACE, forms, pass_email_step_on, signed_in};
use testkit::browser::TestResponse;

use super::client::{ALL_SCOPES, CONFIRM, MINUTE, SILENT, destination, portal};

const SELECT: (&str, &str) = ("prompt", "select_account");
const SWITCH: &str = "/forms/oidc/switch-account";

fn address_field(page: &TestResponse) -> String {
    page.form(forms::SEND).into_iter().find(|(name, _)| name == "address").expect("an address field").1
}

#[tokio::test]
async fn select_account_offers_the_current_account() {
    let (_app, client, mut browser) = portal().await;

    for client in client.in_both_modes() {
        let page = client.authorize(&mut browser, &[ALL_SCOPES, SELECT]).await;
        page.page(200, "Sign in to Wiki?");
        assert_eq!(destination(&page), None);
        assert!(page.text().contains(&format!("Continue as {ADA}")) && !page.text().contains("A program"));
        assert_eq!(client.finish(&browser.post(&page, CONFIRM, &[]).await).await.claims["email"], ADA);
    }
}

#[tokio::test]
async fn choosing_another_account_keeps_the_application_and_the_tokens_of_the_first() {
    let (app, client, mut browser) = portal().await;
    signed_in(&app, GRACE).await;
    let ada = client.sign_in(&mut browser, &[ALL_SCOPES]).await;
    let page = client.authorize(&mut browser, &[ALL_SCOPES, SELECT]).await;
    let page = browser.submit(&page, SWITCH, &[]).await;
    assert!(page.text().contains("Sign in to Wiki"), "{}", page.text());
    assert_eq!(address_field(&page), "");
    let grace = client.finish(&pass_email_step_on(&app, &mut browser, &page, GRACE).await).await;
    assert_eq!(grace.claims["email"], GRACE);

    let ada = client.renew(&ada).await;
    browser.post_form(forms::SIGN_OUT, &[]).await;
    client.assert_revoked(&ada).await;
    client.assert_revoked(&grace).await;
}

#[tokio::test]
async fn prompt_login_names_the_account_and_offers_another() {
    let (app, client, mut browser) = portal().await;
    signed_in(&app, GRACE).await;
    app.advance(MINUTE);

    let step_up = client.authorize(&mut browser, &[ALL_SCOPES, ("prompt", "login")]).await;
    let sign_in = browser.submit(&step_up, SWITCH, &[]).await;
    let tokens = client.finish(&pass_email_step_on(&app, &mut browser, &sign_in, GRACE).await).await;

    assert!(step_up.text().contains(&format!("You are signed in as {ADA}")), "{}", step_up.text());
    assert_eq!(tokens.claims["email"], GRACE);
}

#[tokio::test]
async fn choosing_another_account_drops_the_login_hint() {
    let (app, client, mut browser) = portal().await;
    app.advance(MINUTE);

    let step_up = client.authorize(&mut browser, &[("prompt", "login"), ("login_hint", ADA)]).await;
    let sign_in = browser.submit(&step_up, SWITCH, &[]).await;

    assert_eq!(address_field(&sign_in), "");
}

#[tokio::test]
async fn prompt_login_with_id_token_hint_offers_no_other_account() {
    let (app, client, mut browser) = portal().await;
    let tokens = client.sign_in(&mut browser, &[]).await;
    app.advance(MINUTE);

    let step_up = client.authorize(&mut browser, &[("prompt", "login"), ("id_token_hint", &tokens.id_token)]).await;

    assert!(step_up.text().contains("Cancel and change nothing"), "{}", step_up.text());
    assert!(!step_up.text().contains("Use a different account"), "{}", step_up.text());
}

#[tokio::test]
async fn select_account_offers_no_switch_away_from_the_account_of_id_token_hint() {
    let (app, client, mut ada) = portal().await;
    let mut grace = signed_in(&app, GRACE).await;
    let tokens = client.sign_in(&mut ada, &[]).await;
    let parameters = [SELECT, ("id_token_hint", &tokens.id_token)];

    for (browser, is_offered) in [(&mut ada, false), (&mut grace, true)] {
        let page = client.authorize(browser, &parameters).await;

        page.page(200, "Sign in to Wiki?");
        assert_eq!(page.text().contains("Use a different account"), is_offered, "{}", page.text());
    }
}

#[tokio::test]
async fn select_account_does_not_ask_after_a_sign_in() {
    let (app, client, _) = portal().await;
    let mut browser = app.browser();
    let page = client.authorize(&mut browser, &[SELECT]).await;
    client.finish(&pass_email_step_on(&app, &mut browser, &page, ADA).await).await;
}

#[tokio::test]
async fn login_hint_fills_in_the_address_and_the_person_can_change_it() {
    let (app, client, mut returning) = portal().await;
    app.advance(62 * MINUTE);
    for browser in [&mut app.browser(), &mut returning] {
        let page = client.authorize(browser, &[ALL_SCOPES, ("login_hint", GRACE)]).await;
        assert_eq!(address_field(&page), GRACE);
        assert_eq!(client.finish(&pass_email_step_on(&app, browser, &page, ADA).await).await.claims["email"], ADA);
    }
}

#[tokio::test]
async fn login_hint_that_is_no_address_is_ignored() {
    let (app, client, _) = portal().await;
    for hint in ["ada", "Call +1 555 0100 for help", "\"><script>@example.org"] {
        assert_eq!(address_field(&client.authorize(&mut app.browser(), &[("login_hint", hint)]).await), "", "{hint}");
    }
}

#[tokio::test]
async fn login_hint_signs_nobody_in() {
    let (app, client, _) = portal().await;
    assert_eq!(client.error(&mut app.browser(), &[SILENT, ("login_hint", ADA)]).await, "login_required");
}
