import type { AdminConsole, ConsoleScenario } from "../console.ts";
import type { Fields } from "../../pages/admin.ts";

async function openWiki(adminConsole: AdminConsole) {
  await adminConsole.go("/applications/application?id=Wiki");
}

/** Submits the form that leads to the review of a change. */
async function review(adminConsole: AdminConsole, fields: Fields = {}) {
  await adminConsole.submitForm(adminConsole.page.locator('form[action="/admin/applications/review"]'), fields);
}

async function followLink(adminConsole: AdminConsole, part: string) {
  await adminConsole.click(adminConsole.main.locator(`a[href*="${part}"]`).last());
}

export const accessScenarios: Record<string, ConsoleScenario> = {
  async "access level"(adminConsole, checkpoint) {
    await adminConsole.fill();
    await openWiki(adminConsole);
    await review(adminConsole);
    await checkpoint("console-access-unchanged");

    await openWiki(adminConsole);
    await review(adminConsole, { level: ["3"] });
    await checkpoint("console-application-impact");
    await adminConsole.submit("applications/access", { date: "2001-01-01" });
    await checkpoint("console-access-past-date");
    await adminConsole.submit("applications/access", { date: "2099-03-22" });
    await checkpoint("console-access-announced");
    await followLink(adminConsole, "cancel-level");
    await checkpoint("console-access-cancel");

    await openWiki(adminConsole);
    await adminConsole.page.locator(".add-person summary").click();
    await review(adminConsole, { group: ["contractors"], search: "example.org" });
    await checkpoint("console-access-search");
    await review(adminConsole, { domain: ["example.org"], fresh: "3600" });
    await checkpoint("console-access-who");
  },

  async "access by path"(adminConsole, checkpoint) {
    await adminConsole.fill();
    await openWiki(adminConsole);
    await adminConsole.follow("/applications/rule");
    await checkpoint("console-access-new-rule");
    await review(adminConsole, { path: "/public/*", admits: ["anyone"] });
    await checkpoint("console-access-invalid-rule");
    await review(adminConsole, { path: "/public" });
    await checkpoint("console-access-public-rule");
    await adminConsole.submit("applications/access");

    await adminConsole.follow("/applications/rule");
    await review(adminConsole, { path: "/admin", group: ["finance"], level: ["3"], fresh: "600" });
    await checkpoint("console-access-stricter-rule");
    await adminConsole.submit("applications/access");
    await openWiki(adminConsole);
    await checkpoint("console-access");

    await followLink(adminConsole, "rule=1");
    await checkpoint("console-access-edit-rule");
    await followLink(adminConsole, "remove-rule");
    await checkpoint("console-access-remove-rule");
    adminConsole.company.portal.apps("update", "Wiki", "--level", "3");
    await adminConsole.submit("applications/access");
    await checkpoint("console-access-changed-meanwhile");
  },
};
