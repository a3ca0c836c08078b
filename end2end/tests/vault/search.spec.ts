// Finding a code among many: search, pins and the sort order.
import { clipboard } from "../../fixtures/clipboard.ts";
import { TotpApp, hotpCode } from "../../fixtures/authenticator.ts";
import { expect, test } from "../../fixtures/test.ts";
import { sampleEntries, storeVault } from "../../fixtures/vault-entries.ts";

const ENTRIES = sampleEntries(80);

test.beforeEach(async ({ visitor: { vault }, request }) => {
  await vault.open();
  await vault.openWith(await storeVault(request, ENTRIES));
  await vault.expectOpen();
});

test("one code of 80 is copied by typing its letters and Enter", async ({ visitor: { vault, page } }) => {
  for (const [letters, issuer, account] of [
    ["github work", "GitHub", "ada@work.example"],
    ["soc ho", "Société Générale", "ada@home.example"],
  ] as const) {
    await page.keyboard.type(`${letters}\n`);

    const entry = ENTRIES.find((otp) => otp.issuer === issuer && otp.account === account);
    await vault.expectCopied(issuer);
    expect(new TotpApp(entry?.secret ?? "").recent()).toContain(await clipboard(page));
  }
});

test(
  "search stays in view, and leaves the keys of buttons and dialogs alone",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    const search = page.getByRole("searchbox");
    await page.setViewportSize({ width: 390, height: 660 });

    await vault.rows
      .nth(40)
      .getByRole("button", { name: /^More actions/ })
      .press("Space");
    await page.keyboard.press("Enter");
    await vault.dialog.getByRole("button", { name: "Cancel" }).press("x");
    await vault.closeDialog();
    await expect(vault.rows.first()).not.toBeInViewport();
    await expect(search).toBeInViewport({ ratio: 1 });
    await expect(search).toHaveValue("");

    await page.keyboard.type("git");
    await expect(vault.rows.first()).toContainText("GitHub");
    await expect(vault.rows.first()).toBeInViewport({ ratio: 1 });
  },
);

test(
  "new HOTP entry ends the search, and Enter copies its next code",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    const key = "JBSWY3DPEHPK3PXP";
    await page.keyboard.type("git");
    await vault.add({ key, issuer: "Token", type: "hotp", counter: 7 });
    await expect(vault.row("Token")).toBeInViewport();

    await page.keyboard.type("tok\n");

    await vault.expectCopied("Token");
    expect(await clipboard(page)).toBe(hotpCode(key, 7));
  },
);

test(
  "pinned entry comes first, and the pin and the sort order outlast a reload",
  { tag: "@slow" },
  async ({ visitor: { vault } }) => {
    await vault.orderBy("newest");
    await vault.clickButton("More actions for Gandi", vault.row("Gandi").filter({ hasText: "school" }));
    await vault.clickButton("Pin");
    await expect(vault.rows.first().getByRole("button", { name: "More actions for Gandi" })).toBeFocused();
    await vault.reload();

    await expect(vault.rows.first()).toContainText(/Gandi.*school/);
    await expect(vault.rows.nth(1)).toContainText(/Zulip.*work/);
  },
);

test(
  "new search removes the message of a success, but not the offer to undo",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    await vault.add({ key: "JBSWY3DPEHPK3PXP", issuer: "Shop" });
    await vault.expectStatus("Added");

    await page.keyboard.type("qqq\n");
    expect(await vault.message.count()).toBe(0);

    await page.getByRole("searchbox").fill("github work");
    await vault.clickButton(/^More actions/, vault.rows.first());
    await vault.clickButton("Move to trash");
    await vault.expectStatus("to the trash.");
    await page.getByRole("searchbox").fill("qqq");
    await expect(page.getByRole("button", { name: "Undo" })).toBeVisible();
  },
);
