// App passwords: creation, use with forward auth, and removal.
import { expect, test } from "../../fixtures/test.ts";
import { ADA } from "../../pages/visitor.ts";

const HOST = "calendar.postern.localhost";

test.use({ rules: `[[rule]]\nhosts = "${HOST}"\nlevel = 1\nwho = "everyone"\n`, ignoreHTTPSErrors: true });

test("app password passes forward auth until it is removed", async ({ visitor, portal, request }) => {
  const { account, appPassword } = visitor;
  await visitor.signInByEmail();
  await account.show("Security");
  const passwords = account.devices.filter({ has: account.page.getByText("App password", { exact: true }) });
  await expect(passwords).toHaveCount(0);
  await account.followLink("Create app password");
  // The only application is preselected.
  await appPassword.create("Calendar");
  await appPassword.expectMessage("This app password is shown only once.");
  const password = (await appPassword.value.textContent()) ?? "";
  expect(password).toMatch(/^postern_[\w-]{64}$/);
  await appPassword.followLink("I’ve saved it");
  await expect(passwords).toContainText(["Calendar"]);
  expect(await account.page.content()).not.toContain(password);

  // Simulates the reverse proxy's forward auth request.
  const gate = `${portal.origin.replace("mfa.postern.localhost", "127.0.0.1")}/api/v1/forward-auth`;
  const headers = {
    "x-forwarded-method": "PROPFIND",
    "x-forwarded-proto": "https",
    "x-forwarded-host": HOST,
    "x-forwarded-uri": "/ada/",
    authorization: `Basic ${Buffer.from(`ada:${password}`).toString("base64")}`,
  };
  const allowed = await request.get(gate, { headers });
  expect(allowed.status()).toBe(200);
  expect(allowed.headers()).toMatchObject({ "remote-email": ADA, "remote-level": "1", authorization: "" });

  await account.reload();
  await expect(passwords).toContainText("Used just now · 127.0.0.1");
  await account.press("Remove app password: Calendar");
  await account.expectMessage("The app password has been removed.");
  const refused = await request.get(gate, { headers });
  expect(refused.status()).toBe(401);
  expect(refused.headers()["www-authenticate"]).toContain(`realm="${HOST}"`);
});
