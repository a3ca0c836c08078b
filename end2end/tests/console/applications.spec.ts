// Adding and connecting applications in the admin console.
import { expect } from "@playwright/test";
import { ADMINISTRATOR, BRUNO, COMPANY, type Employee } from "../../visual/company.ts";
import { type AdminConsole, test } from "../../visual/console.ts";

test.use({ ...COMPANY, javaScriptEnabled: false });

const CALLBACK = "https://forge.postern.localhost/callback";

/** Opens another browser with the administrator's session, so that the console's page stays as it is. */
async function secondBrowser({ company, page }: AdminConsole): Promise<Employee> {
  return company.newBrowser(ADMINISTRATOR, { storageState: await page.context().storageState() });
}

/**
 * Signs the administrator in to a client, and redeems the code as the client's server would. Returns the status of the
 * token response.
 */
async function signIn(
  admin: AdminConsole,
  client_id: string,
  client_secret: string,
  redirect_uri = CALLBACK,
): Promise<number> {
  const { page } = await secondBrowser(admin);
  const query = new URLSearchParams({ response_type: "code", scope: "openid", client_id, redirect_uri });
  const authorization = page.waitForRequest((request) => request.url().startsWith(redirect_uri));
  // The client has no server, so the redirect to it fails.
  await page.goto(`/oidc/authorize?${query}`, { waitUntil: "commit" }).catch(() => {});
  const code = new URL((await authorization).url()).searchParams.get("code") ?? "";
  const form = { grant_type: "authorization_code", code, redirect_uri, client_id, client_secret };
  // Only browsers resolve the subdomains of localhost.
  const { host, port } = new URL(admin.company.portal.origin);
  return (await page.request.post(`https://127.0.0.1:${port}/oidc/token`, { form, headers: { host } })).status();
}

test("protect an application behind the proxy", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  const [bruno] = await admin.company.joinWithApp(BRUNO);

  await admin.task(async () => {
    await admin.click(admin.section("Applications"));
    await admin.click(admin.link("Add application"));
    await admin.click(admin.link("Reverse proxy"));
    await admin.main.getByLabel("Name").fill("Wiki");
    await admin.main.getByLabel("Hosts").fill("wiki.postern.localhost");
    await admin.main.getByRole("checkbox", { name: /^staff/ }).check();
    await admin.click(admin.button("Add application"));
    await expect(admin.main).toContainText("Wiki was added.");
    await admin.click(admin.link("Caddy"));
  });

  await expect(admin.main).toContainText(`forward_auth ${admin.company.portal.origin} {`);
  await expect(admin.main).not.toContainText("127.0.0.1:3000");
  await bruno.use("Wiki");
  const ada = await secondBrowser(admin);
  await ada.visit("Wiki");
  await expect(ada.page.getByRole("main")).toContainText("staff");
  await admin.click(admin.link("Overview"));
  await expect(admin.main.getByText("Connected")).toBeVisible();
  await expect(admin.main.getByRole("listitem").filter({ hasText: ADMINISTRATOR.name })).toContainText("Not allowed");
});

test("add an application with a recipe", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  await admin.task(async () => {
    await admin.click(admin.link("Add application"));
    await admin.click(admin.link("Nextcloud"));
    await admin.main.getByLabel("Address", { exact: true }).fill("cloud.postern.localhost");
    await admin.main.getByRole("checkbox", { name: "Everyone with an account" }).check();
    await admin.main.getByLabel("Who administers it").selectOption("staff");
    await admin.click(admin.button("Add application"));
  }, 3);

  await expect(admin.main).toContainText("People in staff administer Nextcloud.");
  const [commands = "", secret = ""] = await admin.main.locator(".recipe-steps .copy-value code").allInnerTexts();
  const id = commands.match(/--clientid=(\w+)/)?.[1] ?? "";
  expect(await signIn(admin, id, secret, "https://cloud.postern.localhost/apps/user_oidc/code")).toBe(200);
});

test("add an application with OpenID Connect", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  await admin.task(async () => {
    await admin.click(admin.section("Applications"));
    await admin.click(admin.link("Add application"));
    await admin.click(admin.link("OpenID Connect"));
    await admin.main.getByLabel("Name").fill("Forge");
    await admin.main.getByLabel("Redirect URIs", { exact: true }).fill(CALLBACK);
    await admin.main.getByRole("checkbox", { name: "Everyone with an account" }).check();
    await admin.click(admin.button("Add application"));
  });

  await expect(admin.main).toContainText("Forge was added.");
  const id = await admin.page.locator("#client-id").innerText();
  const secret = await admin.secret.innerText();
  expect(await signIn(admin, id, secret)).toBe(200);
  await admin.click(admin.link("Done"));
  await expect(admin.main).toContainText(id);
  await expect(admin.main).not.toContainText(secret);
});

test("replace a client secret without a failed sign-in", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  const { client_id = "", client_secret = "" } = admin.company.portal.apps(
    "add",
    "Forge",
    "--who",
    "everyone",
    "--redirect-uri",
    CALLBACK,
  );
  const signInWith = (secret: string) => signIn(admin, client_id, secret);

  await admin.task(async () => {
    await admin.click(admin.section("Applications"));
    await admin.click(admin.link("Forge"));
    await admin.click(admin.button("Replace secret"));
  });

  const secret = await admin.secret.innerText();
  expect(await signInWith(client_secret)).toBe(200);
  expect(await signInWith(secret)).toBe(200);
  await admin.click(admin.link("Done"));
  await expect(admin.main).toContainText("No request was refused");

  await admin.click(admin.button("Remove previous secret"));
  await expect(admin.main).toContainText("The previous secret was removed.");
  expect(await signInWith(secret)).toBe(200);
  expect(await signInWith(client_secret)).toBe(401);
});

test("add an SSH server that uses RADIUS", async ({ adminConsole: admin }) => {
  await admin.task(async () => {
    await admin.click(admin.section("Applications"));
    await admin.click(admin.link("Add application"));
    await admin.click(admin.link("RADIUS"));
    await admin.main.getByLabel("Name").fill("Bastion");
    await admin.main.getByLabel("Source addresses").fill("192.0.2.7");
    await admin.main.getByRole("checkbox", { name: /^Everyone/ }).check();
    await admin.click(admin.main.getByRole("button", { name: "Add application" }));
  });
  const secret = await admin.secret.innerText();
  await expect(admin.page.locator("#pam-line")).toHaveText(
    `${new URL(admin.company.portal.origin).hostname}:1812 ${secret} 5`,
  );

  await admin.link("Done").click();
  await expect(admin.main).toContainText("cannot require a passkey");
  await expect(admin.main).not.toContainText(secret);
});

test("choose the groups that an application receives", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  await admin.company.join(BRUNO);
  admin.company.portal.apps("add", "Forge", "--redirect-uri", CALLBACK, "--group", "staff");
  await admin.go("/applications/application?id=Forge&tab=connection");
  const ofEveryone = admin.main.getByLabel("All people: sent as");
  const ofStaff = admin.main.getByLabel("staff: sent as");

  await admin.main.getByText("Add a group").click();
  await admin.main.getByRole("combobox", { name: "Group" }).selectOption("All people");
  await admin.main.getByLabel("Sent as", { exact: true }).fill("reader");
  await admin.click(admin.button("Save"));
  await expect(ofEveryone).toHaveValue("reader");
  await expect(ofStaff, "a group that gives access is not sent by itself").toHaveCount(0);

  await admin.main.getByText("Add a group").click();
  await admin.main.getByRole("combobox", { name: "Group" }).selectOption("staff");
  await admin.click(admin.button("Save"));
  await expect(ofStaff).toHaveValue("staff");

  await admin.main.getByRole("checkbox", { name: "Stop sending All people" }).check();
  await ofStaff.fill("editor");
  await admin.navigate(() => ofStaff.press("Enter"));
  await expect(ofEveryone).toHaveCount(0);
  await expect(ofStaff).toHaveValue("editor");
});
