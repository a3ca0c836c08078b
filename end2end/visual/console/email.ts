import type { ConsoleScenario } from "../console.ts";

export const emailScenarios: Record<string, ConsoleScenario> = {
  "email settings": async (admin, checkpoint) => {
    await admin.go("/settings");
    await checkpoint("console-settings");
    await admin.submit("settings/test-email");
    await checkpoint("console-settings-test-accepted");
    admin.company.mail.reject("nobody@example.org");
    await admin.submit("settings/test-email", { address: "nobody@example.org" });
    await checkpoint("console-settings-test-rejected");
    await admin.company.mail.stop();
    await admin.submit("settings/test-email", { address: "somebody@example.org" });
    await checkpoint("console-settings-mail-down");
  },

  "email rejected invitation": async (admin, checkpoint) => {
    await admin.inviteRejected();
    await admin.go("/people?status=rejected");
    await checkpoint("console-people-rejected");
    await admin.follow("/people/person");
    await checkpoint("console-person-rejected");
    await admin.submit("people/test-email");
    await checkpoint("console-person-test-rejected");
  },
};
