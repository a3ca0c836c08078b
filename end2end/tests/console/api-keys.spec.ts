// Tasks with the keys of the MFA API.
import { expect } from "@playwright/test";
import { BRUNO, COMPANY } from "../../visual/company.ts";
import { test } from "../../visual/console.ts";

test.use({ ...COMPANY, settings: { ...COMPANY.settings, POSTERN_FEATURES_MFA_API: "accounts" }, javaScriptEnabled: false });

test("suspend an API key, hand it over and resume it", { tag: "@slow" }, async ({ adminConsole: admin, company }) => {
  await company.joinWithApp(BRUNO);
  const prefix = company.portal.apiKeys("create", BRUNO.address).key?.slice(0, 8);

  await admin.task(async () => {
    await admin.click(admin.section("MFA API keys"));
    await admin.click(admin.link(`Suspend: ${prefix}`));
    await admin.click(admin.button("Suspend"));
  });
  await expect(admin.rows).toHaveText([/bruno@example.org.*0.*Never.*Suspended/]);

  await admin.task(async () => {
    await admin.click(admin.section("MFA API keys"));
    await admin.click(admin.link(`Hand over: ${prefix}`));
    await expect(admin.main).toContainText("bruno@example.org still knows the secret");
    await admin.main.getByRole("radio", { name: /Ada Okafor/ }).check();
    await admin.click(admin.button("Hand over"));
  });
  await expect(admin.rows).toHaveText([/ada@example.org.*Suspended/]);

  await admin.click(admin.link(`Resume: ${prefix}`));
  await expect(admin.main).toContainText("A former owner knows the secret");
  await admin.click(admin.button("Resume"));
  await expect(admin.rows).toHaveText([/Active/]);
});
