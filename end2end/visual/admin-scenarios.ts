// Scenarios for the admin console.
import { expect } from "@playwright/test";
import type { Postern } from "../fixtures/postern.ts";
import { SecurityKey } from "../fixtures/security-key.ts";
import { ADA, type Visitor } from "../pages/visitor.ts";
import type { Checkpoint, Scenario } from "./scenarios.ts";

export const KEY_FILE = "serial,seed,type,counter\nTK0002,3132333435363738393031323334353637383930,hotp,3";

/** Creates Ada's account with the role and an approved security key. Ends on the console's overview. */
export async function signInAsAdministrator(visitor: Visitor, portal: Postern, checkpoint?: Checkpoint) {
  const { admin, page } = visitor;
  await visitor.signInByEmail();
  await SecurityKey.plugIn(page);
  await visitor.addKey();
  portal.accounts("set-name", ADA, "Ada Lovelace");
  portal.accounts("role", "grant", ADA, "administrator");
  await admin.open();
  await checkpoint?.("admin-key-needed");
  portal.accounts("approve-key", ADA, await page.locator("main dd code").innerText());
  await admin.open();
}

export const adminScenarios: Record<string, Scenario> = {
  async "admin console"(visitor, checkpoint, portal) {
    const { admin, page } = visitor;
    await admin.open();
    await checkpoint("admin-demo");
    await signInAsAdministrator(visitor, portal, checkpoint);
    await checkpoint("admin-overview");

    await admin.go("/invitations");
    await admin.submit("invitations/import", { file: { file: "address,username\nnobody,\nbob@example.org,Not Valid" } });
    await checkpoint("admin-invitations-bad-file");
    await admin.submit("invitations/invite", { address: "grace@example.org", name: "Grace Hopper", groups: "staff, navy" });
    await checkpoint("admin-invitations");

    await admin.go("/hardware-tokens");
    await admin.submit("hardware-tokens/import", { file: { file: KEY_FILE } });
    await admin.submit("hardware-tokens/assign", { serial: "TK0002", account: "nobody" });
    await checkpoint("admin-hardware-tokens-no-account");
    await admin.submit("hardware-tokens/assign", { account: "ada" });
    await checkpoint("admin-hardware-tokens");
    await visitor.at("/account/hardware-token").open();
    await checkpoint("hardware-token-confirm");

    await admin.go("/accounts");
    await checkpoint("admin-accounts");
    await admin.followLink("Ada Lovelace", admin.rows);
    await admin.change("add-group", { value: "staff" });
    await checkpoint("admin-account");
    await admin.change("revoke-role");
    await checkpoint("admin-account-last-administrator");

    await admin.go("/audit");
    await admin.submit("audit/verify");
    await checkpoint("admin-audit");
    await admin.go("/api-tokens");
    await page.getByRole("checkbox", { name: /accounts:read/ }).check();
    await admin.submit("api-tokens/create", { name: "Personnel system" });
    await expect(admin.secret).toBeVisible();
    await checkpoint("admin-api-token-created");
    await admin.go("/api-tokens");
    await checkpoint("admin-api-tokens");
  },
};
