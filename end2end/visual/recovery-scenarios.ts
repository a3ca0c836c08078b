// Scenarios for regaining an account: reports, the review of suspended factors, key approval and recovery links.
import { expect } from "@playwright/test";
import { hotpCode } from "../fixtures/authenticator.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";
import { SecurityKey } from "../fixtures/security-key.ts";
import { ADA, type Visitor } from "../pages/visitor.ts";
import type { Scenario } from "./scenarios.ts";

export const review: Scenario = async (visitor, checkpoint) => {
  const { account, page } = visitor;
  await visitor.at("/not-me").open();
  await checkpoint("open-link");
  await visitor.at("/not-me#ticket=abc").open();
  await checkpoint("not-me-gone");
  await visitor.signInByEmail();
  const app = await visitor.enrolTotp();
  await visitor.enrolHotp();
  const link = await reportLink(visitor, /Hardware.token/i);
  await checkpoint("outbox-news");
  await visitor.at(link).open();
  await checkpoint("not-me-earlier");
  await disownNoEarlierMethod(visitor);
  await checkpoint("not-me");
  await submit(visitor, "/forms/not-me");
  await checkpoint("not-me-done");
  await visitor.signInByEmail();
  await visitor.stepUp.type(app.next());
  await checkpoint("account-review");
  await account.show("Security");
  await expect(page.locator("#suspended li")).toHaveCount(1);
  await checkpoint("security-review");
  await submit(visitor, "/forms/account/keep-factor");
  await expect(page.locator("#suspended")).toHaveCount(0);
  await expect(account.factors).toHaveCount(2);
};

export const reportedFirstKey: Scenario = async (visitor, checkpoint, portal) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  const app = await visitor.enrolTotp();
  await SecurityKey.plugIn(page);
  await visitor.addKey();
  await visitor.at(await reportLink(visitor, /method was added|wurde eine Anmeldemethode hinzugefügt/)).open();
  await disownNoEarlierMethod(visitor);
  await expect(page.locator(".points")).toContainText(/suspended passkey|ausgesetzten Passkey/);
  await checkpoint("not-me-first-key");
  await submit(visitor, "/forms/not-me");

  await visitor.signInByEmail();
  await visitor.stepUp.type(app.next());
  await account.show("Security");
  await expect(page.locator("#suspended :is(code, .item-actions)")).toHaveCount(0);
  await checkpoint("security-first-key-suspended");
  await submit(visitor, "/forms/account/approval-code");
  const approvalCode = await page.locator("#suspended code").innerText();
  await checkpoint("security-first-key-code");

  portal.accounts("approve-key", ADA, approvalCode);
  await page.reload();
  await expect(account.factors).toHaveCount(2);
};

export const recoveryLink: Scenario = async (visitor, checkpoint, portal) => {
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  portal.accounts("reset-factors", ADA, "--yes");
  await visitor.account.open();
  await checkpoint("message-signed-out");
  await visitor.signInByEmail();
  await expect(visitor.page.locator("input[name=code]")).toHaveCount(0);
  await checkpoint("sign-in-needs-recovery");
  const link = visitor.at(portal.accounts("recovery-link", ADA).url ?? "");
  await link.open();
  await checkpoint("recover");
  await submit(visitor, "/forms/recover");
  await visitor.signIn.type(await visitor.readCode());
  await checkpoint("recover-enrol");
  await visitor.enrolTotp();
  await visitor.account.show("Security");
  await expect(visitor.account.factors).toHaveCount(1);
  await link.open();
  await expect(visitor.page.locator('form[action="/forms/recover"]')).toHaveCount(0);
  await checkpoint("recover-used");
};

export const accessCode: Scenario = async (visitor, checkpoint, portal) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  const code = portal.accounts("recovery-link", ADA).code ?? "";

  await visitor.at("/recover").open();
  await checkpoint("recover-address");
  await page.locator("input[name=address]").fill(ADA);
  await submit(visitor, "/forms/recover/address");
  await visitor.signIn.type(await visitor.readCode());
  await checkpoint("sign-in-access-code");

  const field = page.locator("input[name=access_code]");
  await field.fill("1234 5678 9012 3456 7890");
  await submit(visitor, "/forms/sign-in/access-code");
  await expect(field).toHaveAttribute("aria-invalid", "true");
  await checkpoint("sign-in-access-code-wrong");

  await account.navigate(() => page.locator("a.method").first().press("Enter"));
  await expect(field).toHaveCount(0);
  await page.locator("details:has(a[href*=access-code]) summary").press("Enter");
  await checkpoint("sign-in-no-method");
  await account.navigate(() => page.locator("a[href*=access-code]").press("Enter"));

  await field.fill(code);
  await submit(visitor, "/forms/sign-in/access-code");
  await checkpoint("sign-in-review");
  await submit(visitor, "/forms/sign-in/review");
  await expect(page.getByRole("alert")).toBeVisible();
  await checkpoint("sign-in-review-unanswered");

  await page.locator("input[name=all_mine]").press("Space");
  await submit(visitor, "/forms/sign-in/review");
  await expect(page).toHaveURL(/\/account\/add/);
};

export const eviction: Scenario = async (visitor, checkpoint, portal) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  await visitor.enrolTotp();
  await visitor.enrolHotp();

  await visitor.at(await reportLink(visitor, /Hardware.token/i)).open();
  await expect(page.locator("input[name=start]:checked")).toHaveCount(0);
  await page.getByRole("radio", { name: /codes/i }).press("Space");
  await submit(visitor, "/forms/not-me/start");
  await submit(visitor, "/forms/not-me");

  await visitor.at(portal.accounts("recovery-link", ADA).url ?? "").open();
  await submit(visitor, "/forms/recover");
  await visitor.signIn.type(await visitor.readCode());
  await expect(page.locator("input[name=disown]")).toHaveCount(1);
  await page.locator("input[name=disown]").press("Space");
  await checkpoint("sign-in-review-disowned");
  await submit(visitor, "/forms/sign-in/review");

  await visitor.enrolTotp();
  await account.show("Security");
  await expect(account.factors).toHaveCount(1);
};

export const reportedSignIn: Scenario = async (visitor, checkpoint, portal) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  const thiefsApp = await visitor.enrolTotp();
  const ownToken = await visitor.enrolHotp();

  const eightDays = 8 * 24 * 60 * 60;
  portal.clock.advance(eightDays);
  await page.context().clearCookies();
  await visitor.signInByEmail();
  await visitor.at("/sign-in?with=totp").open();
  await visitor.stepUp.type(thiefsApp.ahead(eightDays));

  await visitor.at(await reportLink(visitor, /new browser|neuen Browser/)).open();
  await submit(visitor, "/forms/not-me");
  await checkpoint("not-me-done-sign-in");

  await account.navigate(() => page.locator("main a[href^='/sign-in?return=']").press("Enter"));
  await visitor.signIn.requestCode(ADA);
  await visitor.signIn.type(await visitor.readCode());
  await account.navigate(() => page.locator("a[href*='with=hotp']").press("Enter"));
  await visitor.stepUp.type(hotpCode(ownToken, 1));
  await expect(page.locator("h1")).toContainText(/Authenticator.app/i);
  await submit(visitor, "/forms/account/remove");
  await expect(account.factors).toHaveCount(1);
};

export const keyApproval: Scenario = async (visitor, checkpoint, portal) => {
  const { account, page } = visitor;
  await visitor.signInByEmail();
  const app = await visitor.enrolTotp();
  const lost = await SecurityKey.plugIn(page);
  await visitor.addKey();
  await lost.unplug();
  await account.signOut();
  await visitor.signInByEmail();
  await visitor.at("/sign-in?with=totp").open();
  await visitor.stepUp.type(app.next());
  await SecurityKey.plugIn(page);
  await visitor.addKey();
  await account.show("Security");
  const approvalCode = await page.locator("#factors code").innerText();
  await checkpoint("security-unapproved-key");
  await page.locator("input[name=approval_code]").fill(approvalCode);
  await submit(visitor, "/forms/account/approve-key");
  await expect(page).toHaveURL("/step-up");
  await checkpoint("step-up-approved-key");
  portal.accounts("approve-key", ADA, approvalCode);
  await account.open();
  await account.show("Security");
  await expect(page.locator("input[name=approval_code]")).toHaveCount(0);
};

export const addressRestore: Scenario = async (visitor, checkpoint, portal) => {
  await visitor.signInByEmail();
  portal.clock.advance(COOLDOWN_SECONDS);
  await visitor.changeAddress.open();
  await visitor.changeAddress.requestCode("eve@example.org");
  await visitor.changeAddress.type(await visitor.readCode("eve@example.org"));
  await visitor.at(await reportLink(visitor, /change your account back|E-Mail-Adresse umstellen/)).open();
  await submit(visitor, "/forms/not-me");
  await checkpoint("not-me-address");
  await submit(visitor, "/forms/not-me/restore");
  await expect(visitor.page.locator(".note.done")).toBeVisible();
  expect(portal.accounts("show", ADA).address).toBe(ADA);
};

export const recoveryScenarios: Record<string, Scenario> = {
  "report and review": review,
  "reported first key": reportedFirstKey,
  "recovery link": recoveryLink,
  "access code": accessCode,
  eviction,
  "reported sign-in": reportedSignIn,
  "key approval": keyApproval,
  "address restore": addressRestore,
};

async function disownNoEarlierMethod(visitor: Visitor) {
  await visitor.page.locator("input[name=start][value=none]").press("Space");
  await submit(visitor, "/forms/not-me/start");
}

/** Presses the button of a form with the keyboard. */
function submit({ account, page }: Visitor, action: string) {
  return account.navigate(() => page.locator(`form[action="${action}"] button`).press("Enter"));
}

/** Waits for a notification in the demo's outbox, and returns its link. */
async function reportLink({ outbox, page }: Visitor, hasText: RegExp): Promise<string> {
  const email = page.getByRole("article").filter({ hasText });
  await expect(async () => {
    await outbox.open();
    expect(await email.count()).toBe(1);
  }).toPass();
  return (await email.textContent())?.match(/\/not-me#ticket=[\w-]+/)?.[0] ?? "";
}
