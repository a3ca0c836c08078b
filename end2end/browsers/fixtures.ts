// What the tests in Firefox and WebKitGTK share.
import { expect, test as base } from "../fixtures/test.ts";
import { texts } from "../pages/texts.ts";
import { ADA } from "../pages/visitor.ts";
import { Browser, type Kind } from "./webdriver.ts";

export const KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

/** `start` opens another window of the project's browser. It is closed after the test. */
export const test = base.extend<{ start: (options?: { scripts?: boolean }) => Promise<Browser> }>({
  start: async ({}, use, { project }) => {
    const started: Browser[] = [];
    await use(async (options) => {
      const browser = await Browser.start(project.name as Kind, options);
      started.push(browser);
      return browser;
    });
    for (const browser of started) await browser.quit();
  },
});

async function mailedCode(browser: Browser, origin: string): Promise<string> {
  await browser.open(`${origin}/outbox`);
  const code = (await browser.text("main")).match(/\b\d{6}\b/)?.[0];
  expect(code, "a code in the outbox").toBeDefined();
  return code ?? "";
}

export async function signIn(browser: Browser, origin: string) {
  await browser.open(`${origin}/sign-in`);
  await browser.fill("Email address", ADA);
  await browser.press("Email me a code");
  await browser.waitForText(texts.enterEmailCode);
  const code = await mailedCode(browser, origin);
  await browser.open(`${origin}/sign-in`);
  await browser.enter("6-digit code", code);
}

/** Creates a vault with an entry for the service "Example", and returns the vault's secret. */
export async function createVault(browser: Browser, origin: string): Promise<string> {
  await browser.open(`${origin}/vault`);
  await browser.press("Create a vault");
  const secret = await browser.text("#vault-secret");
  await browser.press("I’ve saved it");

  await browser.press("Add entry");
  await browser.fill("Setup key", KEY);
  await browser.fill("Service", "Example");
  await browser.press("Add");
  await browser.text("li.vault-row [data-code]");
  return secret;
}
