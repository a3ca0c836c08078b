// The audit log: its events, filters and export.
import type { ConsoleScenario } from "../console.ts";

export const auditScenarios: Record<string, ConsoleScenario> = {
  async "audit log"(admin, checkpoint) {
    await admin.fill();
    const { portal } = admin.company;
    portal.clock.advance(24 * 60 * 60);
    await admin.signInAgain();
    portal.accounts("recovery-link", "bruno@example.org");
    portal.accounts("disable", "zoe@example.org");
    await admin.go("/audit");
    await admin.main.locator(".event summary").nth(2).click();
    await checkpoint("console-audit");
    await admin.filter({ period: "7-days", search: "wiki", action: "opened" });
    await checkpoint("console-audit-filtered");
    await admin.main.locator('[popovertarget="export"]').click();
    await checkpoint("console-audit-export");
    await admin.go("/audit?since=2020-01-01&until=2020-01-31");
    await checkpoint("console-audit-no-match");
    await admin.go("/audit?until=20266-01-31");
    await checkpoint("console-audit-invalid");
    await admin.submit("audit/verify");
    await checkpoint("console-audit-verified");
  },
};
