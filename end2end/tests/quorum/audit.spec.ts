// The audit log says who approved a code, and why.
import { expect, test } from "../../fixtures/test.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const REASON = "The domain expires <b>tonight</b>";

test(
  "purpose, reason and shares of the commands reach the console, but not the process log",
  { tag: "@slow" },
  async ({ visitor, portal }) => {
    type Dealt = { prefix: string; shares: [string, string, string] };
    const { prefix, shares } = portal.quorum<Dealt>(KEY, "deal", "--shares=3", "--threshold=2", "--purpose=Registrar");
    const session = portal.quorum<{ id: string; private: string }>(shares[2], "ask", "--reason", REASON);
    portal.quorum(shares[0], "join", session.id);
    portal.quorum(session.private, "code", session.id);

    await visitor.admin.open();
    await visitor.admin.press("Open as demo administrator");
    await visitor.admin.go("/audit?search=tonight");

    const fingerprint = shares[0].split("$")[2]?.slice(28, 52);
    await expect(visitor.page.locator(".event > p")).toHaveText([
      `Someone received a code of the quorum Registrar (${prefix}). With shares 1, 3 (fingerprint ${fingerprint}). Reason given: ${REASON}`,
      `Someone sent a share to approve a request to the quorum Registrar (${prefix}). With share 1 (fingerprint ${fingerprint}). Reason given: ${REASON}`,
      `Someone asked the quorum Registrar (${prefix}) for approval. With share 3 (fingerprint ${fingerprint}). Reason given: ${REASON}`,
    ]);
    await expect.poll(() => portal.log).toContain("quorum.code_shown");
    expect(portal.log).not.toMatch(/Registrar|tonight/u);
  },
);
