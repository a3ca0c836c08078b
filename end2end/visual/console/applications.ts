import { expect } from "@playwright/test";
import type { ConsoleScenario } from "../console.ts";

const CALLBACK = "https://forge.example.org/oauth2/callback";

export const applicationsScenarios: Record<string, ConsoleScenario> = {
  async "applications behind the proxy"(admin, checkpoint) {
    const { administrator, company, page } = admin;
    await admin.go("/applications");
    await checkpoint("console-applications-empty");
    const { bruno, zoe } = await admin.fill();
    company.portal.apps("update", "Wiki", "--path", "/public public", "--path", "/admin who=group:finance level=3 fresh=10m");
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
    await admin.submitForm(page.locator('main form:has([name="person"])'), { url: "https://wiki.postern.localhost/admin" });
    await checkpoint("console-application-check-refused");
    await admin.go("/applications/settings?id=Wiki");
    await checkpoint("console-application-settings-proxy");
    await admin.follow("/applications/delete");
    await checkpoint("console-application-delete");

    await admin.go("/applications/new");
    await checkpoint("console-application-new");
    await admin.follow("/applications/new/reverse-proxy");
    await admin.submit("applications/add-proxy", { name: "Notes", hosts: "notes.example.com", group: ["staff"] });
    await expect(page.locator('[name="hosts"]')).toHaveAttribute("aria-invalid", "true");
    await checkpoint("console-application-new-proxy-refused");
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
    await admin.follow("/applications/replace-secret");
    await checkpoint("console-application-replace-secret");
    await admin.submit("applications/replace-secret");
    await admin.go("/applications/application?id=Forge&tab=connection");
    await checkpoint("console-application-two-secrets");
    await admin.follow("/applications/remove-secret");
    await checkpoint("console-application-remove-secret");
    await admin.submit("applications/remove-previous-secret");
    await admin.follow("/applications/settings");
    await admin.submit("applications/change", { backchannel_logout_uri: "/logout" });
    await checkpoint("console-application-settings-refused");
    await admin.go("/applications/application?id=Forge&tab=people");
    await admin.follow(`/applications/check?id=${client_id}&person=`);
    await checkpoint("console-application-check-claims");
  },
};
