// The shortest way through the demo, for its test and for the animation in the README.
import { type Locator, expect } from "@playwright/test";
import { texts } from "./texts.ts";
import type { Visitor } from "./visitor.ts";

type Click = { role: "link" | "button"; name: string; path: string };

export const click = (role: Click["role"], name: string, path: string): Click => ({ role, name, path });

/** The clicks that verify an email address, TOTP and HOTP, each with the path of the page that it opens. */
export const CODE_CLICKS = [
  click("button", texts.start, "/email-code"),
  click("button", texts.useCode, "/email-code"),
  click("button", texts.next, "/totp"),
  click("button", texts.useCode, "/totp"),
  click("button", texts.next, "/hotp"),
  click("button", texts.useCode, "/hotp"),
  click("link", texts.next, "/passkeys"),
];

/** The clicks that register and verify a security key. */
export const KEY_CLICKS = [
  click("button", "Create a passkey", "/passkeys"),
  click("button", "Try it now", "/passkeys"),
];

export const DEMO_KEY_CLICK = click("button", "Use the demo key", "/passkeys");

export const RESULTS_CLICK = click("link", "See your results", "/try/results");

export const ATTACKS_CLICK = click("button", "Run all 8 attacks", "/try/results");

/** Performs clicks. `before` runs with the target of each click. */
export async function clickThrough(
  { page, overview }: Visitor,
  clicks: Click[],
  before = async (_target: Locator) => {},
) {
  for (const { role, name, path } of clicks) {
    const target = page.getByRole(role, { name, exact: true });
    await before(target);
    await overview.navigate(() => target.click());
    expect(new URL(page.url()).pathname).toBe(path);
  }
}
