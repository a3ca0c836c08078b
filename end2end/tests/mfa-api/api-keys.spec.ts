// API keys: created by an account or requested by email, with a secret that is shown once, and disabled.
import { execFileSync } from "node:child_process";
import { expect, test } from "../../fixtures/test.ts";
import { ADA, type Visitor } from "../../pages/visitor.ts";
import type { Pair } from "../../pages/api-keys.ts";

const SECRET = /^[A-Za-z0-9+/]{43}=$/;

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test(
    "one click and the calls as shown lead from the list of keys to a verified code",
    { tag: "@slow" },
    async ({ visitor }) => {
      const { apiKeys, apiSecret } = visitor;
      await visitor.signInByEmail();
      await apiKeys.open();

      await apiKeys.create("Support portal");
      await apiSecret.expectHeading("Your key for Support portal");

      const { key, secret } = await apiSecret.pair();
      const [enrol, verify, remove] = await apiSecret.calls.allTextContents();
      const script = [enrol, verify, remove, verify].join("\necho '<end>'\n");
      const env = { PATH: process.env.PATH, API_KEY: key, API_SECRET: secret };
      const output = execFileSync("sh", ["-ec", script], { env, encoding: "utf8", stdio: "pipe" });
      const [enrolled, verified, removed, afterRemoval] = output.split("<end>\n");
      expect(enrolled).toContain("otpauth://totp/");
      expect(verified).toContain('"Valid"');
      expect(removed).toBe("");
      expect(afterRemoval).toContain('"status":404');

      await apiSecret.confirmSaved();
      await expect(apiKeys.row(key)).toContainText("Support portal");
    },
  );

  test("API key issued to a verified email address works until it is disabled", async ({ visitor }) => {
    const { overview, apiKeys, apiSecret, disableApiKey, page } = visitor;
    await overview.open();
    await overview.followLink("MFA API keys");
    await apiKeys.expectHeading("MFA API keys");
    await apiKeys.requestCode(ADA);
    await apiKeys.type(await visitor.readCode());
    await apiKeys.expectMessage("Email address confirmed.");
    await apiKeys.press("Email me a key");
    await apiKeys.expectMessage("We sent you a key.");
    const key = await visitor.readKey();
    await apiKeys.activate(key);
    await apiSecret.expectHeading("Your new API key");
    await expect(page.getByText("Shown only once")).toBeVisible();
    const pair = await apiSecret.pair();
    expect(pair.key).toBe(key);
    expect(pair.secret).toMatch(SECRET);
    expect(await apiStatus(visitor, pair)).toBe(200);

    await apiSecret.confirmSaved();
    await expect(apiKeys.row(key)).toContainText("0 users · Used just now");
    await apiKeys.reload();
    const matchingResponses = visitor.monitor.responses.filter(({ body }) => body.includes(pair.secret));
    expect(matchingResponses.map(({ url, method }) => `${method} ${new URL(url).pathname}`)).toEqual([
      "POST /forms/api-keys/activate",
    ]);

    await apiKeys.startDisabling(key);
    await disableApiKey.expectHeading(`Disable key ${key.slice(0, 8)}…`);
    await expect(page.getByText("You can’t undo this.")).toBeVisible();
    await disableApiKey.confirm();
    await apiKeys.expectMessage("The key was disabled.");
    await apiKeys.expectState(key, "Disabled");
    expect(await apiStatus(visitor, pair)).toBe(401);
  });
});

test("copy button puts the secret on the clipboard", { tag: "@slow" }, async ({ visitor }) => {
  const { rotateApiKey, page } = visitor;
  await visitor.signInByEmail();
  const pair = await visitor.createApiKey();

  await page.getByRole("button", { name: "Copy: API secret" }).click();
  await expect(page.getByRole("status").filter({ hasText: "Copied" })).toHaveCount(1);

  await rotateApiKey.open();
  const field = page.getByLabel("Old API secret");
  await field.focus();
  await page.keyboard.press("ControlOrMeta+v");
  await expect(field).toHaveValue(pair.secret);
  await expect(field).toHaveAttribute("type", "password");
});

/** Returns the status of an API call with this key and secret. */
async function apiStatus({ page }: Visitor, { key, secret }: Pair): Promise<number> {
  const headers = { "x-mfa-apikey": key, "x-mfa-apisecret": secret };
  const response = await page.request.post("/api/v1/mfa/totp", { headers, data: {} });
  return response.status();
}
