// A secret is split among five custodians. Three of them create its code, and nobody else sees it.
import { Encrypter, armor } from "age-encryption";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { scan } from "../../fixtures/qr-code.ts";
import { expect, test } from "../../fixtures/test.ts";
import { QuorumSessionPage } from "../../pages/quorum.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const URI = `otpauth://totp/Cloud:root?secret=${KEY}&issuer=Cloud&algorithm=SHA256&digits=8&period=60`;
const AGE = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
const OTHER_AGE = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h";
const THIRD_AGE = "age17x4r6cz20jrrgn0trlhjfcstv25gmunknezwltdvshazxls9we5q0zh6jq";
const NAMES = ["Ada", "Byron", "Charles", "Dora", "Emma"];

function at({ page, monitor }: Visitor, link: string): QuorumSessionPage {
  return new QuorumSessionPage(page, monitor, new URL(link).pathname);
}

/** Checks the code that is shown. Accepts two codes, because a new time step may begin in between. */
async function expectCode(sessionPage: QuorumSessionPage) {
  const app = TotpApp.fromUri(URI);
  const shown = await sessionPage.shownCode();
  expect(app.recent()).toContain(shown);
}

for (const javaScriptEnabled of [true, false]) {
  test.describe(
    javaScriptEnabled ? "with scripts" : "without scripts",
    { tag: javaScriptEnabled ? [] : "@slow" },
    () => {
      test.use({ javaScriptEnabled });

      test("when three of five custodians approve, only the requester sees the code", async ({
        visitor,
        newVisitor,
      }) => {
        const { overview, quorum, quorumRequest, monitor } = visitor;
        await overview.open();
        await overview.followLink("Quorum");
        await quorum.followLink("Split a secret");
        await quorum.type({ key: URI, custodians: 5, needed: 3, names: NAMES });
        await quorum.page.getByLabel("What the account is for").fill("Registrar");
        const notice = quorum.page.getByText("Your browser creates the shares. The portal does not see the secret.");
        await expect(notice).toBeVisible({ visible: javaScriptEnabled });
        await quorum.check();
        await expect(quorum.code).toBeVisible();
        await expect(quorum.names).toHaveValue(NAMES.join("\n"));
        expect(TotpApp.fromUri(URI).recent()).toContain((await quorum.code.innerText()).replace(/\s/gu, ""));
        const shares = await quorum.deal();
        expect(shares).toHaveLength(5);
        await expect(quorum.cards.getByRole("heading")).toHaveText(NAMES);
        await expect(quorum.cards.filter({ hasText: "of 5 for Registrar" })).toHaveCount(5);
        await expect(quorum.cards.first()).toContainText(`fingerprint: ${shares[0]?.split("$")[2]?.slice(28, 52)}`);
        // Somebody who scans their share from the screen must not see another.
        for (const position of [0, 3]) await quorum.cards.nth(position).getByText("Show").click();
        expect(await scan(await quorum.page.locator(".qr:visible").screenshot())).toBe(shares[3]);

        await quorumRequest.open();
        await quorumRequest.ask(shares[4] ?? "", "The domain expires tonight");
        const dealer = at(visitor, visitor.page.url());
        await dealer.expectHeading("Waiting for 2 more approvals");
        await visitor.page.goto("/quorum");
        await visitor.page.getByRole("link", { name: "Your request for a code for Registrar" }).click();
        const link = await dealer.link.innerText();
        expect(link).toBe(visitor.page.url());
        await expect(dealer.code).toHaveCount(0);

        const custodians: QuorumSessionPage[] = [];
        for (let n = 0; n < 4; n++) custodians.push(at(await newVisitor({ javaScriptEnabled }), link));
        const [first, second, late, stranger] = custodians as [
          QuorumSessionPage,
          QuorumSessionPage,
          QuorumSessionPage,
          QuorumSessionPage,
        ];
        for (const custodian of custodians) {
          await custodian.open();
          await custodian.expectHeading("Approve this request?");
          await expect(custodian.page.getByText("The domain expires tonight")).toBeVisible();
          await expect(custodian.page.getByText("Someone wants sign-in codes for Registrar.")).toBeVisible();
          await expect(custodian.page.getByRole("link", { name: "Refresh" })).toBeVisible({
            visible: !javaScriptEnabled,
          });
        }
        // From the link, approving takes one paste and one click.
        await first.approve(shares[0] ?? "");
        await first.expectMessage("You approved this request.");
        // With scripts, the pages of the others are updated automatically.
        for (const other of [dealer, late]) {
          if (!javaScriptEnabled) await other.followLink("Refresh");
          await expect(other.agreed).toHaveText("2 of 3 approvals");
          await expect(other.people).toHaveText([/Made this request/u, /Approved just now/u]);
        }
        await expect(dealer.code).toHaveCount(0);
        await second.expand("Send your share encrypted");
        const encrypter = new Encrypter();
        encrypter.addRecipient((await second.tek.innerText()).trim());
        await second.approveEncrypted(armor.encode(await encrypter.encrypt(shares[2] ?? "")));
        if (!javaScriptEnabled) {
          // With scripts, the page with this message is soon replaced, because this was the last share needed.
          await second.expectMessage("Your encrypted share was received.");
          await dealer.followLink("Refresh");
        }
        await dealer.expectHeading("Your request was approved");
        await expectCode(dealer);
        for (const custodian of [first, second, late, stranger]) {
          if (!javaScriptEnabled) await custodian.followLink("Refresh");
          await expect(custodian.page.getByText("Only the person who asked can see the code.")).toBeVisible();
          await expect(custodian.code).toHaveCount(0);
        }
        await dealer.press("End this request");
        await dealer.expectHeading("You ended this request");
        await visitor.page.goto("/quorum");
        await expect(visitor.page.getByText("Your request for a code")).toHaveCount(0);
        await dealer.open();
        await dealer.expectClosed("This request has ended");
        for (const one of [first, stranger]) {
          if (!javaScriptEnabled) await one.followLink("Refresh");
          await one.expectClosed("This request has ended");
        }
        expect(
          monitor.responses.filter(({ body, url }) => body.includes(KEY) && !url.endsWith("/quorum/split")),
        ).toEqual([]);
        // With scripts the portal gets neither the key nor the shares.
        const matchingResponses = monitor.responses.filter(({ body }) => body.includes(shares[1] ?? ""));
        const expected = javaScriptEnabled ? [] : ["POST /quorum/split"];
        expect(matchingResponses.map(({ method, url }) => `${method} ${new URL(url).pathname}`)).toEqual(expected);
        expect(
          monitor.responses.filter(({ method, url }) => method === "POST" && url.endsWith("/quorum/split")).length,
        ).toBe(javaScriptEnabled ? 0 : 2);
      });
    },
  );
}

test(
  "live updates keep a custodian's input, and an expired code is replaced",
  { tag: ["@slow", "@both-stores"] },
  async ({ visitor, newVisitor, portal }) => {
    await visitor.page.clock.install();
    const { quorum, quorumRequest } = visitor;
    await quorum.open();
    await quorum.type({ key: `otpauth://totp/A?secret=${KEY}&period=15`, custodians: 3, needed: 2 });
    const shares = await quorum.deal();
    await quorumRequest.open();
    await quorumRequest.ask(shares[0] ?? "");

    const dealer = at(visitor, visitor.page.url());
    const byron = at(await newVisitor(), visitor.page.url());
    const charles = at(await newVisitor(), visitor.page.url());
    await byron.open();
    await charles.open();

    await byron.approve("half a share");
    await byron.expectMessage("That’s not a share.");
    for (const error of [byron.page.locator(".note.refused"), byron.page.locator("[aria-invalid]")]) {
      await byron.page.keyboard.press("Tab");
      await error.focus();
      await expect(error).toHaveCSS(
        "outline-color",
        await error.evaluate((element) => getComputedStyle(element).borderLeftColor),
      );
    }

    await charles.approve(shares[2] ?? "");
    await expect(byron.agreed).toHaveText("2 of 2 approvals");
    await expect(byron.share).toHaveValue("half a share");
    const app = new TotpApp(KEY, { algorithm: "SHA1", digits: 6, period: 15 });
    await expect(async () => expect(await dealer.shownCode()).toBe(app.now())).toPass();

    portal.clock.advance(15);
    await dealer.navigate(() => visitor.page.clock.fastForward(15_000));
    await expect(async () => expect(await dealer.shownCode()).toBe(app.next())).toPass();
  },
);

test(
  "invalid input is rejected in the browser, and the key is sent only for encrypted shares",
  { tag: "@slow" },
  async ({ visitor }) => {
    const { quorum, page, monitor } = visitor;
    await quorum.open();
    await quorum.type({ key: "not a key", custodians: 2, needed: 3 });
    for (const [name, field, title, correction] of [
      ["Check the secret", quorum.key, "This secret can’t be split.", KEY],
      ["Create shares", page.getByLabel("Number of people"), "Check the numbers.", "300"],
      ["Create shares", page.getByLabel("Number of people"), "Check the numbers.", "33"],
      ["Create shares", page.getByLabel("Number of people"), "This portal allows up to 32 people.", "3"],
    ] as const) {
      await page.getByRole("button", { name }).click();
      await quorum.expectMessage(title);
      await expect(field).toBeFocused();
      await field.fill(correction);
    }
    await quorum.names.fill("A\nB\nC\nD");
    await page.getByRole("button", { name: "Create shares" }).click();
    await quorum.expectMessage("Check the names.");
    await quorum.names.fill("");
    expect(monitor.posts()).toBe(0);

    await quorum.expand("Encrypt each share");
    await page.getByLabel("Public keys").fill([AGE, OTHER_AGE, THIRD_AGE].join("\n"));
    await expect(page.getByText("The portal creates the shares. It sees the secret while it does")).toBeVisible();
    const shares = await quorum.deal();
    expect(shares[2]).toContain("BEGIN AGE ENCRYPTED FILE");
    expect(monitor.posts()).toBe(1);
  },
);

test("double click creates the shares only once", { tag: "@slow" }, async ({ visitor: { quorum, page } }) => {
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2 });
  const replaced = await page.evaluateHandle(() => {
    const shown = new Set<string>();
    new MutationObserver(() => shown.add(document.querySelector("#share-1")?.textContent ?? "")).observe(document, {
      childList: true,
      subtree: true,
    });
    return shown;
  });

  await page.getByRole("button", { name: "Create shares" }).dblclick();

  // Wait for the last part of the page to appear.
  await expect(quorum.cards.last().getByRole("button", { name: "Copy" })).toBeVisible();
  expect(await replaced.evaluate((shown) => [...shown].filter(Boolean).length)).toBe(1);
});

test("proving possession of a share sends only a signature", async ({ visitor }) => {
  const { quorum, page } = visitor;
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2, names: ["Ada", "Byron"] });
  const shares = await quorum.deal();
  const opening = page.context().waitForEvent("page");
  await page.getByRole("button", { name: "set up a drill" }).click();

  const drill = await opening;
  await expect(drill.getByRole("heading", { level: 1 })).toHaveText("Do you still have your share?");
  await expect(drill.getByText("0 of 3 people")).toBeVisible();

  const sent: string[] = [];
  drill.on("request", (request) => sent.push(request.postData() ?? ""));
  const response = async (share: string) => {
    await drill.getByLabel("Your share").fill(share);
    await drill.getByRole("button", { name: "Answer with this share" }).click();
  };

  await response("");
  await expect(drill.getByText("That’s not a share.")).toBeVisible();
  await response("-----BEGIN AGE ENCRYPTED FILE-----");
  await expect(drill.getByText("This share is still encrypted.")).toBeVisible();
  await response(shares[1]?.slice(0, -1) ?? "");
  await expect(drill.getByText("This share contains a mistake.")).toBeVisible();

  await response(`Share 2:\n${shares[1]}`);
  await expect(drill.getByText("Your answer was recorded.")).toBeVisible();
  await expect(drill.getByText("1 of 3 people")).toBeVisible();
  const posted = sent.filter((body) => body !== "");
  expect(posted).toHaveLength(1);
  expect(posted[0]).toContain("signature=");
  expect(posted[0]).not.toContain((shares[1] ?? "").slice(90, 130));
});

test("share can be copied, downloaded, printed and read from an image", { tag: "@slow" }, async ({ visitor }) => {
  const { quorum, quorumRequest, page } = visitor;
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed: 2, names: ["Ada"] });
  const shares = await quorum.deal();
  const card = quorum.cards.first();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await card.getByRole("button", { name: "Copy" }).click();
  await expect(card.getByRole("status")).toHaveText("Copied.");
  const downloadEvent = page.waitForEvent("download");
  await card.getByRole("button", { name: "Download" }).click();
  const download = await downloadEvent;
  expect(download.suggestedFilename()).toMatch(/^share-1-[A-Z2-7]{8}\.txt$/);
  await expect(quorum.cards.filter({ hasText: "Downloaded" })).toHaveText([/Ada/u]);
  await page.emulateMedia({ media: "print" });
  await expect(card).toHaveCSS("break-after", "page");
  await expect(page.getByRole("heading", { level: 1 })).toBeHidden();
  await expect(card.locator(".qr")).toBeVisible();
  const buffer = await card.locator(".qr").screenshot();
  await page.emulateMedia({ media: null });
  const dialogEvent = page.waitForEvent("dialog");
  page.once("dialog", (dialog) => dialog.accept());
  await quorumRequest.open();
  expect((await dialogEvent).type()).toBe("beforeunload");
  await quorumRequest.share.focus();
  await page.keyboard.press("ControlOrMeta+v");
  await expect(quorumRequest.share).toHaveValue(shares[0] ?? "");

  await quorumRequest.share.fill("");
  await page.getByRole("button", { name: "Scan a QR code" }).click();
  const picture = page.getByLabel("Choose a picture");
  await picture.setInputFiles({ name: "page.png", mimeType: "image/png", buffer: await page.screenshot() });
  await expect(page.getByText("We found no QR code in this picture.")).toBeVisible();
  await picture.setInputFiles({ name: "share.png", mimeType: "image/png", buffer });
  await expect(quorumRequest.share).toHaveValue(shares[0] ?? "");
});

test(
  "approved custodian change creates encrypted shares for the new custodians",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { quorum, page } = visitor;
    await quorum.open();
    await quorum.type({ key: KEY, custodians: 3, needed: 2 });
    const shares = await quorum.deal();

    await visitor.at("/quorum/redeal").open();
    await page.getByLabel("Your share").fill(shares[0] ?? "");
    await page.getByLabel("Names of the people who get a new share").fill("Dora\nEmma");
    await page.getByLabel("Their public keys").fill([AGE, OTHER_AGE].join("\n"));
    await page.getByLabel("Approvals needed").fill("2");
    await quorum.press("Make the request");

    const custodian = at(await newVisitor(), page.url());
    await custodian.open();
    // The requester's page reloads when the approval arrives.
    await quorum.navigate(() => custodian.approve(shares[1] ?? ""));

    await quorum.press("Replace the shares");
    await expect(quorum.cards.getByRole("heading")).toHaveText(["Dora", "Emma"]);
    await expect(quorum.cards).toContainText(["BEGIN AGE ENCRYPTED FILE", "BEGIN AGE ENCRYPTED FILE"]);
  },
);

for (const javaScriptEnabled of [true, false]) {
  test.describe(() => {
    test.use({ javaScriptEnabled });

    test(
      `one visitor plays the sample to a code in five clicks, scripts ${javaScriptEnabled ? "on" : "off"}`,
      { tag: "@slow" },
      async ({ visitor }) => {
        const sample = new QuorumSessionPage(visitor.page, visitor.monitor, "/quorum");
        await sample.open();

        await sample.press("Try it with a sample");
        await sample.followLink("Open the link as person 2");
        await sample.press(/^Approve$/);
        await sample.expectHeading("Waiting for 1 more approval");
        await sample.followLink("Open the link as person 3");
        await sample.press(/^Approve$/);

        const shown = await sample.shownCode();
        expect(new TotpApp(KEY).recent()).toContain(shown);
      },
    );
  });
}
