// The end of a session, the beginning of a new one, and the browser's navigation buttons.
import { App } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

test("ending a session forgets all that was proved, and a new one begins from there", async ({ visitor }) => {
  const { overview, totp, page } = visitor;
  await visitor.provesAddress();
  await overview.open();
  await overview.isAt(1, "email only");
  const other = await visitor.inAnotherTab();
  await other.totp.open();

  await overview.endSession();
  await overview.hasHeading("You ended this session");
  expect(await page.context().cookies()).toEqual([]);
  await other.totp.press(texts.showQr);
  await other.totp.hasHeading(texts.sessionEnded);
  expect(visitor.watch.document(other.page).status).toBe(401);

  await overview.press(texts.begin);
  await overview.hasHeading(texts.walkthrough);
  await overview.isAt(0, "no email address confirmed yet");
  await totp.open();
  await totp.hasHeading(texts.setUpTotp);
});

test("a cookie nobody knows is not adopted; it is told, with a way on", async ({ visitor, portal }) => {
  const { overview, emailCode, page } = visitor;
  const unknown = { name: "postern", value: "AAAAAAAAAAAAAAAAAAAAAA", url: portal.origin };
  await page.context().addCookies([unknown]);
  await emailCode.open();
  await emailCode.hasHeading(texts.sessionEnded);
  expect(visitor.watch.document(page).status).toBe(401);
  expect((await page.context().cookies())[0]?.value).toBe(unknown.value);
  await emailCode.press(texts.begin);
  await overview.hasHeading(texts.walkthrough);
  expect((await page.context().cookies())[0]?.value).not.toBe(unknown.value);
  await emailCode.open();
  await emailCode.hasHeading(texts.askForAddress);
});

test("the session's id changes when the level rises, and the old one is dead", async ({ visitor, newVisitor, portal }) => {
  await visitor.overview.open();
  const [before] = await visitor.page.context().cookies();
  await visitor.provesAddress();
  const [after] = await visitor.page.context().cookies();
  expect(after?.value).not.toBe(before?.value);
  const thief = await newVisitor();
  await thief.page.context().addCookies([{ name: "postern", value: before?.value ?? "", url: portal.origin }]);
  await thief.overview.open();
  await thief.overview.hasHeading(texts.sessionEnded);
});

test("back, forward and reload send no form a second time", async ({ visitor }) => {
  const { emailCode, overview, page } = visitor;
  await overview.open();
  await overview.leadsOnTo(texts.toEmailCode);
  await emailCode.askFor("ada@example.org");
  await emailCode.type("12345");
  await emailCode.says(texts.notAnEmailCode);
  const posts = visitor.watch.posts();
  expect(posts).toBe(2);
  await emailCode.reload();
  await emailCode.says(texts.notAnEmailCode);
  await emailCode.back();
  await emailCode.arrives(() => page.goForward());
  await emailCode.hasHeading(texts.enterEmailCode);
  expect(visitor.watch.posts()).toBe(posts);
});

test("every page may be loaded anew and says the same", async ({ visitor }) => {
  const { overview, emailCode, totp, clients, rotateClient, disableBySecret, outbox, phone } = visitor;
  await visitor.provesAddress();
  await totp.open();
  await totp.choose();
  const key = await totp.key();
  for (const leaf of [overview, emailCode, totp, clients, rotateClient, disableBySecret, outbox, phone, visitor.at("/session-ended"), visitor.at("/nowhere")]) {
    await leaf.open();
    const heading = await leaf.heading.innerText();
    await leaf.reload();
    await leaf.hasHeading(heading);
  }
  await totp.open();
  expect(await totp.key()).toBe(key);
  await totp.type(new App(key).now());
  await totp.isPaired();
});

test("two tabs ask and answer for one code; the tab that comes second finds the door open", async ({ visitor }) => {
  const code = await visitor.asksForCode();
  const other = await visitor.inAnotherTab();
  await other.emailCode.open();
  await other.emailCode.hasHeading(texts.enterEmailCode);
  await visitor.emailCode.type(code);
  await visitor.emailCode.says(texts.accepted);
  await other.emailCode.type(code);
  await other.emailCode.says(texts.codeUsedElsewhere);
  await other.emailCode.hasHeading(texts.addressConfirmed);
});
