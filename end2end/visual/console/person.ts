// A person's page, its tabs, and the pages that change a person.
import { expect } from "@playwright/test";
import { ADMINISTRATOR, BRUNO, CARMEN, ZOE } from "../company.ts";
import { type AdminConsole, type ConsoleScenario, REJECTED_ADDRESS } from "../console.ts";

export const open = (admin: AdminConsole, address: string, query = "") =>
  admin.go(`/people/person?id=${address}${query}`);

/** Opens the page that asks before an action. The link may be in a closed menu. */
export async function ask(admin: AdminConsole, action: string) {
  const href = await admin.main.locator(`a[href*="action=${action}"]`).first().getAttribute("href");
  await admin.go((href ?? "").replace("/admin", ""));
}

export const personScenarios: Record<string, ConsoleScenario> = {
  async person(admin, checkpoint) {
    await admin.fill();
    await open(admin, BRUNO.address);
    await checkpoint("console-person");
    await open(admin, BRUNO.address, "&tab=applications&url=payroll.postern.localhost/reports");
    await checkpoint("console-person-applications");
    await open(admin, BRUNO.address, "&tab=devices");
    await checkpoint("console-person-devices");
    await open(admin, BRUNO.address, "&tab=activity");
    await checkpoint("console-person-activity");
    await open(admin, ZOE.address);
    await checkpoint("console-person-no-factor");
    await open(admin, "amir@example.org");
    await checkpoint("console-person-invited");
    await expect(async () => {
      await open(admin, REJECTED_ADDRESS);
      await expect(admin.main.locator(".banner")).toContainText("550", { timeout: 100 });
    }).toPass();
    await checkpoint("console-person-rejected");

    await open(admin, BRUNO.address);
    await ask(admin, "remove-factor");
    await checkpoint("console-person-remove-only-factor");
    await open(admin, BRUNO.address);
    await admin.follow("/people/person/recovery-link");
    await checkpoint("console-person-recovery");
    await admin.main.locator('[name="lost"]').first().check();
    await admin.submit("person/recover");
    await checkpoint("console-person-recovery-link");

    await open(admin, CARMEN.address);
    await ask(admin, "disable");
    await checkpoint("console-person-disable");
    await admin.submit("person/change");
    await checkpoint("console-person-disabled");
  },

  async "person forms"(admin, checkpoint) {
    admin.inviteMany();
    await open(admin, ADMINISTRATOR.address);
    await admin.follow("/people/person/groups");
    await checkpoint("console-person-groups");
    await admin.go(`/people/person/edit?id=amir@example.org`);
    await admin.submit("person/details", { address: "amir" });
    await checkpoint("console-person-edit-refused");
    await admin.go(`/people/person/role?id=amir@example.org`);
    await checkpoint("console-person-role");
    admin.company.portal.accounts("set-end-date", "amir@example.org", "2099-03-31");
    await admin.go(`/people/person/end-date?id=amir@example.org`);
    await admin.submit("person/end-date", { end_date: "2001-01-01" });
    await checkpoint("console-person-end-date-refused");
    await admin.go(`/people/person/approve-key?id=amir@example.org`);
    await admin.submit("person/approve-key", { approval_code: "1A2B-3C4D" });
    await checkpoint("console-person-key-refused");
  },
};
