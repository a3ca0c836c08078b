// What the portal must never learn about a vault, and how the page handles entries that somebody tampered with.
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import type { APIRequestContext, Page, Request } from "@playwright/test";
import { TotpApp } from "../../fixtures/authenticator.ts";
import { expect, test } from "../../fixtures/test.ts";
import * as base32 from "../../../public/vault/base32.js";
import * as base58 from "../../../public/vault/base58.js";
import { identify, newUuid } from "../../../public/vault/identity.js";
import { type Otp } from "../../../public/vault/otp.js";
import { seal } from "../../../public/vault/sealed.js";

const SECRET = "MZXW6YTBOJTG633CMFZGM33PMJQXEZTP";
const ISSUER = "Zwölf Türme & Söhne";
const ACCOUNT = "hypatia+alexandria@example.org";
const TOKEN = "Elf Brücken";
const NEW_ISSUER = "Dreizehn Türme";

test(
  "entries and the vault secret appear in no request, store file or log in any encoding",
  { tag: "@both-stores" },
  async ({ visitor, portal, redis }) => {
    const { vault, page } = visitor;
    const sent: string[] = [];
    const reading: Promise<void>[] = [];
    page.context().on("request", (request) => reading.push(serialize(request).then((text) => void sent.push(text))));
    await vault.open();
    const id = await vault.create();
    await vault.add({ key: SECRET, issuer: ISSUER, account: ACCOUNT });
    await vault.expectStatus("Added");
    await vault.add({ key: SECRET, issuer: TOKEN, account: ACCOUNT, type: "hotp", counter: 3 });
    await vault.expectStatus("Your vault already has this setup key");
    await vault.clickButton("Add");
    await vault.expectStatus("Added");
    await vault.clickButton(`Next code for ${TOKEN}`);
    await vault.edit(ISSUER);
    await vault.dialog.getByLabel("Service").fill(NEW_ISSUER);
    await vault.clickButton("Save", vault.dialog);
    await vault.expectStatus("Saved");
    expect((await vault.exportLinks()).join()).toContain(SECRET);
    await vault.reload();
    await vault.expectOpen();
    await vault.lock();
    await vault.openWith(id);
    await vault.expectOpen();
    await expect(vault.rows).toHaveCount(2);
    await Promise.all(reading);
    expect(sent.length).toBeGreaterThan(10);

    const storeContents = await contents([portal.folder, ...(redis ? [redis.folder] : [])]);
    const secret = base32.decode(SECRET) ?? new Uint8Array();
    const uuid = Buffer.from(id.replaceAll("-", ""), "hex");
    const secrets = [
      secret,
      uuid,
      ...[SECRET, ISSUER, TOKEN, NEW_ISSUER, ACCOUNT, id].map((text) => Buffer.from(text)),
    ];
    for (const [source, text] of Object.entries({ requests: sent.join("\n"), log: portal.log, store: storeContents })) {
      for (const form of secrets.flatMap(encodings))
        expect(text.toLowerCase().includes(form.toLowerCase()), `${form} in ${source}`).toBe(false);
    }
    // Positive control: the search finds a value that is known to be sent.
    const { own } = await identify(id);
    expect(sent.join("\n")).toContain(own.id);
  },
);

test(
  "tampered entries are marked, and the others still work",
  { tag: "@slow" },
  async ({ visitor, newVisitor, request }) => {
    const id = newUuid();
    const [{ own }, other] = await Promise.all([identify(id), identify(newUuid())]);
    const good = await seal(own, entry(0));
    const blobs = await Promise.all([1, 2, 3, 4].map((n) => seal(own, entry(n))));
    const bytes = (blob: string | undefined) => Buffer.from((blob ?? "").slice(3), "base64url");
    const flipped = (blob: string | undefined, at: number) => {
      const changed = bytes(blob);
      changed[(at + changed.length) % changed.length]! ^= 1;
      return `v2.${changed.toString("base64url")}`;
    };

    const tampered = [
      flipped(blobs[0], 0), // nonce
      flipped(blobs[1], 20), // ciphertext
      flipped(blobs[2], -1), // tag
      `v2.${bytes(blobs[3]).subarray(0, 40).toString("base64url")}`, // truncated
      await seal(other.own, entry(5)), // from another vault
      "v2.", // empty
      "no-blob-of-ours",
    ];
    await keep(request, own.id, [...tampered.slice(0, 3), good, ...tampered.slice(3)]);
    const { vault, page } = visitor;
    await vault.open();

    await vault.openWith(id);
    await expect(vault.rows).toHaveCount(8);
    await expect(page.locator("li.vault-row.broken")).toHaveCount(7);
    await expect(page.locator("li.vault-row [data-code]:visible")).toHaveCount(1);
    const app = new TotpApp(SECRET);
    await vault.expectCode("Service 0", app);
    await expect(page.getByText("Someone changed this entry")).toHaveCount(5);
    await expect(page.getByText("format is unknown")).toHaveCount(2);
    expect(await vault.exportLinks()).toHaveLength(1);

    await vault.closeDialog();
    await vault.goTo("all");
    await page.locator("li.vault-row.broken [data-more]").first().click();
    await vault.clickButton("Delete permanently");
    await vault.clickButton("Delete permanently");
    await vault.unlockAgain();
    await vault.expectStatus("Deleted 1 entry permanently.");

    const otherBrowser = await newVisitor();
    await otherBrowser.vault.open();
    await otherBrowser.vault.openWith(id);
    await expect(otherBrowser.vault.rows).toHaveCount(7);
  },
);

test(
  "with 1,000 entries, only visible rows update and distant rows are added by scrolling",
  { tag: "@slow" },
  async ({ visitor, request }) => {
    const id = newUuid();
    const { own } = await identify(id);
    await keep(request, own.id, await Promise.all([...Array(1000).keys()].map((n) => seal(own, entry(n)))));
    const { vault, page } = visitor;
    await page.clock.install();
    await vault.open();
    await vault.openWith(id);
    await expect(page.getByRole("button", { name: "All entries 1000" })).toBeVisible();
    await expect(vault.rows.first().locator("[data-code]")).toHaveText(/\d/);
    // A check would tell the page that its clock is ahead.
    await vault.stopBackgroundChecks();
    const ticked = await changedRows(page, () => page.clock.runFor(30_000));
    expect(ticked, "rows whose codes changed").toBeGreaterThan(2);
    expect(ticked).toBeLessThan(50);
    expect(await vault.rows.count()).toBeLessThan(200);

    await page.clock.setSystemTime(Date.now());
    await vault.resumeBackgroundChecks();
    const search = page.getByRole("searchbox");
    await search.pressSequentially("service 73");
    await expect(page.getByRole("heading", { name: "Found 20 of 1000" })).toBeVisible();
    const app = new TotpApp(SECRET);
    await vault.expectCode("Service 731", app);
    await search.fill("");
    await vault.orderBy("newest");
    await expect(vault.rows.first()).toContainText("Service 999");
    for (let n = 950; n > 0; n -= 50) await page.getByText(`Service ${n}`, { exact: true }).scrollIntoViewIfNeeded();
    await vault.expectCode("Service 0", app);
  },
);

/** @returns an entry that differs from the others except for its secret */
function entry(n: number) {
  const otp: Otp = {
    type: "totp",
    issuer: `Service ${n}`,
    account: `account ${n}`,
    secret: SECRET,
    algorithm: "SHA1",
    digits: 6,
    period: 30,
  };
  return { v: 2 as const, id: newUuid(), rev: 1, ...otp };
}

async function keep(request: APIRequestContext, hash: string, blobs: string[]) {
  const totps = blobs.map((enc_secret) => ({ enc_secret }));
  const response = await request.post("/api/v1/vault/totps", { headers: { "x-user-hash": hash }, data: { totps } });
  expect(response.status()).toBe(200);
}

/** Serialises a request as it is transmitted. */
async function serialize(request: Request): Promise<string> {
  const headers = Object.entries(await request.allHeaders()).map(([name, value]) => `${name}: ${value}`);
  return [request.method(), request.url(), ...headers, request.postDataBuffer()?.toString("latin1") ?? ""].join("\n");
}

/** Returns the contents of all files in some folders. */
async function contents(folders: string[]): Promise<string> {
  const texts: string[] = [];
  for (const folder of folders) {
    for (const file of await readdir(folder, { recursive: true, withFileTypes: true })) {
      if (file.isFile()) texts.push((await readFile(join(file.parentPath, file.name))).toString("latin1"));
    }
  }
  expect(texts.join("").length).toBeGreaterThan(1000);
  return texts.join("\n");
}

/** Returns bytes as text, hex, percent-encoding, both alphabets of base64 at every alignment, base32 and base58. */
function encodings(bytes: Uint8Array): string[] {
  const buffer = Buffer.from(bytes);
  const base64 = [0, 1, 2].flatMap((shift) => {
    const shifted = Buffer.concat([Buffer.alloc(shift), buffer]);
    // Removes the characters that depend on adjacent bytes.
    return (["base64", "base64url"] as const).map((kind) =>
      shifted
        .toString(kind)
        .slice(shift === 0 ? 0 : 4)
        .replace(/.?=*$/u, ""),
    );
  });
  const percent = [...buffer].map((byte) => `%${byte.toString(16).padStart(2, "0")}`).join("");
  return [
    buffer.toString("latin1"),
    buffer.toString("hex"),
    percent,
    encodeURIComponent(buffer.toString()),
    base32.encode(bytes),
    base58.encode(bytes),
    ...base64,
  ];
}

/** Counts the rows that change during an action. */
async function changedRows(page: Page, action: () => Promise<unknown>): Promise<number> {
  const seen = await page.evaluateHandle(() => {
    const seen = new Set<Element>();
    const observer = new MutationObserver((records) => {
      for (const { target } of records) {
        const row = (target instanceof Element ? target : target.parentElement)?.closest("li");
        if (row) seen.add(row);
      }
    });
    observer.observe(document.querySelector("[data-lists]") ?? document, {
      attributes: true,
      characterData: true,
      childList: true,
      subtree: true,
    });
    return seen;
  });
  await action();
  return seen.evaluate((rows) => rows.size);
}

test(
  "closing a vault during a deletion does not reveal the entry afterwards",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    await vault.open();
    await vault.create();

    await vault.add({ key: SECRET, issuer: ISSUER });
    await vault.expectStatus("Added");

    let response = () => {};
    const intercepted = new Promise<void>((onIntercept) => {
      void page.route("**/api/v1/vault/totps", async (route) => {
        if (route.request().method() === "GET") return route.continue();
        onIntercept();
        await new Promise<void>((resume) => (response = resume));
        await route.continue();
      });
    });
    await vault.choose(ISSUER, "Move to trash");
    await intercepted;
    await vault.lock();
    const shown = await page.evaluateHandle((name) => {
      const seen = { name: false };
      const capture = () => {
        seen.name ||= document.querySelector("main")?.textContent?.includes(name) ?? false;
        requestAnimationFrame(capture);
      };
      capture();
      return seen;
    }, ISSUER);
    response();

    // Unlocking waits until the deletion has ended.
    await vault.openWith("mine");
    await vault.expectStatus("That’s not a vault secret.");
    expect(await shown.evaluate(({ name }) => name)).toBe(false);
  },
);
