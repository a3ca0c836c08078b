// All results of a code from an authenticator app, and everything that can be done with the app.
import { App, USUAL } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import type { Visitor } from "../pages/visitor.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

async function pairs({ totp }: Visitor): Promise<App> {
  await totp.open();
  await totp.choose();
  const app = new App(await totp.key());
  await totp.type(app.now());
  await totp.isPaired();
  return app;
}

test("while unconfirmed, a wrong code is told from a clock that is off and a setting that was ignored", async ({ visitor: { totp } }) => {
  await totp.open();
  await totp.choose({ algorithm: "SHA256", digits: 6, period: 30 });
  const app = new App(await totp.key(), { algorithm: "SHA256", digits: 6, period: 30 });
  await totp.type("");
  await totp.says(texts.noCode);
  await totp.type("12345");
  await totp.says("That is not a code from the app.", "6 digits and nothing else");
  await totp.type(app.wrong());
  await totp.says(texts.wrongCode);
  await expect(totp.page.getByText("4 attempts left before you have to wait.")).toBeVisible();
  await totp.type(app.ahead(120));
  // A time step may end between generating the code and judging it.
  await totp.says(/Your phone’s clock is about (2 minutes|90 seconds) ahead\./);
  await totp.type(app.ahead(-600));
  await totp.says(/Your phone’s clock is about 1[01] minutes behind\./);
  await totp.type(new App(app.key, USUAL).now());
  await totp.says("Your app does not support these settings: SHA256.", "Start over with SHA1");
  await totp.type(app.now());
  await totp.isPaired();
});

test("five wrong codes begin a wait that is told and counted down; the right one passes after it, not in it", async ({ visitor: { totp, page }, portal }) => {
  await page.clock.install();
  await totp.open();
  await totp.choose();
  const app = new App(await totp.key());
  for (let tries = 0; tries < 5; tries++) await totp.type(app.wrong());
  await totp.says("Too many wrong codes.", /Wait \d+ seconds/);
  await totp.type(app.now());
  await totp.says("Too many wrong codes.", /Wait \d+ seconds/);
  portal.clock.advance(COOLDOWN_SECONDS);
  await page.clock.fastForward(COOLDOWN_SECONDS * 1000);
  await expect(page.getByText("You can try again now.")).toBeVisible();
  await totp.type(app.ahead(COOLDOWN_SECONDS));
  await totp.isPaired();
});

test("each code opens once, and once paired nothing is told of near codes", async ({ visitor }) => {
  const { totp } = visitor;
  await totp.open();
  await totp.choose();
  const app = new App(await totp.key());
  const first = app.now();
  await totp.type(first);
  await totp.says(texts.accepted);
  await totp.type(first);
  await totp.says(texts.usedCode, /Wait about \d+ seconds? for the next one\.|Enter the one that your app shows now\./);
  await totp.type(app.next());
  await totp.says(texts.accepted);
  await totp.type(app.ahead(300));
  await totp.says(texts.wrongCode);
});

test("a paired app is renamed and removed", async ({ visitor }) => {
  const { totp, overview } = visitor;
  const app = await pairs(visitor);
  await totp.rename("<b>Ada's</b> \"phone\" & more");
  await totp.says(texts.nameSaved);
  await expect(totp.fact("Name")).toHaveText("<b>Ada's</b> \"phone\" & more");
  await totp.rename("x".repeat(41));
  await totp.says("That name can’t be used.");
  await expect(totp.page.getByLabel("New name")).toHaveValue("x".repeat(41));
  await totp.rename("Pocket");
  await expect(totp.fact("Name")).toHaveText("Pocket");
  await totp.remove();
  await totp.says(texts.totpRemoved);
  await totp.hasHeading(texts.setUpTotp);
  await overview.open();
  await overview.isAt(0, "no email address confirmed yet");
  await totp.open();
  await totp.choose();
  await totp.type(app.now());
  await totp.says(texts.wrongCode);
});

test("starting over makes a new key and forgets the old one", async ({ visitor: { totp } }) => {
  await totp.open();
  await totp.choose();
  const old = new App(await totp.key());
  await totp.startOver();
  await totp.choose();
  const fresh = new App(await totp.key());
  expect(fresh.key).not.toBe(old.key);
  await totp.type(old.now());
  await totp.says(texts.wrongCode);
  await totp.type(fresh.now());
  await totp.isPaired();
});

test("a setting out of range is refused and stays to be corrected", async ({ visitor: { totp } }) => {
  await totp.open();
  for (const period of [29, 61, 0, 999]) {
    await totp.choose({ algorithm: "SHA512", digits: 8, period });
    await totp.says(texts.badSetting);
    await expect(totp.page.getByLabel("Seconds between codes")).toHaveValue(String(period));
    await expect(totp.page.getByLabel("SHA512")).toBeChecked();
  }
});

test("a tab that still shows the first page cannot replace an app that another tab paired", async ({ visitor }) => {
  await visitor.totp.open();
  const late = await visitor.inAnotherTab();
  await late.totp.open();
  const app = await pairs(visitor);
  await late.totp.choose();
  await late.totp.isPaired();
  await late.totp.type(app.next());
  await late.totp.says(texts.accepted);
});

test("two tabs show one and the same key, and the one that comes second with a code is told it is used", async ({ visitor }) => {
  await visitor.totp.open();
  await visitor.totp.choose();
  const other = await visitor.inAnotherTab();
  await other.totp.open();
  expect(await other.totp.key()).toBe(await visitor.totp.key());
  const code = new App(await visitor.totp.key()).now();
  await visitor.totp.type(code);
  await visitor.totp.isPaired();
  await other.totp.type(code);
  await other.totp.isPaired();
  await other.totp.says(texts.usedCode);
});

test("the key is copied without the spaces it is shown with", async ({ visitor: { totp, page } }) => {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await totp.open();
  await totp.choose();
  await page.getByRole("button", { name: texts.copyKey }).click();
  await expect(page.getByText("Copied.")).toBeVisible();
  // Pages of the portal may not read the clipboard, so the key is pasted into a field.
  await totp.code.press("ControlOrMeta+v");
  await expect(totp.code).toHaveValue((await totp.key()).replaceAll(" ", ""));
});
