// Requests from other sites and malformed requests are refused with an explanation, and change nothing.
import { expect, test } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";

test("cross-origin form gets 403 and does not end the session", async ({ visitor, portal }) => {
  const { overview, page } = visitor;
  await visitor.confirmAddress();
  const trap = `<!DOCTYPE html><form method="post" action="${portal.origin}/forms/session/end"><button>Win a prize</button></form>`;
  visitor.monitor.allowOrigin("http://elsewhere.example");
  await page.route("http://elsewhere.example/", (route) => route.fulfill({ contentType: "text/html", body: trap }));
  const foreignSite = visitor.at("http://elsewhere.example/");
  await foreignSite.open();
  await foreignSite.press("Win a prize");
  await foreignSite.expectHeading(texts.foreignForm);
  expect(visitor.monitor.document(page).status).toBe(403);
  await foreignSite.followLink(texts.home);
  await overview.expectLevel(1, "email only");
});

test("oversized form gets 413, a duplicate field gets 400, and no email is sent", async ({ visitor }) => {
  const { emailCode, outbox, page } = visitor;
  await emailCode.open();
  await emailCode.fillUnrestricted(emailCode.address, "a".repeat(70_000));
  await emailCode.press("Send code");
  await emailCode.expectHeading(texts.tooLarge);
  expect(visitor.monitor.document(page).status).toBe(413);
  await emailCode.open();
  await emailCode.address.fill("ada@example.org");
  await emailCode.address.evaluate((input) => input.after(input.cloneNode()));
  await emailCode.press("Send code");
  await emailCode.expectHeading(texts.unreadable);
  expect(visitor.monitor.document(page).status).toBe(400);
  expect(page.url()).not.toContain("?");
  await emailCode.followLink(texts.home);
  await outbox.open();
  await expect(outbox.emails).toHaveCount(0);
});

test("markup in a field is escaped", async ({ visitor: { emailCode, page } }) => {
  await emailCode.open();
  const typed = `"><script>document.title='x'</script>@example.org`;
  await emailCode.requestCode(typed);
  await expect(emailCode.address).toHaveValue(typed);
  await expect(page).toHaveTitle("Error: Email code · Postern");
});

test("127.0.0.1 redirects to localhost, and an unknown host gets 421", async ({ visitor, portal }) => {
  const { overview, page } = visitor;
  const numbers = portal.origin.replace("localhost", "127.0.0.1");
  visitor.monitor.allowOrigin(numbers);
  await overview.navigate(() => page.goto(`${numbers}/email-code`));
  await expect(page).toHaveURL(`${portal.origin}/email-code`);
  const response = await page.request.get(portal.origin, { headers: { host: "evil.example" } });
  expect(response.status()).toBe(421);
});
