// Scenarios for the pages of quorums, in every state reachable without a long wait.
import { execFileSync } from "node:child_process";
import { expect } from "@playwright/test";
import { KINDS, SecurityKey } from "../fixtures/security-key.ts";
import { QuorumSessionPage } from "../pages/quorum.ts";
import type { Scenario } from "./scenarios.ts";
import { t } from "../pages/i18n.ts";

const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
const AGE = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
const OTHER_AGE = "age19ydt3tz3yc6ayaley5z983ttczanhvmshjlc08yj8p5y3d8jwy9shcl87h";
const THIRD_AGE = "age17x4r6cz20jrrgn0trlhjfcstv25gmunknezwltdvshazxls9we5q0zh6jq";

export const quorumScenarios: Record<string, Scenario> = {
  async "quorum sample"({ quorum, page }, checkpoint) {
    await page.goto("/quorum");
    await checkpoint("quorum-home");
    await quorum.press("Try it with a sample");
    await checkpoint("quorum-sample");
    await page.goto("/quorum/approve");
    await checkpoint("quorum-link");
  },

  async "quorum setup"({ quorum, page, monitor }, checkpoint) {
    await quorum.open();
    await checkpoint("quorum-deal");
    await quorum.type({
      key: "not a key",
      custodians: 3,
      needed: 2,
      names: ["Ada Byron, Countess of Lovelace", "Charles"],
    });
    await quorum.check();
    await quorum.expectMessage("This secret can’t be split.");
    await checkpoint("quorum-deal-bad-key");
    await quorum.key.fill(KEY);
    await quorum.check();
    await expect(quorum.code).toBeVisible();
    await checkpoint("quorum-deal-checked");
    await page.getByLabel(t("Approvals needed")).fill("4");
    await page.getByRole("button", { name: t("Create shares") }).click();
    await quorum.expectMessage("Check the numbers.");
    await checkpoint("quorum-deal-bad-numbers");
    await page.getByLabel(t("Approvals needed")).fill("2");
    await quorum.expand("Encrypt each share");
    await page.getByLabel(t("Public keys")).fill(AGE);
    await quorum.press("Create shares");
    await checkpoint("quorum-deal-bad-age-keys");
    await page.getByLabel(t("Public keys")).fill([AGE, OTHER_AGE, THIRD_AGE].join("\n"));
    await quorum.deal();
    await checkpoint("quorum-shares-encrypted");
    await quorum.open();
    await quorum.type({
      key: KEY,
      custodians: 3,
      needed: 2,
      names: ["Ada Byron, Countess of Lovelace", "W".repeat(60)],
    });
    const shares = await quorum.deal();
    await checkpoint("quorum-shares");
    const opening = page.context().waitForEvent("page");
    await page.getByRole("button", { name: t("set up a drill") }).click();
    const drills = await opening;
    await drills.waitForLoadState();
    const link = drills.url();
    await monitor.settled();
    await drills.close();
    await page.goto(link);
    await checkpoint("quorum-drill");
    await page.getByLabel(t("Your share")).fill(shares[0] ?? "");
    await page.getByRole("button", { name: t("Answer with this share") }).click();
    await quorum.expectMessage("Your answer was recorded.");
    await checkpoint("quorum-drill-answered");
    await quorum.expand("Delete this drill");
    await page.getByRole("button", { name: t("Answer with this share") }).click();
    await quorum.expectMessage("That’s not a share.");
    await checkpoint("quorum-drill-unfolded");
    await page.goto("/quorum/redeal");
    await checkpoint("quorum-redeal");
    await page.getByLabel(t("Your share")).fill(shares[0] ?? "");
    await page.getByLabel(t("Names of the people who get a new share")).fill("Dora\nEmma");
    await page.getByLabel(t("Their public keys")).fill([AGE, AGE].join("\n"));
    await page.getByLabel(t("Approvals needed")).fill("2");
    await quorum.press("Make the request");
    await quorum.expectMessage("The key on line 2 is already in the list.");
    await checkpoint("quorum-redeal-same-key");
    await page.getByLabel(t("Your share")).fill(shares[0] ?? "");
    await page.getByLabel(t("Their public keys")).fill([AGE, OTHER_AGE].join("\n"));
    await quorum.press("Make the request");
    const request = page.url();
    const [cookie] = await page.context().cookies(request);
    await page.context().clearCookies();
    await page.goto(request);
    await checkpoint("quorum-redeal-agree");
    await page.getByLabel(t("Your share")).fill(shares[1] ?? "");
    await quorum.press(/^Approve$/);
    if (cookie) await page.context().addCookies([cookie]);
    await page.goto(request);
    await checkpoint("quorum-redeal-ready");
    await quorum.press("Replace the shares");
    await checkpoint("quorum-redeal-shares");
    await quorum.press("Remove my share from this page");
    await checkpoint("quorum-redeal-not-removed");
    await page.goto(link);
    await checkpoint("quorum-drill-outdated");
  },

  async "quorum with a vault"(visitor, checkpoint) {
    const { quorum, quorumRequest, vault, page, monitor } = visitor;
    await SecurityKey.plugIn(page, { ...KINDS["this device"], hasPrf: true });
    await visitor.signInByEmail("dev@example.org");
    await visitor.addKey();
    await quorum.open();
    await quorum.type({ key: KEY, custodians: 5, needed: 3, names: ["Ada", "Ben", "Carmen", "Dev", "Elin"] });
    await page.getByLabel(t("What the account is for")).fill("Domain registrar");
    const shares = await quorum.deal();
    await checkpoint("quorum-handout");
    await quorum.keep("Dev");
    await expect(vault.unlockDialog).toBeVisible();
    await checkpoint("quorum-keep");
    await vault.clickButton("Create a vault", vault.unlockDialog);
    await vault.clickButton("I’ve saved it");
    await vault.clickButton("Use my passkey");
    await expect(quorum.cards.nth(3).locator(".pill")).toBeVisible();
    await quorum.cards.nth(1).locator("summary").click();
    await checkpoint("quorum-kept");

    await quorumRequest.open();
    await checkpoint("quorum-ask-passkey");
    const devsCookies = await page.context().cookies();
    await page.context().clearCookies();
    await visitor.signInByEmail();
    await quorumRequest.open();
    await vault.clickButton("Paste or scan it");
    await page.getByRole("button", { name: t("Scan a QR code") }).click();
    await checkpoint("quorum-scan");
    await page.keyboard.press("Escape");
    await quorumRequest.ask(shares[0] ?? "", "The domain expires tonight and I need to renew it.");
    const sessionPage = new QuorumSessionPage(page, monitor, page.url());
    await page.context().clearCookies();
    await page.context().addCookies(devsCookies);
    await sessionPage.open();
    await checkpoint("quorum-agree-passkey");
    await sessionPage.press("Decline");
    await checkpoint("quorum-declined");
  },

  async "quorum request"(visitor, checkpoint) {
    const { quorum, quorumRequest, page, monitor } = visitor;
    await quorum.open();
    await quorum.type({ key: KEY, custodians: 5, needed: 3 });
    const shares = await quorum.deal();
    await quorumRequest.open();
    await checkpoint("quorum-ask");
    await quorumRequest.ask((shares[0] ?? "").slice(0, 51));
    await checkpoint("quorum-ask-bad-share");
    await quorumRequest.ask(
      shares[0] ?? "",
      "The domain of the whole house expires tonight, and nobody else can renew it",
    );
    await checkpoint("quorum-asked");
    const path = new URL(page.url()).pathname;
    const [cookie] = await page.context().cookies(page.url());
    await page.context().clearCookies();
    const sessionPage = new QuorumSessionPage(page, monitor, path);
    await sessionPage.open();
    await checkpoint("quorum-agree");
    await sessionPage.expand("Send your share encrypted");
    await checkpoint("quorum-agree-unfolded");
    await sessionPage.approve(shares[0] ?? "");
    await checkpoint("quorum-agree-twice");
    await sessionPage.approve(shares[1] ?? "");
    await checkpoint("quorum-agree-joined");
    await sessionPage.followLink("Enter another share in this browser");
    await sessionPage.expand("Send your share encrypted");
    const tek = (await sessionPage.tek.innerText()).trim();
    await sessionPage.approveEncrypted(execFileSync("age", ["-a", "-r", tek], { input: "junk", encoding: "utf8" }));
    await checkpoint("quorum-agree-waits");
    if (cookie) await page.context().addCookies([cookie]);
    await sessionPage.open();
    await checkpoint("quorum-asked-rejected");
    await page.context().clearCookies();
    await sessionPage.open();
    await sessionPage.approve(shares[2] ?? "");
    await checkpoint("quorum-agree-complete");
    if (cookie) await page.context().addCookies([cookie]);
    await sessionPage.open();
    await checkpoint("quorum-code");
    await sessionPage.press("End this request");
    await checkpoint("quorum-ended");
    await sessionPage.open();
    await checkpoint("quorum-over");
    await new QuorumSessionPage(page, monitor, "/quorum/AAAAAAAAAAAAAAAAAAAAAA").open();
    await checkpoint("quorum-unknown");

    await visitor.signInByEmail();
    await quorumRequest.open();
    await quorumRequest.ask(shares[0] ?? "");
    const ownRequest = page.url();
    await page.goto("/sign-out");
    await page
      .getByRole("main")
      .getByRole("button", { name: t("Sign out") })
      .click();
    await page.waitForURL("/sign-in");
    await page.goto(ownRequest);
    await checkpoint("quorum-signed-out");
  },
};
