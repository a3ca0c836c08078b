// The list of people, actions on several of them, and invitations.
import type { ConsoleScenario } from "../console.ts";

const FILE = `Email,Name,Groups,Office,Status
jonas@example.org,Jonas Weber,staff;design,Leeds,active
keiko@example.org,Keiko Tanaka,staff;design,Leeds,active
amir@example.org,Amir Haddad,staff,York,active
ada@example.org,Ada Okafor,,York,active
liam@example.org,Liam Byrne,,York,suspended`;

export const peopleScenarios: Record<string, ConsoleScenario> = {
  async people(admin, checkpoint) {
    await admin.fill();
    admin.company.portal.accounts("disable", "hugo@example.org");
    await admin.go("/people");
    await checkpoint("list");
    const checkboxes = admin.main.locator('[name="person"]');
    for (const index of [0, 3, 5]) await checkboxes.nth(index).check();
    await checkpoint("selected");
    await admin.click(admin.main.locator('button[value="status=active"]'));
    await checkpoint("selected earlier");
    await admin.go("/people?status=invited&group=staff&sort=-address&select=all");
    await checkpoint("filtered");
    await admin.go("/people?search=nobody");
    await checkpoint("no match");

    await admin.go("/people/change?action=add-group&all=yes");
    await admin.submit("people/change");
    await checkpoint("group missing");
    await admin.untilStepUp(() => admin.submit("people/change", { to: "sales" }));
    await checkpoint("passkey for a role");
    await admin.verifyPasskey();
    await checkpoint("results");
    await admin.go("/people/change?action=disable&all=yes&search=ar");
    await checkpoint("confirm disabling");
    await admin.go("/people/change?action=remind&all=yes");
    await checkpoint("confirm reminder");
    await admin.go("/people/change?action=remind&all=yes&level=3");
    await checkpoint("nothing to do");
    await admin.go("/people/change");
    await checkpoint("nobody selected");
  },

  async "people invitations"(admin, checkpoint) {
    admin.inviteMany();
    await admin.go("/people/invite");
    await checkpoint("invite");
    await admin.submit("invitations/invite", { address: "mia", name: "Mia Novak", groups: ["sales"] });
    await checkpoint("invite refused");
    await admin.submit("invitations/invite", { address: "mia@example.net" });
    await checkpoint("user name proposed");
    await admin.submit("invitations/invite", { address: "mia@example.org" });
    await checkpoint("invited");
    await admin.go("/people/release");
    await checkpoint("release");

    await admin.go("/people/import");
    await checkpoint("import");
    await admin.submit("invitations/preview", {
      file: { file: "email,groups\nnobody,\nmia@example.org,Former Admins" },
    });
    await checkpoint("import refused");
    await admin.submit("invitations/preview", { file: { file: FILE } });
    await checkpoint("preview");
    await admin.submit("invitations/import");
    await checkpoint("imported");
  },
};
