// Three custodians keep their shares on paper. Chromium plays a JPEG file as a fake camera.
import { randomBytes } from "node:crypto";
import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { chromium } from "../../fixtures/browser.ts";
import { Postern } from "../../fixtures/postern.ts";
import { type Page, expect, test as base } from "../../fixtures/test.ts";
import { QuorumSessionPage } from "../../pages/quorum.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const NEW_KEY = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";
const OLD_SHARES = "enough of the old shares can still produce codes outside this portal";
const CAMERA_FILE = join(tmpdir(), `postern-camera-${process.pid}.mjpeg`);

const test = base.extend<{ otherPortal: Postern }>({
  otherPortal: async ({ monitor }, use) => {
    const portal = await Postern.start({ POSTERN_MASTER_KEY: randomBytes(32).toString("base64") });
    monitor.allowOrigin(portal.origin);
    await use(portal);
    await portal.stop();
  },
});

const camera = [
  "--use-fake-device-for-media-stream",
  "--use-fake-ui-for-media-stream",
  `--use-file-for-fake-video-capture=${CAMERA_FILE}`,
];
test.use({ launchOptions: { ...chromium.launchOptions, args: [...chromium.launchOptions.args, ...camera] } });
test.afterAll(() => rmSync(CAMERA_FILE, { force: true }));

/** Splits a key among three custodians, of whom a code needs two. */
async function split({ quorum }: Visitor, key: string) {
  await quorum.type({ key, custodians: 3, needed: 2 });
  return (await quorum.deal()) as [string, string, string];
}

/** Returns the page of a request in the browser of `visitor`. */
async function openRequest({ page, monitor }: Visitor, link: string) {
  const request = new QuorumSessionPage(page, monitor, link);
  await request.open();
  return request;
}

/**
 * Requests a code with the share `first`, lets a custodian approve with the share `second`, and returns the code. The
 * requester's form must already be open.
 */
async function codeOf(requester: Visitor, custodian: Visitor, first: string, second: string) {
  await requester.quorumRequest.ask(first);
  const link = requester.page.url();

  const approval = await openRequest(custodian, link);
  await requester.quorumRequest.navigate(() => approval.approve(second));
  // The custodian's page reloads itself once the shares were used, which would interrupt its next navigation.
  await expect(custodian.page.locator(`#live[data-shown*='"complete":true']`)).toBeAttached();

  return new QuorumSessionPage(requester.page, requester.monitor, link).shownCode();
}

/** Returns a JPEG of the first printed page. */
async function photographPrintout(page: Page) {
  await page.emulateMedia({ media: "print" });
  const photo = await page.screenshot({ type: "jpeg" });
  await page.emulateMedia({ media: null });
  return photo;
}

test(
  "custodians without keys are led to new paper shares that exclude the leaver",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { quorum, quorumRequest, page } = visitor;
    const custodian = await newVisitor();
    await quorum.open();
    await expect(page.getByText("If you no longer trust that person, also set up a new")).toBeVisible();
    const [anna, ben, leaver] = await split(visitor, KEY);

    const replace = visitor.at("/quorum/redeal");
    await replace.open();
    await page.getByLabel("Your share").fill(anna);
    await page.getByLabel("Names of the people who get a new share").fill("Anna\nBen\nDora");
    await page.getByLabel("Approvals needed").fill("2");
    await replace.press("Make the request");
    await replace.expectMessage("Each person needs a public key.");
    await expect(page.getByText(OLD_SHARES)).toBeVisible();

    await replace.followLink("Request a code");
    const oldCode = await codeOf(visitor, custodian, anna, ben);
    expect(new TotpApp(KEY).recent()).toContain(oldCode);

    await replace.open();
    await replace.expand("What to do if people have no public keys");
    await replace.followLink("Split the new secret");
    const [newAnna, , dora] = await split(visitor, NEW_KEY);
    await quorumRequest.open();
    const newCode = await codeOf(visitor, custodian, newAnna, dora);
    expect(new TotpApp(NEW_KEY).recent()).toContain(newCode);

    await quorumRequest.open();
    await quorumRequest.ask(dora);
    const approval = await openRequest(custodian, page.url());
    await approval.approve(leaver);
    await approval.expectMessage("This share belongs to a different secret.");
  },
);

test(
  "every field for a share reads the printed page with the camera",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    await visitor.quorum.open();
    const [anna, ben] = await split(visitor, KEY);
    const photo = await photographPrintout(visitor.page);
    writeFileSync(CAMERA_FILE, photo);

    const opening = visitor.page.context().waitForEvent("page");
    await visitor.page.getByRole("button", { name: "set up a drill" }).click();
    const drill = await opening;
    await drill.waitForLoadState();
    await visitor.quorumRequest.open();
    await visitor.quorumRequest.ask(ben);

    const custodian = await newVisitor();
    const { page } = custodian;
    const field = page.getByLabel("Your share");
    for (const link of ["/quorum/ask", "/quorum/redeal", visitor.page.url(), drill.url()]) {
      await custodian.at(link).open();
      await page.getByRole("button", { name: "Scan a QR code" }).click();
      await expect(field, link).toHaveValue(anna);
      await expect(field).toBeFocused();
    }
  },
);

test(
  "cancelled or refused camera keeps what was typed",
  { tag: "@slow" },
  async ({ visitor: { quorumRequest, page } }) => {
    await quorumRequest.open();
    await quorumRequest.share.fill("half a share");
    writeFileSync(CAMERA_FILE, await page.screenshot({ type: "jpeg" }));
    const scan = page.getByRole("button", { name: "Scan a QR code" });

    await scan.click();
    await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
    await expect(page.locator("video")).toHaveJSProperty("srcObject", null);

    await page.evaluate(() => {
      navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException("", "NotAllowedError"));
    });
    await scan.click();
    await expect(page.getByText("The camera can’t be used.")).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(quorumRequest.share).toHaveValue("half a share");
  },
);

test(
  "custodian who fetches the paper for 90 minutes is led back to the request",
  { tag: "@slow" },
  async ({ visitor, newVisitor, portal }) => {
    await visitor.quorum.open();
    const [anna, ben] = await split(visitor, KEY);
    await visitor.quorumRequest.open();
    await visitor.quorumRequest.ask(anna, "", "4 hours");
    const approval = await openRequest(await newVisitor(), visitor.page.url());

    portal.clock.advance(90 * 60);
    await approval.approve(ben);
    await approval.expectHeading("This page is too old");
    expect(await approval.page.content()).not.toContain(ben);

    await approval.followLink("Open the page again");
    await approval.approve(ben);
    await visitor.quorumRequest.expectHeading("Your request was approved");
  },
);

test(
  "shares give the right code on a Postern with another key and store",
  { tag: "@slow" },
  async ({ visitor, newVisitor, portal, otherPortal }) => {
    await visitor.quorum.open();
    const [anna, , carl] = await split(visitor, KEY);
    await visitor.page.emulateMedia({ media: "print" });
    await expect(visitor.quorum.cards.first().getByText("Use only a server that you run yourselves")).toBeVisible();
    const byPortal = portal.quorum<{ shares: [string, string] }>(KEY, "deal", "--shares=2", "--threshold=2").shares;
    await portal.stop();

    const requester = await newVisitor({ baseURL: otherPortal.origin });
    const custodian = await newVisitor();
    for (const [first, second] of [[anna, carl], byPortal] as const) {
      await requester.quorumRequest.open();
      const code = await codeOf(requester, custodian, first, second);

      expect(new TotpApp(KEY).recent()).toContain(code);
    }
  },
);
