// A secret is split among five custodians. Three of them create its code, and nobody else sees it.
import { execFileSync } from "node:child_process";
import { App, scan } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import { QuorumSessionPage } from "../pages/quorum.ts";
import type { Visitor } from "../pages/visitor.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const URI = `otpauth://totp/Cloud:root?secret=${KEY}&issuer=Cloud&algorithm=SHA256&digits=8&period=60`;
const AGE = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
const NAMES = ["Ada", "Byron", "Charles", "Dora", "Emma"];

function at({ page, watch }: Visitor, link: string): QuorumSessionPage {
  return new QuorumSessionPage(page, watch, new URL(link).pathname);
}

/** Checks the code that is shown. Accepts two codes, because a new time step may begin in between. */
async function showsTheCode(together: QuorumSessionPage) {
  const app = App.of(URI);
  const shown = await together.shownCode();
  expect(app.recent()).toContain(shown);
}

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with scripts" : "without scripts", () => {
    test.use({ javaScriptEnabled });

    test("three of five custodians, each in a browser of their own, make the code for the one who asked", async ({ visitor, newVisitor }) => {
      const { overview, quorum, askTogether, watch } = visitor;
      await overview.open();
      await overview.followLink("Quorum");
      await quorum.type({ key: URI, custodians: 5, needed: 3, names: NAMES });
      const who = quorum.page.getByText("Your browser creates the shares. The portal does not see the key.");
      await expect(who).toBeVisible({ visible: javaScriptEnabled });
      await quorum.check();
      await expect(quorum.code).toBeVisible();
      await expect(quorum.names).toHaveValue(NAMES.join("\n"));
      expect(App.of(URI).recent()).toContain((await quorum.code.innerText()).replace(/\s/gu, ""));
      const shares = await quorum.deal();
      expect(shares).toHaveLength(5);
      await expect(quorum.cards.getByRole("heading")).toHaveText(NAMES);
      expect(scan(await quorum.cards.nth(3).locator(".qr").screenshot())).toBe(shares[3]);

      await askTogether.open();
      await askTogether.ask(shares[4] ?? "", "The domain expires tonight");
      const dealer = at(visitor, visitor.page.url());
      await dealer.hasHeading("Your request for a code");
      const link = await dealer.link.innerText();
      expect(link).toBe(visitor.page.url());
      await expect(dealer.code).toHaveCount(0);

      const custodians: QuorumSessionPage[] = [];
      for (let n = 0; n < 4; n++) custodians.push(at(await newVisitor({ javaScriptEnabled }), link));
      const [first, second, late, stranger] = custodians as [QuorumSessionPage, QuorumSessionPage, QuorumSessionPage, QuorumSessionPage];
      for (const custodian of custodians) {
        await custodian.open();
        await custodian.hasHeading("Someone is requesting a code");
        await expect(custodian.page.getByText("The domain expires tonight")).toBeVisible();
        await expect(custodian.page.getByText("Not verified")).toBeVisible();
      }
      await first.agree(shares[0] ?? "");
      await first.says("Your share was accepted.");
      // With scripts, the pages of the others are updated automatically.
      for (const other of [dealer, late]) {
        if (!javaScriptEnabled) await other.followLink("Refresh");
        await expect(other.agreed).toHaveText("2 of 3");
      }
      await expect(dealer.code).toHaveCount(0);
      await second.unfold("Send your share encrypted");
      const tek = await second.tek.innerText();
      const file = execFileSync("age", ["-a", "-r", tek.trim()], { input: shares[2] ?? "", encoding: "utf8" });
      await second.agree(file);
      if (!javaScriptEnabled) {
        // With scripts, the page with this message is soon replaced, because this was the last share needed.
        await second.says("Your encrypted share was received.");
        await dealer.followLink("Refresh");
      }
      await dealer.hasHeading("Your request was approved");
      await showsTheCode(dealer);
      for (const custodian of [first, second, late, stranger]) {
        if (!javaScriptEnabled) await custodian.followLink("Refresh");
        await expect(custodian.page.getByText("Only the person who asked can see the code.")).toBeVisible();
        await expect(custodian.code).toHaveCount(0);
      }
      await dealer.press("End request");
      await dealer.hasHeading("You ended this request");
      await dealer.open();
      await dealer.isClosedTo("This request has ended");
      for (const one of [first, stranger]) {
        if (!javaScriptEnabled) await one.followLink("Refresh");
        await one.isClosedTo("This request has ended");
      }
      expect(watch.answers.filter(({ body, url }) => body.includes(KEY) && !url.endsWith("/quorum"))).toEqual([]);
      // With scripts the portal gets neither the key nor the shares.
      const showing = watch.answers.filter(({ body }) => body.includes(shares[1] ?? ""));
      const expected = javaScriptEnabled ? [] : ["POST /quorum"];
      expect(showing.map(({ method, url }) => `${method} ${new URL(url).pathname}`)).toEqual(expected);
      expect(watch.answers.filter(({ method, url }) => method === "POST" && url.endsWith("/quorum")).length).toBe(javaScriptEnabled ? 0 : 2);
    });
  });
}

test("the code is followed by the next one, and what a custodian types is not lost when others agree", { tag: "@redis" }, async ({ visitor, newVisitor, portal }) => {
  await visitor.page.clock.install();
  const { quorum, askTogether } = visitor;
  await quorum.open();
  await quorum.type({ key: `otpauth://totp/A?secret=${KEY}&period=15`, custodians: 3, needed: 2 });
  const shares = await quorum.deal();
  await askTogether.open();
  await askTogether.ask(shares[0] ?? "");
  const dealer = at(visitor, visitor.page.url());
  const [byron, charles] = [at(await newVisitor(), visitor.page.url()), at(await newVisitor(), visitor.page.url())];
  await byron.open();
  await charles.open();
  await byron.agree("half a share");
  await byron.says("That’s not a share.");
  await charles.agree(shares[2] ?? "");
  await expect(byron.agreed).toHaveText("2 of 2");
  await expect(byron.share).toHaveValue("half a share");
  const app = new App(KEY, { algorithm: "SHA1", digits: 6, period: 15 });
  await expect(async () => expect(await dealer.shownCode()).toBe(app.now())).toPass();
  portal.clock.advance(15);
  await dealer.arrives(() => visitor.page.clock.fastForward(15_000));
  await expect(async () => expect(await dealer.shownCode()).toBe(app.next())).toPass();
});

test("a key that cannot be split is refused on the page, and the portal splits it only to encrypt the shares", async ({ visitor }) => {
  const { quorum, page, watch } = visitor;
  await quorum.open();
  await quorum.type({ key: "not a key", custodians: 2, needed: 3 });
  for (const [name, field, title, better] of [
    ["Check the key", quorum.key, "This key can’t be shared.", KEY],
    ["Create shares", page.getByLabel("Custodians", { exact: true }), "Check the numbers.", "300"],
    ["Create shares", page.getByLabel("Custodians", { exact: true }), "Check the numbers.", "33"],
    ["Create shares", page.getByLabel("Custodians", { exact: true }), "This portal allows up to 32 custodians.", "3"],
  ] as const) {
    await page.getByRole("button", { name }).click();
    await quorum.says(title);
    await expect(field).toBeFocused();
    await field.fill(better);
  }
  await quorum.names.fill("A\nB\nC\nD");
  await page.getByRole("button", { name: "Create shares" }).click();
  await quorum.says("Check the names.");
  await quorum.names.fill("");
  expect(watch.posts()).toBe(0);

  await quorum.unfold("Encrypt each share");
  await page.getByLabel("Public keys").fill([AGE, AGE, AGE].join("\n"));
  await expect(page.getByText("The portal creates the shares. It sees the key while it does")).toBeVisible();
  const shares = await quorum.deal();
  expect(shares[2]).toContain("BEGIN AGE ENCRYPTED FILE");
  expect(watch.posts()).toBe(1);
});

test("a double click creates the shares only once", async ({ visitor: { quorum, page } }) => {
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2 });
  const replaced = await page.evaluateHandle(() => {
    const shown = new Set<string>();
    new MutationObserver(() => shown.add(document.querySelector("#share-1")?.textContent ?? "")).observe(document, { childList: true, subtree: true });
    return shown;
  });
  await page.getByRole("button", { name: "Create shares" }).dblclick();
  // The last part of the page.
  await expect(quorum.cards.last().getByRole("button", { name: "Copy share" })).toBeVisible();
  expect(await replaced.evaluate((shown) => [...shown].filter(Boolean).length)).toBe(1);
});

test("custodians answer a drill in their browsers, and no share is sent", async ({ visitor }) => {
  const { quorum, page } = visitor;
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2, names: ["Ada", "Byron"] });
  const shares = await quorum.deal();
  const opening = page.context().waitForEvent("page");
  await page.getByRole("button", { name: "Set up drills" }).click();
  const drill = await opening;
  await expect(drill.getByRole("heading", { level: 1 })).toHaveText("Do you still have your share?");
  await expect(drill.getByText("0 of 3 custodians")).toBeVisible();
  const sent: string[] = [];
  drill.on("request", (request) => sent.push(request.postData() ?? ""));
  const answer = async (share: string) => {
    await drill.getByLabel("Your share").fill(share);
    await drill.getByRole("button", { name: "Answer with this share" }).click();
  };
  await answer("not a share");
  await expect(drill.getByText("This share contains a mistake.")).toBeVisible();
  await answer(`Share 2:\n${shares[1]}`);
  await expect(drill.getByText("Your answer was recorded.")).toBeVisible();
  await expect(drill.getByText("1 of 3 custodians")).toBeVisible();
  const posted = sent.filter((body) => body !== "");
  expect(posted).toHaveLength(1);
  expect(posted[0]).toContain("signature=");
  expect(posted[0]).not.toContain((shares[1] ?? "").slice(90, 130));
});

test("a share is copied, saved, printed on a page of its own, and read from a picture", async ({ visitor }) => {
  const { quorum, askTogether, page } = visitor;
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2, names: ["Ada"] });
  const shares = await quorum.deal();
  const card = quorum.cards.first();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await card.getByRole("button", { name: "Copy share" }).click();
  await expect(card.getByRole("status")).toHaveText("Copied.");
  const coming = page.waitForEvent("download");
  await card.getByRole("button", { name: "Download file" }).click();
  const download = await coming;
  expect(download.suggestedFilename()).toMatch(/^share-1-[A-Z2-7]{8}\.txt$/);
  await page.emulateMedia({ media: "print" });
  await expect(card).toHaveCSS("break-after", "page");
  await expect(page.getByRole("heading", { level: 1 })).toBeHidden();
  await expect(card.locator(".qr")).toBeVisible();
  await page.emulateMedia({ media: null });
  const buffer = await card.locator(".qr").screenshot();
  const asks = page.waitForEvent("dialog");
  page.once("dialog", (dialog) => dialog.accept());
  await askTogether.open();
  expect((await asks).type()).toBe("beforeunload");
  await askTogether.share.focus();
  await page.keyboard.press("ControlOrMeta+v");
  await expect(askTogether.share).toHaveValue(shares[0] ?? "");

  await askTogether.share.fill("");
  const picture = page.getByLabel("Read from an image");
  await picture.setInputFiles({ name: "share.png", mimeType: "image/png", buffer });
  await expect(askTogether.share).toHaveValue(shares[0] ?? "");
  await picture.setInputFiles({ name: "page.png", mimeType: "image/png", buffer: await page.screenshot() });
  await expect(page.getByText("No QR code found in this image.")).toBeVisible();
  await expect(askTogether.share).toHaveValue(shares[0] ?? "");
});
