// The demo's sample company, as an employee and as its administrator.
import { clipboard } from "../../fixtures/clipboard.ts";
import { expect, test } from "../../fixtures/test.ts";

test("employee opens three applications, steps up and finds that in the console, without scripts", async ({
  browser,
  portal,
}) => {
  // Use an unmonitored page, because the monitor cannot read pages that navigate away by themselves.
  const page = await browser.newPage({ baseURL: portal.origin, javaScriptEnabled: false });
  const heading = page.getByRole("heading", { level: 1 });
  await page.goto("/");
  await page.getByRole("button", { name: "Sign in as an employee" }).click();
  await expect(page.getByRole("banner")).toContainText("Alder & Finch");
  await expect(page.getByRole("heading", { name: "What to try" })).toBeVisible();
  await page.getByRole("link", { name: "Open Wiki" }).click();
  await expect(heading).toHaveText("Hello, Zoë Martin");

  await page.getByRole("link", { name: "Open Payroll" }).click();
  await page.getByRole("button", { name: /token/ }).click();
  await page.getByRole("button", { name: "Use this code" }).click();
  await expect(page.getByRole("heading", { name: "This month’s pay run" })).toBeVisible();
  await page.getByText("What the ID token says").click();
  await expect(page.getByText("urn:postern:level:2")).toBeVisible();

  await page.getByRole("link", { name: "Your applications" }).click();
  await page.locator("a.tile").filter({ hasText: "Banking" }).click();
  await page.getByRole("button", { name: "Use the demo key" }).click();
  await expect(page.getByText("You signed in at level 3")).toBeVisible();

  await page.getByRole("link", { name: "Sample company" }).click();
  await page.getByRole("button", { name: "Open the admin console" }).click();
  await expect(heading).toHaveText("Overview");
  await expect(page.getByText("3 people have no second factor")).toBeVisible();
  await page.getByRole("link", { name: "Audit log" }).first().click();
  await expect(page.getByText(/Zoë Martin \(zoe\) opened Payroll/).first()).toBeVisible();

  await page.getByRole("link", { name: "Sample company" }).click();
  await page.getByRole("link", { name: "Reset the sample company" }).click();
  await page.getByRole("button", { name: "Reset the sample company" }).click();
  await expect(page.getByRole("status")).toContainText("The sample company was reset");
  await page.close();
});

test("employee copies the code of a shared account with two clicks", async ({ browser, portal }) => {
  const context = await browser.newContext({ baseURL: portal.origin, permissions: ["clipboard-write"] });
  const page = await context.newPage();
  await page.goto("/");
  await page.getByRole("button", { name: "Sign in as an employee" }).click();
  await expect(page.locator("a.tile").first()).toBeVisible();
  // With the page's timers stopped, it does not reload if the code expires meanwhile.
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(60_000);

  await page.locator("a.tile").filter({ hasText: "Office supplies" }).click();
  await page.getByRole("button", { name: "Copy code" }).click();

  await expect(page.getByText("Copied")).toBeVisible();
  const shown = (await page.locator("#code").innerText()).replace(/\D/gu, "");
  expect(shown).toHaveLength(6);
  expect(await clipboard(page)).toBe(shown);
  await context.close();
});
