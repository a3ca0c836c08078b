// Forms for codes submit themselves as soon as the code is complete, unless the user has disabled that.
import { App } from "../fixtures/authenticator.ts";
import { expect, test } from "../fixtures/test.ts";

test("a whole code is submitted by itself until the person switches that off", async ({ visitor: { totp, page } }) => {
  await totp.open();
  await totp.choose();
  const app = new App(await totp.key());
  const byItself = page.getByLabel("Submit automatically after 6 digits");
  await expect(byItself).not.toBeChecked();
  await byItself.check();
  const [head, tail] = [app.now().slice(0, 3), app.now().slice(3)];
  await totp.code.pressSequentially(`${head} ${tail.slice(0, 2)}`);
  await totp.arrives(() => totp.code.pressSequentially(tail.slice(2)));
  await totp.isPaired();

  await expect(byItself).toBeChecked();
  await byItself.uncheck();
  await totp.reload();
  await expect(byItself).not.toBeChecked();
  await totp.type(app.next());
});
