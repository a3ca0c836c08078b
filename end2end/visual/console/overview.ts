import { ADMINISTRATOR } from "../company.ts";
import type { ConsoleScenario } from "../console.ts";

const DAY_SECONDS = 24 * 60 * 60;

export const overviewScenarios: Record<string, ConsoleScenario> = {
  guides: async (admin, checkpoint) => {
    await admin.go("/guides");
    await checkpoint("console-guides");
    await admin.go("/guides?name=operate/back-up");
    await checkpoint("console-guide");
  },

  async overview(adminConsole, checkpoint) {
    const { portal } = adminConsole.company;
    await adminConsole.open();
    await checkpoint("console-overview-new");

    await adminConsole.fill();
    for (const days of [1, 3]) {
      portal.clock.advance(days * DAY_SECONDS);
      await adminConsole.signInAgain();
    }
    await adminConsole.open();
    await checkpoint("console-overview");
    await adminConsole.follow("?sign-ins=table");
    await checkpoint("console-overview-table");
    await adminConsole.submit("hide-checklist");
    await checkpoint("console-overview-checklist-hidden");
  },

  async "overview after a year"(adminConsole, checkpoint) {
    const { portal } = adminConsole.company;
    adminConsole.inviteMany();
    portal.apps("add", "Forge", "--who", "everyone", "--redirect-uri", "https://forge.example.org/callback");
    portal.apps("new-secret", "Forge");
    portal.apps("rotate-keys", "--drop-old");
    portal.clock.advance(366 * DAY_SECONDS);
    await adminConsole.signInAgain();

    await adminConsole.open();
    await checkpoint("console-overview-after-a-year");
    await adminConsole.untilStepUp(() => adminConsole.submit("applications/rotate-keys"));
    await checkpoint("console-rotate-keys");
    await adminConsole.verifyPasskey();
    await checkpoint("console-keys-rotated");
    await adminConsole.follow("/people?status=invitation-expired");
    await checkpoint("console-people-expired");
  },

  async "overview without access"(adminConsole, checkpoint) {
    const { portal } = adminConsole.company;
    await adminConsole.go("/people/person?id=nobody");
    await checkpoint("console-not-found");

    portal.accounts("role", "grant", ADMINISTRATOR.address, "help-desk");
    await adminConsole.open();
    await checkpoint("console-overview-help-desk");
    await adminConsole.go("/audit");
    await checkpoint("console-forbidden");

    portal.accounts("role", "grant", ADMINISTRATOR.address, "administrator");
    await adminConsole.open();
    await checkpoint("console-key-needed");

    portal.accounts("role", "revoke", ADMINISTRATOR.address);
    await adminConsole.open();
    await checkpoint("console-no-role");
  },
};
