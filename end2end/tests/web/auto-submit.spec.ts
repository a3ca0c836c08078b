// Forms for codes submit themselves as soon as the code is complete, unless the user has disabled that.
import { TotpApp } from "../../fixtures/authenticator.ts";
import { expect, test } from "../../fixtures/test.ts";
import { texts } from "../../pages/texts.ts";

test("complete code is submitted automatically until the user switches that off", async ({ visitor: { totp, page } }) => {
  await totp.open();
  await totp.choose();
  const app = new TotpApp(await totp.key());
  const autoSubmit = page.getByLabel("Submit automatically after 6 digits");
  await expect(autoSubmit).toBeChecked();
  const code = app.now();
  const head = code.slice(0, 3);
  const tail = code.slice(3);
  await totp.code.pressSequentially(`${head} ${tail.slice(0, 2)}`);
  await totp.navigate(() => totp.code.pressSequentially(tail.slice(2)));
  await totp.expectEnrolled();
  await totp.reveal(texts.manage);

  await expect(autoSubmit).toBeChecked();
  await autoSubmit.uncheck();
  await totp.reload();
  await totp.reveal(texts.manage);
  await expect(autoSubmit).not.toBeChecked();
  const posts = totp.monitor.posts();
  // The second input would be lost if the first one submitted the form.
  await totp.code.fill(app.wrong());
  await totp.code.fill(app.next());
  await totp.press("Verify");
  await totp.expectMessage(texts.accepted);
  expect(totp.monitor.posts()).toBe(posts + 1);
});
