import { expect } from "@playwright/test";
import type { TotpApp } from "../../fixtures/authenticator.ts";
import type { Clock } from "../../fixtures/clock.ts";
import { RadiusClient } from "../../fixtures/radius.ts";
import { BRUNO } from "../company.ts";
import type { ConsoleScenario } from "../console.ts";

const CALLBACK = "https://forge.example.org/oauth2/callback";

/** Sends 52 wrong codes. A right one after every four resets the back-off. */
async function lockOut(client: RadiusClient, userName: string, app: TotpApp, clock: Clock) {
  const wrong = app.wrong();
  for (let round = 1; round <= 13; round++) {
    clock.advance(app.setting.period);
    expect(await client.logIn(userName, app.ahead(round * app.setting.period))).toBe(true);
    for (let tries = 0; tries < 4; tries++) await client.logIn(userName, wrong);
  }
}

export const applicationsScenarios: Record<string, ConsoleScenario> = {
  async "applications behind the proxy"(admin, checkpoint) {
    const { administrator, company, page } = admin;
    await admin.go("/applications");
    await checkpoint("console-applications-empty");
    const { bruno, zoe } = await admin.fill();
    company.portal.apps(
      "update",
      "Wiki",
      "--path",
      "/public public",
      "--path",
      "/admin who=group:finance level=3 fresh=10m",
    );
    company.portal.apps("add", "Forge", "--redirect-uri", CALLBACK, "--who", "");
    await administrator.visit("Wiki");
    await zoe.visit("Wiki");
    await bruno.page.goto("https://wiki.postern.localhost/admin", { waitUntil: "commit" });
    await admin.go("/applications");
    await checkpoint("console-applications");
    await admin.filter({ search: "nothing" });
    await checkpoint("console-applications-no-match");

    await admin.go("/applications/application?id=Wiki");
    await expect(page.locator(".refusal").first()).toBeVisible();
    await checkpoint("console-application");
    for (const tab of ["people", "connection", "activity"]) {
      await admin.go(`/applications/application?id=Wiki&tab=${tab}`);
      await checkpoint(`console-application-${tab}`);
    }
    await admin.follow("/applications/check");
    await checkpoint("console-application-check");
    await admin.filter({ search: "bruno" });
    await page.locator('[name="person"]').check();
    await admin.submitForm(page.locator('main form:has([name="person"])'), {
      url: "https://wiki.postern.localhost/admin",
    });
    await checkpoint("console-application-check-refused");
    await admin.go("/applications/settings?id=Wiki");
    await checkpoint("console-application-settings-proxy");
    await admin.follow("/applications/icon");
    await admin.submit("applications/upload-icon", { file: { file: "<svg/>" } });
    await checkpoint("console-application-icon-refused");
    await page.locator('[name="file"]').setInputFiles(`${import.meta.dirname}/../../../public/touch-icon.png`);
    await admin.submit("applications/upload-icon");
    await checkpoint("console-application-icon-saved");
    await admin.follow("/applications/delete");
    await checkpoint("console-application-delete");

    await admin.go("/applications/new");
    await checkpoint("console-application-new");
    await admin.follow("/applications/new/reverse-proxy");
    await admin.submit("applications/add-proxy", { name: "Notes", hosts: "notes!example.com", group: ["staff"] });
    await expect(page.locator('[name="hosts"]')).toHaveAttribute("aria-invalid", "true");
    await checkpoint("console-application-new-proxy-refused");
  },

  async "shared accounts"(admin, checkpoint) {
    await admin.fill();
    await admin.go("/applications/new/shared-account");
    await checkpoint("console-shared-account-new");
    const fields = { name: "Registrar", url: "https://registrar.example.com", everyone: ["true"] };
    await admin.submit("applications/add-shared-account", { ...fields, totp_secret: "GEZDGNBV" });
    await checkpoint("console-shared-account-refused");
    await admin.submit("applications/add-shared-account", { totp_secret: "GEZDGNBVGY3TQOJQ" });
    await expect(admin.page.locator("#code")).toBeVisible();
    await checkpoint("console-shared-account-added");
    await admin.go("/applications/settings?id=Registrar");
    await checkpoint("console-shared-account-settings");
    await admin.page.goto("/account/code?id=Registrar");
    await checkpoint("shared-account-code");
    await admin.page.goto("/account/code?id=Registrar&since=0");
    await checkpoint("shared-account-paused");
  },

  async "applications with RADIUS"(admin, checkpoint) {
    await admin.fill();
    await admin.go("/applications/new/radius");
    await checkpoint("console-application-new-radius");
    await admin.submit("applications/add-radius", {
      name: "Bastion",
      radius_clients: "bastion.example.org",
      group: ["staff"],
    });
    await checkpoint("console-application-new-radius-refused");
    await admin.submit("applications/add-radius", {
      radius_clients: "192.0.2.7\n2001:db8::/64",
      allow_missing_message_authenticator: ["yes"],
    });
    await expect(admin.secret).toBeVisible();
    await checkpoint("console-application-radius-credentials");
    await admin.follow("/applications/application");
    await checkpoint("console-application-radius");
    for (const tab of ["people", "connection", "settings"]) {
      await admin.go(`/applications/application?id=Bastion&tab=${tab}`);
      await checkpoint(`console-application-radius-${tab}`);
    }
  },

  async "applications with a RADIUS lockout"(admin, checkpoint) {
    const { company } = admin;
    const client = await RadiusClient.register(company.portal, "Bastion");
    const [bruno, app] = await company.joinWithApp(BRUNO);
    await client.logIn("nobody", app.now());
    await lockOut(client, "bruno", app, company.portal.clock);
    await admin.go("/applications");
    await checkpoint("console-applications-radius");
    await admin.go("/applications/application?id=Bastion");
    await checkpoint("console-application-radius-refusals");
    await admin.go("/audit");
    await checkpoint("console-audit-radius");
    await admin.go("/people?search=bruno");
    await admin.follow("/people/person");
    await checkpoint("console-person-radius-locked");

    await bruno.account.open();
    await checkpoint("account-radius-locked", bruno.page);
    await bruno.page.getByRole("link", { name: "Bastion" }).click();
    await bruno.button("Unlock").waitFor();
    await checkpoint("connect-locked", bruno.page);
    await bruno.at("/account/activity").open();
    await checkpoint("account-activity-radius", bruno.page);
  },

  async "applications with a recipe"(admin, checkpoint) {
    await admin.go("/applications/new/recipe?id=nextcloud");
    await checkpoint("console-application-new-recipe");
    await admin.submit("applications/add-from-recipe", { url: "cloud.example.org", group: ["staff"] });
    await checkpoint("console-application-recipe");
  },

  async "applications with OpenID Connect"(admin, checkpoint) {
    const { page } = admin;
    await admin.go("/applications/new/openid-connect");
    await checkpoint("console-application-new-openid");
    await admin.submit("applications/add-openid", { name: "Forge", redirect_uris: CALLBACK, everyone: ["true"] });
    await expect(admin.secret).toBeVisible();
    await checkpoint("console-application-credentials");

    const client_id = await page.locator("#client-id").innerText();
    const query = new URLSearchParams({ response_type: "code", client_id, redirect_uri: `${CALLBACK}/` });
    await (await admin.company.newBrowser(admin.administrator.person)).page.goto(`/oidc/authorize?${query}`);
    await admin.follow("/applications/application");
    await checkpoint("console-application-openid");
    await admin.untilStepUp(() => admin.submit("applications/replace-secret"));
    await checkpoint("console-application-replace-secret");
    await admin.verifyPasskey();
    await admin.go("/applications/application?id=Forge&tab=connection");
    await checkpoint("console-application-two-secrets");
    await admin.untilStepUp(() => admin.submit("applications/remove-previous-secret"));
    await checkpoint("console-application-remove-secret");
    await admin.verifyPasskey();
    await admin.follow("/applications/settings");
    await admin.submit("applications/change", { backchannel_logout_uri: "/logout" });
    await checkpoint("console-application-settings-refused");
    admin.company.portal.apps("update", "Forge", "--description", "Code and reviews");
    await admin.submit("applications/change", { backchannel_logout_uri: "" });
    await checkpoint("console-application-settings-changed-meanwhile");
    await admin.go("/applications/application?id=Forge&tab=people");
    await admin.follow(`/applications/check?id=${client_id}&person=`);
    await checkpoint("console-application-check-claims");
  },
};
