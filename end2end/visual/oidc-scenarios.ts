// Scenarios for the pages of OpenID Connect.
import { expect } from "@playwright/test";
import { ADA } from "../pages/visitor.ts";
import { signInAsAdministrator } from "./admin-scenarios.ts";
import type { Scenario } from "./scenarios.ts";

const CALLBACK = "https://wiki.example.org/oauth2/callback";

export const oidcScenarios: Record<string, Scenario> = {
  async "application registration"(visitor, checkpoint, portal) {
    const { admin, account, page } = visitor;
    await signInAsAdministrator(visitor, portal);
    portal.accounts("group", "add", ADA, "staff");
    await admin.go("/applications");
    await checkpoint("admin-applications-new");
    await admin.submit("applications/register", { name: "Wiki", redirect_uris: "https://wiki.example.org/*", who: "group:staff" });
    await expect(page.locator('[name="redirect_uris"]')).toHaveAttribute("aria-invalid", "true");
    await checkpoint("admin-applications-refused");
    await admin.submit("applications/register", { redirect_uris: CALLBACK });
    await expect(admin.secret).toBeVisible();
    await checkpoint("admin-application-credentials");

    const clientId = await page.locator("#client-id").innerText();
    const request = new URLSearchParams({ client_id: clientId, response_type: "code", redirect_uri: `${CALLBACK}/` });
    await visitor.at(`/oidc/authorize?${request}`).open();
    await checkpoint("oidc-bad-request");
    await admin.go(`/application?id=${clientId}`);
    await expect(admin.rows).toContainText(`${CALLBACK}/`);
    await admin.filter({ account: "ada" });
    await expect(page.getByText('["staff"]')).toBeVisible();
    await checkpoint("admin-application");
    await admin.go("/applications");
    await checkpoint("admin-applications");
    await account.open();
    await expect(page.getByRole("link", { name: "Wiki" })).toHaveAttribute("href", /^https:\/\/wiki\.example\.org\/?$/);
    await checkpoint("account-applications");
  },

  async "sample application"(visitor, checkpoint) {
    const sample = visitor.at("/sample-application");
    const { page } = visitor;
    await sample.open();
    await checkpoint("sample-application");
    await visitor.signInByEmail();
    await sample.open();
    await sample.navigate(() => page.locator('main a[href^="/oidc/authorize"]').click());
    await expect(page.getByText("urn:postern:level:1")).toBeVisible();
    await checkpoint("sample-application-signed-in");
    await sample.navigate(() => page.locator('main a[href$="level%3A2"]').click());
    await checkpoint("oidc-needs-factor");
    await visitor.at("/oidc/logout").open();
    await checkpoint("oidc-logout");
  },
};
