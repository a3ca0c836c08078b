// All results of an email code.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";
import { COOLDOWN_SECONDS } from "../fixtures/clock.ts";

/** Returns a code that differs in the last digit. */
const wrong = (code: string) => code.slice(0, -1) + ((Number(code.at(-1)) + 1) % 10);

test("an address that is none is told so, and stays to be corrected", async ({ visitor: { emailCode } }) => {
  await emailCode.open();
  for (const [typed, told] of [
    ["", "Enter your email address."],
    ["ada", texts.notAnAddress],
    ["ada@localhost", texts.notAnAddress],
    ["ada@example.org\u0000", texts.notAnAddress],
    ["jürgen@example.org", texts.notAscii],
    [`${"a".repeat(65)}@example.org`, "That address is too long."],
  ] as const) {
    await emailCode.askFor(typed);
    await emailCode.says(told);
    await expect(emailCode.address).toHaveAttribute("aria-invalid", "true");
    if (!typed.includes("\u0000")) await expect(emailCode.address).toHaveValue(typed);
  }
});

test("a wrong code costs a try and one that is none does not; the right one still opens", async ({ visitor }) => {
  const { emailCode } = visitor;
  const code = await visitor.asksForCode();
  await emailCode.type("");
  await emailCode.says(texts.noCode);
  await emailCode.type("12345");
  await emailCode.says(texts.notAnEmailCode, "6 digits and nothing else");
  await emailCode.type(wrong(code));
  await emailCode.says(texts.wrongCode);
  await expect(emailCode.page.getByText("4 attempts left.")).toBeVisible();
  await expect(emailCode.code).toHaveAttribute("aria-invalid", "true");
  await expect(emailCode.code).toHaveValue("");
  await emailCode.type(` ${code.slice(0, 3)}-${code.slice(3)} `);
  await emailCode.says(texts.accepted);
});

test("five wrong tries make a code void, even the right one then; another address needs the same pause", async ({ visitor }) => {
  const { emailCode } = visitor;
  const code = await visitor.asksForCode();
  for (const left of ["4 attempts", "3 attempts", "2 attempts", "1 attempt"]) {
    await emailCode.type(wrong(code));
    await expect(emailCode.page.getByText(`${left} left.`)).toBeVisible();
  }
  const late = await visitor.inAnotherTab();
  await late.emailCode.open();
  await emailCode.type(wrong(code));
  await emailCode.says(texts.codeVoid, "Send a new code.");
  await expect(emailCode.code).toHaveCount(0);
  await late.emailCode.type(code);
  await late.emailCode.says(texts.codeVoid);
  await emailCode.useAnotherAddress();
  await emailCode.askFor("grace@example.org");
  await emailCode.says(texts.sentAMomentAgo, /You can send a new code in \d+ seconds/);
});

test("a new code comes after a pause that is shown, and kills the old one", async ({ visitor, portal }) => {
  await visitor.page.clock.install();
  const { emailCode, outbox } = visitor;
  const old = await visitor.asksForCode();
  await emailCode.resend();
  await emailCode.says(texts.sentAMomentAgo, /in \d+ seconds/);
  // The page counts down by itself.
  portal.clock.advance(COOLDOWN_SECONDS);
  await visitor.page.clock.fastForward(COOLDOWN_SECONDS * 1000);
  await emailCode.says(texts.sendNow);
  await emailCode.resend();
  await emailCode.says(texts.sentAnew);
  const fresh = await visitor.readsCode();
  expect(fresh).not.toBe(old);
  await emailCode.type(old);
  await emailCode.says(texts.wrongCode);
  await emailCode.type(fresh);
  await emailCode.says(texts.accepted);
  await outbox.open();
  await expect(outbox.letters).toHaveCount(2);
});

test("another address may be given before the first one is proved, and the first code is void", async ({ visitor, portal }) => {
  const { emailCode } = visitor;
  const code = await visitor.asksForCode("ada@example.org");
  await emailCode.useAnotherAddress();
  await emailCode.hasHeading(texts.askForAddress);
  await emailCode.back();
  await emailCode.reload();
  await emailCode.hasHeading(texts.askForAddress);
  await emailCode.askFor("not yet");
  await expect(emailCode.address).toHaveValue("not yet");
  portal.clock.advance(COOLDOWN_SECONDS);
  await emailCode.askFor("grace@example.org");
  await emailCode.type(code);
  await emailCode.says(texts.wrongCode);
});

test("a code works in the browser that asked, and in no other", async ({ visitor, newVisitor }) => {
  const code = await visitor.asksForCode();
  const other = await newVisitor();
  await other.asksForCode("eve@example.org");
  await other.emailCode.type(code);
  await other.emailCode.says(texts.wrongCode);
  await visitor.emailCode.type(code);
  await visitor.emailCode.says(texts.accepted);
});
