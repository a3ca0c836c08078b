// Forms for codes submit themselves as soon as the code is complete, unless the user has disabled that.
import { expect, test } from "../../fixtures/test.ts";
import { texts } from "../../pages/texts.ts";

test("complete code is submitted automatically until the user switches that off", async ({ visitor }) => {
  const { emailCode, page } = visitor;
  const code = await visitor.requestEmailCode();
  const wrong = code === "111111" ? "222 222" : "111 111";
  await expect(emailCode.code).toHaveAccessibleDescription("The code is submitted after its last digit.");
  await emailCode.navigate(() => emailCode.code.pressSequentially(wrong));
  await emailCode.expectMessage(texts.wrongCode);

  await emailCode.expand(texts.codeHelp);
  await page.getByLabel("Submit automatically").uncheck();
  await emailCode.reload();
  await expect(emailCode.code).not.toHaveAccessibleDescription(/submitted/);
  const posts = emailCode.monitor.posts();
  // The second input would be lost if the first one submitted the form.
  await emailCode.code.fill(wrong);
  await emailCode.code.fill(code);
  await emailCode.press("Verify");
  await emailCode.expectHeading(texts.addressConfirmed);
  expect(emailCode.monitor.posts()).toBe(posts + 1);
});
