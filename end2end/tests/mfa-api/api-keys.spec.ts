// API keys: requested by email, activated for a secret that is shown once, and disabled.
import { expect, test } from "../../fixtures/test.ts";
import { ADA, type Visitor } from "../../pages/visitor.ts";
import type { Pair } from "../../pages/clients.ts";

const SECRET = /^[A-Za-z0-9+/]{43}=$/;

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("API key issued to a verified email address works until it is disabled", async ({ visitor }) => {
    const { overview, clients, clientSecret, disableClient, page } = visitor;
    await overview.open();
    await overview.followLink("API keys");
    await clients.expectHeading("API keys");
    await clients.requestCode(ADA);
    await clients.type(await visitor.readCode());
    await clients.expectMessage("Email address confirmed.");
    await clients.press("Email me a key");
    await clients.expectMessage("We sent you a key.");
    const key = await visitor.readKey();
    await clients.activate(key);
    await clientSecret.expectHeading("Save your API secret");
    await clientSecret.expectMessage("This secret is shown only once.");
    const pair = await clientSecret.pair();
    expect(pair.key).toBe(key);
    expect(pair.secret).toMatch(SECRET);
    await expect(clientSecret.example).toContainText(`x-mfa-apikey: ${key}`);
    expect(await apiStatus(visitor, pair)).toBe(200);

    await clientSecret.confirmSaved();
    await clients.expectState(key, "active");
    await expect(clients.row(key)).toContainText("0 users with an authenticator app, 0 with a security key, no failed attempts");
    await clients.reload();
    const matchingResponses = visitor.monitor.responses.filter(({ body }) => body.includes(pair.secret));
    expect(matchingResponses.map(({ url, method }) => `${method} ${new URL(url).pathname}`)).toEqual(["POST /forms/clients/activate"]);

    await clients.startDisabling(key);
    await disableClient.expectHeading(`Disable key ${key.slice(0, 8)}…`);
    await expect(page.getByText("You can’t undo this.")).toBeVisible();
    await disableClient.confirm();
    await clients.expectMessage("The key was disabled.");
    await clients.expectState(key, "disabled");
    expect(await apiStatus(visitor, pair)).toBe(401);
  });
});

test("copy button puts the secret on the clipboard", { tag: "@slow" }, async ({ visitor }) => {
  const { rotateClient, page } = visitor;
  await visitor.signInByEmail();
  const pair = await visitor.createApiKey();
  await page.getByRole("button", { name: "Copy secret" }).click();
  await expect(page.getByRole("status").filter({ hasText: "Copied." })).toHaveCount(1);
  await rotateClient.open();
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
