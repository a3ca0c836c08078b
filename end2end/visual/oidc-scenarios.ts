// Scenarios for the pages of OpenID Connect.
import { expect } from "@playwright/test";
import { extract } from "../fixtures/form-client.ts";
import type { Postern } from "../fixtures/postern.ts";
import { openDemoConsole, openSampleApplication } from "./sample-company-scenarios.ts";
import type { Scenario } from "./scenarios.ts";

const CALLBACK = "https://wiki.example.org/oauth2/callback";
const LOOPBACK = "http://127.0.0.1/callback";
/** The example of RFC 7636, appendix B. */
const VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const PKCE = { code_challenge: "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM", code_challenge_method: "S256" };
const CONFIRMATION = 'form[action^="/forms/oidc/continue"]';

function authorizationPath(parameters: Record<string, string>): string {
  return `/oidc/authorize?${new URLSearchParams({ response_type: "code", ...parameters })}`;
}

/** Redeems the code that a response of the portal carries to a public client. */
async function redeem(portal: Postern, client_id: string, redirect_uri: string, response: string) {
  const code = extract(response, /(postern_code_[\w-]+)/);
  const body = new URLSearchParams({
    grant_type: "authorization_code",
    client_id,
    redirect_uri,
    code,
    code_verifier: VERIFIER,
  });
  expect((await fetch(`${portal.origin}/oidc/token`, { method: "POST", body })).status).toBe(200);
}

export const oidcScenarios: Record<string, Scenario> = {
  async "registered application"(visitor, checkpoint, portal) {
    const { account, page } = visitor;
    const { client_id = "" } = portal.apps(
      "add",
      "Wiki",
      "--who",
      "everyone",
      "--redirect-uri",
      CALLBACK,
      "--level",
      "1",
    );
    await visitor.signInByEmail();
    await visitor.at(authorizationPath({ client_id, redirect_uri: `${CALLBACK}/` })).open();
    await checkpoint("oidc-bad-request");
    await account.open();
    await expect(page.getByRole("link", { name: "Wiki" })).toHaveAttribute("href", /^https:\/\/wiki\.example\.org\/?$/);
    await checkpoint("account-applications");
  },

  async devices(visitor, checkpoint, portal) {
    const { account, page } = visitor;
    const register = (name: string, uri: string) =>
      portal.apps("add", name, "--who", "everyone", "--redirect-uri", uri, "--public", "--level", "1").client_id ?? "";
    const wiki = { client_id: register("Wiki", CALLBACK), redirect_uri: CALLBACK, ...PKCE };
    const terminal = {
      client_id: register("Terminal", LOOPBACK),
      redirect_uri: LOOPBACK,
      scope: "profile email offline_access",
      ...PKCE,
    };
    // The page that follows would leave the portal by itself, so the form is posted without showing it.
    const confirm = () =>
      page
        .locator(CONFIRMATION)
        .evaluate((form: HTMLFormElement) => {
          return {
            url: form.action,
            fields: Object.fromEntries([...form.querySelectorAll("input")].map(({ name, value }) => [name, value])),
          };
        })
        .then(({ url, fields }) => page.request.post(url, { form: fields, headers: { origin: portal.origin } }))
        .then((response) => response.text());
    await visitor.signInByEmail();

    await visitor.at(authorizationPath({ ...wiki, prompt: "select_account" })).open();
    await checkpoint("oidc-select-account");
    await redeem(portal, wiki.client_id, CALLBACK, await confirm());
    await visitor.at(authorizationPath(terminal)).open();
    await checkpoint("oidc-confirm-program");
    await redeem(portal, terminal.client_id, LOOPBACK, await confirm());
    await account.open();
    await account.show("Security");
    await expect(page.locator('form[action="/forms/account/sign-out-device"]')).toHaveCount(1);
    await checkpoint("security-devices");

    portal.clock.advance(62 * 60);
    await visitor.at("/sign-out").open();
    await expect(page.locator('main form[action^="/forms/sign-out"]')).toBeVisible();
    await checkpoint("sign-out-timed-out");
  },

  async "sample application"(visitor, checkpoint) {
    const sample = visitor.at("/sample-application?id=canteen");
    const { page } = visitor;
    await openDemoConsole(visitor);
    await sample.open();
    await checkpoint("sample-application");
    await visitor.signInByEmail();
    await openSampleApplication(visitor, "canteen");
    await page.locator("main summary").click();
    await expect(page.getByText("urn:postern:level:1")).toBeVisible();
    await checkpoint("sample-application-signed-in");
    await sample.navigate(() => page.locator('main a[href$="level%3A2"]').click());
    await checkpoint("oidc-needs-factor");
    await visitor.at("/oidc/logout").open();
    await checkpoint("oidc-logout");
  },
};
