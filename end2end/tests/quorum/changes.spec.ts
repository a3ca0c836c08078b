// What people are told after somebody changes their mind, signs out or replaces the shares.
import { Decrypter, armor, generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "../../fixtures/test.ts";
import { QuorumSessionPage } from "../../pages/quorum.ts";
import type { Visitor } from "../../pages/visitor.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const SLOW = { tag: "@slow" };

/** Splits a secret among three people, and stays on the page with their shares. */
async function split({ quorum, page }: Visitor, needed: number, names = ["Ada", "Ben"], purpose = "Registrar") {
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 3, needed, names });
  await page.getByLabel("What the account is for").fill(purpose);
  return (await quorum.deal()) as [string, string, string];
}

async function request({ quorumRequest, page, monitor }: Visitor, share: string) {
  await quorumRequest.open();
  await quorumRequest.ask(share);
  return new QuorumSessionPage(page, monitor, page.url());
}

async function open({ page, monitor }: Visitor, link: string) {
  const opened = new QuorumSessionPage(page, monitor, link);
  await opened.open();
  return opened;
}

/** Sets up a drill from the page that hands out shares, and returns its link. */
async function setUpDrill({ page, monitor }: Visitor) {
  const opening = page.context().waitForEvent("page");
  await page.getByRole("button", { name: "set up a drill" }).click();
  const tab = await opening;
  await expect(tab.getByRole("heading", { level: 1 })).toHaveText("Do you still have your share?");
  await monitor.settled();
  await tab.close();
  return tab.url();
}

test("declining after approving withdraws the share", async ({ visitor, newVisitor }) => {
  const shares = await split(visitor, 3);
  const waiting = await request(visitor, shares[0]);
  const ben = await open(await newVisitor(), waiting.path);
  await waiting.navigate(() => ben.approve(shares[1]));
  await ben.reload();

  await waiting.navigate(() => ben.press("Decline"));

  await ben.expectMessage("your share was withdrawn");
  await waiting.expectHeading("Waiting for 2 more approvals");
  await expect(waiting.people).toHaveText([/Made this request/u, /Declined/u]);
});

test("signing out hides the codes until the requester signs in again", SLOW, async ({ visitor, newVisitor }) => {
  const { page } = visitor;
  await visitor.signInByEmail();
  const shares = await split(visitor, 2);
  const waiting = await request(visitor, shares[0]);
  const ben = await open(await newVisitor(), waiting.path);
  await waiting.navigate(() => ben.approve(shares[1]));
  await expect(waiting.code).toBeVisible();

  await page.goto("/sign-out");
  await page.getByRole("main").getByRole("button", { name: "Sign out" }).click();
  await page.waitForURL("/sign-in");

  await waiting.open();
  await waiting.expectClosed("You are signed out");
  await page.goto("/quorum");
  await expect(page.getByRole("link", { name: "Registrar" })).toHaveCount(0);
  await visitor.signInByEmail();
  await waiting.open();
  await expect(waiting.code).toBeVisible();
});

test("replacing the shares ends their open request and their drill", SLOW, async ({ visitor, newVisitor }) => {
  const { page } = visitor;
  const shares = await split(visitor, 2);
  const oldDrill = await setUpDrill(visitor);
  const dev = await newVisitor();
  const devsRequest = await request(dev, shares[2]);
  const identities = await Promise.all([generateX25519Identity(), generateX25519Identity()]);
  await visitor.at("/quorum/redeal").open();
  await page.getByLabel("Their public keys").fill((await Promise.all(identities.map(identityToRecipient))).join("\n"));
  await page.getByLabel("Approvals needed").fill("2");
  await visitor.quorumRequest.ask(shares[0]);
  const replacement = new QuorumSessionPage(page, visitor.monitor, page.url());
  const ben = await open(await newVisitor(), replacement.path);
  await replacement.navigate(() => ben.approve(shares[1]));

  await replacement.press("Replace the shares");

  await devsRequest.expectHeading("These shares were replaced");
  await (await open(dev, oldDrill)).expectHeading("These shares were replaced");
  await expect(page.getByRole("button", { name: "Copy link" })).toBeVisible();

  const drill = await open(dev, await setUpDrill(visitor));
  await drill.share.fill(shares[2]);
  await drill.press("Answer with this share");
  await drill.expectMessage("This share was replaced.");

  const decrypter = new Decrypter();
  decrypter.addIdentity(identities[0]);
  const file = (await page.locator("#share-1").textContent()) ?? "";
  await page.getByLabel("Your decrypted share").fill(await decrypter.decrypt(armor.decode(file), "text"));
  await replacement.press("Remove my share from this page");
  await expect(visitor.quorum.cards).toHaveCount(1);
  await page.goto("/quorum");
  await expect(page.getByRole("link", { name: "Registrar" })).toHaveText(/New shares for Registrar/u);
});

test("new shares can be tested in the browser that made them", SLOW, async ({ visitor }) => {
  const shares = await split(visitor, 3);
  const own = await request(visitor, shares[0]);

  for (const share of shares.slice(1)) {
    await own.followLink("Enter another share in this browser");
    await own.approve(share);
  }

  await expect(own.code).toBeVisible();
});

test("drill names the account and the people, even if they were pasted with tabs", SLOW, async ({ visitor }) => {
  await split(visitor, 2, ["Ada\tLovelace"], "Bank\tEU");

  await open(visitor, await setUpDrill(visitor));

  await expect(visitor.page.getByText("their share for Bank EU.")).toBeVisible();
  await expect(visitor.page.getByText("Ada Lovelace")).toBeVisible();
});

test("editing the secret removes the code of the previous one", SLOW, async ({ visitor: { quorum } }) => {
  await quorum.open();
  await quorum.key.fill(KEY);
  await quorum.check();
  await expect(quorum.code).toBeVisible();

  await quorum.key.press("Backspace");

  await expect(quorum.code).toHaveCount(0);
});

test("share in a vault answers a drill without being sent", SLOW, async ({ visitor }) => {
  const { vault, page } = visitor;
  const [share] = await split(visitor, 2);
  const link = await setUpDrill(visitor);
  await vault.open();
  await vault.create();
  await vault.add({ key: share });
  await vault.expectStatus("Added your share.");
  const drill = await open(visitor, link);
  const sent: string[] = [];
  page.on("request", (request) => sent.push(request.url(), request.postData() ?? ""));

  await vault.clickButton("Use it from there");
  await drill.navigate(() => vault.unlockAgain());

  await drill.expectMessage("Your answer was recorded.");
  expect(sent.join()).not.toContain(share.slice(90, 130));
});
