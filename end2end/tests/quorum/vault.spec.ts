// Shares that live in a vault: keeping one after a split, and approving or requesting with it.
import { TotpApp } from "../../fixtures/authenticator.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import { QuorumSessionPage } from "../../pages/quorum.ts";
import { ADA, type Visitor } from "../../pages/visitor.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const SLOW = { tag: "@slow" };

/** Splits a secret between Ada and Ben, and stays on the page with their shares. */
async function split({ quorum, page }: Visitor, purpose = "Registrar") {
  await quorum.open();
  await quorum.type({ key: KEY, custodians: 2, needed: 2, names: ["Ada", "Ben"] });
  await page.getByLabel("What the account is for").fill(purpose);
  return (await quorum.deal()) as [string, string];
}

/** Keeps Ada's share in a new vault, and returns the vault's secret. */
async function keepInNewVault({ quorum, vault }: Visitor) {
  await quorum.keep("Ada");
  await vault.clickButton("Create a vault", vault.unlockDialog);
  vault.secret = await vault.readSecret();
  await vault.clickButton("I’ve saved it");
  return vault.secret;
}

async function request(visitor: Visitor, share: string) {
  await visitor.quorumRequest.open();
  await visitor.quorumRequest.ask(share);
  return new QuorumSessionPage(visitor.page, visitor.monitor, visitor.page.url());
}

async function openRequest({ page, monitor }: Visitor, link: string) {
  const approval = new QuorumSessionPage(page, monitor, link);
  await approval.open();
  return approval;
}

test("share in a vault approves with one click and one passkey prompt", async ({ visitor, newVisitor }) => {
  const { vault, page } = visitor;
  await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
  await visitor.signInByEmail();
  await visitor.addKey();
  const [, bensShare] = await split(visitor);
  await keepInNewVault(visitor);
  await vault.clickButton("Use my passkey");
  await vault.expectStatus("The share for Ada is now in your vault.");
  await expect(page.getByLabel("Your name")).toBeHidden();

  const ben = await newVisitor();
  await ben.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const waiting = await request(ben, bensShare);
  const prompts: string[] = [];
  await page.exposeFunction("notePrompt", () => prompts.push("passkey"));
  await page.addInitScript(`{
    const get = navigator.credentials.get.bind(navigator.credentials);
    navigator.credentials.get = async (options) => (await notePrompt(), get(options));
  }`);
  const approval = await openRequest(visitor, waiting.path);
  await expect(approval.share).toBeHidden();

  await waiting.navigate(() => approval.press("Approve with your passkey"));

  expect(prompts).toHaveLength(1);
  await expect(waiting.people).toHaveText([/You/u, `${ADA} Approved just now`]);
  await ben.page.getByRole("button", { name: "Copy code" }).click();
  await expect(ben.page.getByText("Copied.")).toBeVisible();
  await ben.quorumRequest.open();
  await ben.quorumRequest.share.press("ControlOrMeta+v");
  expect(new TotpApp(KEY).recent()).toContain(await ben.quorumRequest.share.inputValue());
  // Ada's page reloads itself once the request is complete, which would interrupt her next navigation.
  await expect(page.locator(`#live[data-shown*='"complete":false']`)).toHaveCount(0);
  await vault.open();
  await vault.expectLocked();
});

test("vault gives no share to a request of another split with the same name", SLOW, async ({ visitor, newVisitor }) => {
  const { vault, page, monitor } = visitor;
  await split(visitor);
  await keepInNewVault(visitor);
  await vault.expectStatus("is now in your vault.");
  const eve = await newVisitor();
  const [evesShare] = await split(eve);
  const approval = await openRequest(visitor, (await request(eve, evesShare)).path);
  const posts = monitor.posts();

  await vault.clickButton("Use it from there");
  await vault.unlockAgain();

  await approval.expectMessage("Your vault has no share that fits.");
  await expect(approval.share).toBeFocused();
  expect(monitor.posts()).toBe(posts);
  expect(await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]))).not.toContain(
    vault.secret,
  );
});

test("request takes the share that its owner picks, and asks even if the vault is open", SLOW, async ({ visitor }) => {
  const { quorum, quorumRequest, vault, page } = visitor;
  const [bankShare] = await split(visitor, "Bank");
  await vault.open();
  await vault.create();
  await vault.add({ key: KEY, issuer: "Dropbox" });
  await vault.expectStatus("Added");
  await split(visitor);
  await page.getByRole("button", { name: "Keep my share in my vault" }).click();
  await vault.expectStatus("Choose your name first");
  await quorum.keep("Ada");
  await vault.unlockAgain();
  await expect(page.locator("[data-keep-confirm]")).toContainText("This vault has: Dropbox");
  await page.locator("[data-keep-yes]").click();
  await expect(quorum.cards.filter({ hasText: "In your vault" })).toHaveText([/Ada/u]);
  await vault.open();
  await vault.add({ key: bankShare });
  await vault.expectStatus("Added your share.");
  await expect(vault.row("Bank")).toContainText(bankShare.slice(0, 8));

  await vault.followLink("Request a code", vault.row("Bank"));
  await page.getByLabel("Reason").press("Enter");
  await quorumRequest.navigate(() => vault.unlockAgain());
  await expect(page.getByText("The code for Bank will appear here")).toBeVisible();

  await quorumRequest.open();
  await vault.clickButton("Use it from there");
  await vault.unlockAgain();
  await quorumRequest.press(/^Registrar · Ada · Share 1 · [A-Z2-7]{8}$/u);
  await expect(page.getByText("The code for Registrar will appear here")).toBeVisible();
});
