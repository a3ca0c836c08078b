// Security keys of every type, and everything that can go wrong with them.
import { KINDS, SecurityKey } from "../fixtures/security-key.ts";
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

for (const [what, kind] of Object.entries(KINDS)) {
  test(`${what} is registered and opens the door again and again`, async ({ visitor: { securityKeys: keys, page } }) => {
    await SecurityKey.plugIn(page, kind);
    await keys.open();
    await keys.hasHeading("Register a security key");
    await keys.register();
    await keys.says("Security key 1 is registered.");
    await keys.hasHeading(texts.tryKey);
    await expect(page.getByText(texts.secondKey)).toBeVisible();
    await expect(keys.fact("Last used at")).toHaveText("not used yet");
    for (let times = 0; times < 3; times++) {
      await keys.try();
      await keys.says("Security key 1 works.");
    }
    const verified = "hasUserVerification" in kind;
    await keys.says(verified ? texts.keyVerified : texts.keyTouched);
    await expect(keys.fact("User check")).toContainText(verified ? "PIN, fingerprint or face" : "touch only");
  });
}

test("the key lifts the level to three, and the session gets a new id", async ({ visitor, newVisitor, portal }) => {
  const { securityKeys: keys, overview, page } = visitor;
  await visitor.provesAddress();
  await SecurityKey.plugIn(page);
  await keys.open();
  await keys.register();
  const [before] = await page.context().cookies();
  await keys.try();
  await overview.open();
  await expect(page.getByRole("region", { name: "Your session" })).toContainText("Level 3 of 3");
  await expect(overview.door("Security key")).toContainText(/Verified at \d\d:\d\d/);
  const thief = await newVisitor();
  await thief.page.context().addCookies([{ name: "postern", value: before?.value ?? "", url: portal.origin }]);
  await thief.overview.open();
  await thief.overview.hasHeading(texts.sessionEnded);
});

test("a key may verify its holder at one time and not at another", async ({ visitor: { securityKeys: keys, page } }) => {
  const first = await SecurityKey.plugIn(page, KINDS["a USB key with a PIN"]);
  await keys.open();
  await keys.register();
  await keys.try();
  await keys.says(texts.keyVerified);
  // The user is not recognised: the browser itself reports the refusal.
  await first.recognises(false);
  await keys.tryInVain();
  await keys.says("No key answered.");
  await first.recognises(true);
  await keys.try();
  await keys.says("works.");
});

test("a key that is registered is not registered again", async ({ visitor: { securityKeys: keys, page } }) => {
  await SecurityKey.plugIn(page);
  await keys.open();
  await keys.register();
  await keys.registerInVain();
  await keys.says(texts.alreadyRegistered);
  await expect(keys.keys).toHaveCount(1);
});

test("a copy is told by its count and refused, and the key itself goes on", async ({ visitor: { securityKeys: keys, page } }) => {
  const key = await SecurityKey.plugIn(page);
  await keys.open();
  await keys.register("Blue key");
  await keys.try();
  await keys.try();
  const [{ signCount } = { signCount: 0 }] = await key.credentials();
  await key.becomesACopyTakenAt(1);
  await keys.try();
  await keys.says("There may be a copy of Blue key.", "we did not accept it");
  await key.becomesACopyTakenAt(signCount);
  await keys.try();
  await keys.says("Blue key works.");
});

test("keys are renamed and removed, and a removed key comes back", async ({ visitor: { securityKeys: keys, page } }) => {
  const first = await SecurityKey.plugIn(page);
  await keys.open();
  await keys.register("First");
  await first.pullOut();
  const second = await SecurityKey.plugIn(page, { transport: "nfc" });
  await keys.register("Second");
  await keys.try();
  await keys.says("Second works.");
  await expect(page.getByText(texts.secondKey)).toHaveCount(0);

  const odd = `<b>Ada's</b> "key" & more`;
  await keys.rename("First", odd);
  await keys.says(texts.nameSaved);
  await expect(keys.keys.getByRole("heading")).toHaveText([odd, "Second"]);
  await keys.rename("Second", "x".repeat(41));
  await keys.says("That name can’t be used.");
  await expect(page.getByLabel("New name").nth(1)).toHaveValue("x".repeat(41));
  await keys.register(" ");
  await keys.says("That name can’t be used.");

  await keys.remove("Second");
  await keys.says(texts.keyRemoved);
  await keys.hasHeading(texts.tryKey);
  await keys.register("Second again");
  await keys.try();
  await keys.says("Second again works.");
  expect(await second.credentials()).toHaveLength(2);
});

test("two tabs register and sign in at once, and each finishes", async ({ visitor }) => {
  const other = await visitor.inAnotherTab();
  await SecurityKey.plugIn(visitor.page, KINDS["a USB key with a PIN"]);
  await SecurityKey.plugIn(other.page, { transport: "nfc" });
  const [here, there] = [visitor.securityKeys, other.securityKeys];
  await here.open();
  await there.open();
  await here.name.fill("Here");
  const registerHere = await here.holdsAfterAsking("register");
  await there.page.bringToFront();
  await there.register("There");
  await there.says("There is registered.");
  await registerHere();
  await here.says("Here is registered.");

  const tryHere = await here.holdsAfterAsking("try");
  await there.page.bringToFront();
  await there.try();
  await there.says("There works.");
  await tryHere();
  await here.says("Here works.");
});

test("an answer opens once: sent again, it is too late", async ({ visitor: { securityKeys: keys, page } }) => {
  await SecurityKey.plugIn(page, { transport: "internal" });
  await keys.open();
  await keys.register();
  const sent = page.waitForRequest((request) => request.url().endsWith("/forms/security-keys/authenticate"));
  await keys.try();
  const answer = new URLSearchParams((await sent).postData() ?? "").get("answer") ?? "";
  await page.locator("form[data-ceremony=get] [name=answer]").evaluate((field, value) => ((field as HTMLInputElement).value = value), answer);
  await keys.arrives(() => page.locator("form[data-ceremony=get]").evaluate((form) => (form as HTMLFormElement).submit()));
  await keys.says("That request to your security key has expired.");
});

test("an answer cut short is told, and nothing is lost", async ({ visitor: { securityKeys: keys, page } }) => {
  await SecurityKey.plugIn(page);
  await keys.open();
  await page.route("**/api/v1/security-keys/*", async (route) => route.fulfill({ response: await route.fetch(), body: "{" }));
  await keys.registerInVain();
  await keys.says(texts.away);
  await page.unroute("**/api/v1/security-keys/*");
  await keys.register();
  await keys.says("is registered.");
});

test("a browser that knows no keys says so", async ({ visitor: { securityKeys: keys, page } }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "PublicKeyCredential"));
  await keys.open();
  await keys.says(texts.unsupportedKey);
  await expect(page.getByRole("button", { name: texts.registerKey })).toHaveCount(0);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the page says what is missing and what works instead", async ({ visitor: { securityKeys: keys, overview, page } }) => {
    await keys.open();
    await keys.says(texts.noScripts, texts.othersWithoutScripts);
    await expect(page.getByRole("button", { name: texts.registerKey })).toHaveCount(0);
    await keys.followLink(texts.chooseAnother);
    await overview.hasHeading(texts.walkthrough);
  });
});
