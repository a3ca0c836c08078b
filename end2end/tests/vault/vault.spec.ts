// The vault: created, filled, opened in another browser, edited by two browsers at once, exported.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import * as base32 from "../../../public/vault/base32.js";
import { TotpApp, hotpCode } from "../../fixtures/authenticator.ts";
import { everydayEntries, storeVault } from "../../fixtures/vault-entries.ts";
import { Open2fa } from "../../fixtures/open2fa.ts";
import { expect, test } from "../../fixtures/test.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

test("new vault has its first entry after 4 clicks without scrolling, and opens with its secret in another browser", async ({
  visitor,
  newVisitor,
}) => {
  const { vault, overview, page } = visitor;
  await page.setViewportSize({ width: 1280, height: 800 });
  await overview.open();
  await overview.followLink("Vault", page.getByRole("navigation").first());
  await expect(page.getByRole("main").getByRole("button").first()).toHaveText("Create a vault");

  const click = async (name: string) => {
    await expect(page.getByRole("button", { name, exact: true })).toBeInViewport({ ratio: 1 });
    await vault.clickButton(name);
  };
  await click("Create a vault");
  const id = await vault.readSecret();
  await click("I’ve saved it");
  await click("Add entry");
  await page.keyboard.insertText("jbsw y3dp ehpk 3pxp");
  await vault.dialog.getByLabel("Service").fill("GitHub");
  await click("Add");
  await vault.expectStatus("Added GitHub.");

  expect(id).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  await expect(page.locator("body")).not.toContainText(id);
  await vault.add({
    key: `otpauth://totp/Registrar:ada?secret=${OTHER}&issuer=Registrar&algorithm=SHA256&digits=8&period=60`,
  });
  const codes = async ({ vault }: typeof visitor) => {
    const github = new TotpApp(KEY);
    const registrar = new TotpApp(OTHER, { algorithm: "SHA256", digits: 8, period: 60 });
    await expect(async () => {
      expect([await vault.code("GitHub"), await vault.code("Registrar")]).toEqual([github.now(), registrar.now()]);
    }).toPass();
  };
  await codes(visitor);
  await vault.reload();
  await vault.expectOpen();
  await codes(visitor);

  const other = await newVisitor();
  await other.vault.open();
  await other.vault.openWith(id.toUpperCase().replaceAll("-", ""));
  await other.vault.expectOpen();
  await codes(other);
  await other.vault.lock();
  await expect(other.vault.rows).toHaveCount(0);
  await expect(other.vault.idField).toBeFocused();
  await other.vault.reload();
  await expect(other.page.getByRole("heading", { name: "Unlock your vault" })).toBeVisible();
});

test(
  "messages and the main button of a dialog stay in view on a phone",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    await page.setViewportSize({ width: 390, height: 660 });
    await vault.open();
    await vault.openWith("mine");
    await vault.expectStatus("That’s not a vault secret.");
    for (const part of [vault.message, vault.idField]) await expect(part).toBeInViewport({ ratio: 1 });

    await vault.create();
    const add = (await vault.openAddDialog()).getByRole("button", { name: "Add", exact: true });
    await expect(add).toBeInViewport({ ratio: 1 });

    await vault.add({ key: KEY, period: 0 });
    await vault.expectStatus("A setting is not valid.");
    for (const part of [vault.message, vault.dialog.getByLabel("Seconds for each code"), add])
      await expect(part).toBeInViewport({ ratio: 1 });
  },
);

test("tags filter the list, and the icons of all services come in one file after the first codes", async ({
  visitor,
}) => {
  const { vault, page } = visitor;
  const secret = await storeVault(page.request, everydayEntries());
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  let releaseIcons = () => {};
  const released = new Promise<void>((resolve) => (releaseIcons = resolve));
  await page.route("**/vendor/icons/*", (route) => released.then(() => route.continue()));

  await vault.open();
  expect(requests.filter((url) => /icons|markup$/u.test(url))).toEqual([]);
  await vault.openWith(secret);
  expect(await vault.code("GitHub")).toMatch(/^\d{6}$/u);
  releaseIcons();

  await expect(vault.row("GitHub").locator("[data-icon] path[d]")).toBeVisible();
  await expect(vault.row("Harbour Bank").locator("[data-icon]")).toHaveAttribute("data-initials", "H");
  expect(requests.filter((url) => /vendor\/icons|github/iu.test(url))).toHaveLength(1);

  await vault.goTo("tag:money");
  await expect(vault.rows).toHaveText([/Harbour Bank/, /PayPal/, /Stripe/]);
  await vault.edit("PayPal");
  await vault.dialog.getByLabel("Tags").fill("personal, Shopping");
  await vault.clickButton("Save");
  await expect(vault.rows).toHaveText([/Harbour Bank/, /Stripe/]);
  await expect(page.locator(".vault-tags li")).toHaveText([
    "All entries 17",
    "Money 2",
    "Personal 7",
    "Shopping 1",
    "Work 9",
  ]);
});

test("current code can be copied, and the next one appears shortly before it expires", async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.clock.install();
  await vault.open();
  await vault.create();

  await vault.add({ key: KEY, issuer: "GitHub", account: "ada", period: 15 });
  await vault.expectStatus("Added");
  // Otherwise the page would ask the server for the time.
  await vault.stopBackgroundChecks();

  // TOTP is HOTP with the time step as the counter (RFC 6238, section 4.2).
  const step = Math.floor(Date.now() / 15_000) + 4;
  await page.clock.pauseAt(step * 15_000 + 1_000);
  await expect.poll(() => vault.code("GitHub")).toBe(hotpCode(KEY, step));
  const next = vault.row("GitHub").locator("[data-next-code]");
  await expect(next).toBeEmpty();

  await vault.clickButton(/^Copy code/);
  await vault.expectCopied("GitHub");

  await page.clock.fastForward(11_000);
  await expect(next).toHaveText(`Next: ${hotpCode(KEY, step + 1).replace(/^.../u, "$& ")}`);

  const field = (await vault.openAddDialog()).getByLabel("Setup key");
  await field.press("ControlOrMeta+v");
  await expect(field).toHaveValue(hotpCode(KEY, step));
});

test("wrong device clock shows a warning and correct codes", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.addInitScript(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() + 130_000;
  });
  await vault.open();

  await vault.create();
  await vault.expectStatus("The clock of this device is 2 minutes fast.");

  await vault.add({ key: KEY, issuer: "GitHub" });
  const github = new TotpApp(KEY);
  await vault.expectCode("GitHub", github);
});

test("closing a vault clears the search filter", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, page } = visitor;
  await vault.open();
  await vault.create();

  await vault.importLinks(
    ["A", "B"].map((name) => `otpauth://totp/${name}:ada?secret=${KEY}${name}A======&issuer=${name}`).join("\n"),
  );
  await vault.expectStatus("Imported 2 entries.");

  await page.getByRole("searchbox").fill("nothing");
  await expect(page.getByRole("heading", { name: "No entry matches your search" })).toBeVisible();

  await vault.lock();
  await vault.create();
  await vault.add({ key: KEY, issuer: "GitHub" });
  await expect(vault.rows).toHaveCount(1);
});

test(
  "conflicting edit from another device is reported, and a deletion can be undone",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { vault } = visitor;
    await vault.open();
    const id = await vault.create();
    await vault.add({ key: KEY, issuer: "GitHub", account: "ada" });
    await vault.expectStatus("Added");
    const other = await newVisitor();
    await other.vault.open();
    await other.vault.openWith(id);
    await other.vault.edit("GitHub");

    await vault.edit("GitHub");
    await vault.dialog.getByLabel("Service").fill("Forge");
    await vault.clickButton("Save", vault.dialog);
    await vault.expectStatus("Saved");
    await expect(vault.row("Forge")).toBeVisible();

    await other.vault.dialog.getByLabel("Service").fill("Mine");
    await other.vault.clickButton("Save", other.vault.dialog);
    await other.vault.expectStatus("This entry was changed on another device.");
    await expect(other.vault.dialog.getByLabel("Service")).toHaveValue("Mine");
    await other.vault.clickButton("Save", other.vault.dialog);
    await other.vault.expectStatus("Saved");
    await expect(other.vault.row("Mine")).toBeVisible();
    await vault.reload();
    await expect(vault.row("Mine")).toBeVisible();

    await vault.choose("Mine", "Move to trash");
    await vault.expectStatus("to the trash.");
    await expect(vault.rows).toHaveCount(0);
    await vault.clickButton("Undo");
    await vault.expectStatus("Restored");
    await expect(vault.row("Mine")).toBeVisible();
    expect(await vault.code("Mine")).toMatch(/^\d{6}$/);
    await other.vault.reload();
    await expect(other.vault.row("Mine")).toBeVisible();
  },
);

test(
  "change whose response is lost is reconciled, and a deletion can still be undone",
  { tag: "@slow" },
  async ({ visitor }) => {
    const { vault } = visitor;
    await vault.open();
    await vault.create();
    await vault.add({ key: OTHER, issuer: "Token", type: "hotp", counter: 0 });
    await vault.expectStatus("Added");
    await vault.withLostResponse(async () => {
      await vault.clickButton("Next code for Token");
      expect(await vault.code("Token")).toBe(hotpCode(OTHER, 0));
    });
    const remove = async () => {
      await vault.choose("Token", "Move to trash");
    };
    const undo = async () => {
      await vault.expectStatus("to the trash.");
      await expect(vault.rows).toHaveCount(0);
      await vault.clickButton("Undo");
      await vault.expectStatus("Restored");
      await expect(vault.row("Token")).toBeVisible();
    };
    await vault.withLostResponse(async () => {
      await remove();
      await vault.expectStatus("to the trash.");
    });
    await undo();

    await vault.withLostResponse(
      async () => {
        await remove();
        await vault.expectStatus("We don’t know whether your change was saved.");
      },
      { staysAway: true },
    );
    await vault.goTo("trash");
    await vault.clickButton("Restore Token");
    await vault.expectStatus("Restored");
    await vault.goTo("all");
    await vault.clickButton("Next code for Token");
    await expect(async () => expect(await vault.code("Token")).toBe(hotpCode(OTHER, 1))).toPass();
  },
);

test("leaving the page with an unsaved vault secret asks for confirmation", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, page } = visitor;
  await vault.open();
  const id = await vault.beginCreating();
  const prompts: string[] = [];
  page.on("dialog", async (dialog) => {
    prompts.push(dialog.type());
    await dialog.dismiss();
  });

  await vault.clickButton("Deutsch");
  await expect.poll(() => prompts).toEqual(["beforeunload"]);
  await expect(vault.newId).toHaveText(id);

  await vault.clickButton("I’ve saved it");
  await vault.expectOpen();

  await vault.press("Deutsch");
  await expect(page.getByRole("button", { name: "Eintrag hinzufügen", exact: true })).toBeVisible();
  expect(prompts).toHaveLength(1);
});

test(
  "import skips invalid otpauth URIs, and valid URIs round-trip through export",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { vault, page } = visitor;
    await vault.open();
    await vault.create();
    const lines = [
      `otpauth://totp/A:one?secret=${KEY}&issuer=A&algorithm=SHA1&digits=6&period=30`,
      `otpauth://totp/B:two?secret=${OTHER}&issuer=B&algorithm=SHA512&digits=7&period=45`,
      `otpauth://hotp/C:three?secret=${OTHER}&issuer=C&algorithm=SHA1&digits=6&counter=7`,
    ];
    await vault.importLinks([...lines, "otpauth://totp/D?secret=1", "nonsense"].join("\n"));

    await expect(vault.dialog.getByRole("listitem")).toHaveText([
      "3 entries are ready to import.",
      /^D can’t be imported. That’s not a valid setup key/,
      /^Entry number 5 can’t be imported. That’s not a valid otpauth link/,
    ]);
    await expect(vault.rows).toHaveCount(0);
    await vault.submitImport();
    await vault.expectStatus("Imported 3 entries.");
    await vault.setting("Import");
    await page.getByLabel("Export of another app").setInputFiles({
      name: "all.txt",
      mimeType: "text/plain",
      buffer: Buffer.from(["", "# mine", ...lines].join("\r\n")),
    });
    await expect(vault.dialog).toContainText("3 entries are already in your vault.");
    await vault.submitImport();
    await vault.expectStatus("Nothing was added.");
    expect(await vault.exportLinks()).toEqual(lines);
    const download = page.waitForEvent("download");
    await vault.clickButton("Download", page.locator("[data-out]"));
    const file = readFileSync(await (await download).path(), "utf8");
    expect(file.trim().split("\r\n")).toEqual(lines);
    await vault.closeDialog();
    await expect(page.locator("#out")).toBeEmpty();

    const otherBrowser = await newVisitor();
    await otherBrowser.vault.open();
    await otherBrowser.vault.create();
    await otherBrowser.vault.importLinks(file);
    await otherBrowser.vault.expectStatus("Imported 3 entries.");
    expect(await otherBrowser.vault.exportLinks()).toEqual(lines);
  },
);

test(
  "mistyped vault secret is rejected, and its field is marked and focused",
  { tag: "@slow" },
  async ({ visitor, newVisitor }) => {
    const { vault } = visitor;
    await vault.open();
    const id = await vault.create();

    await vault.add({ key: KEY, issuer: "GitHub" });
    await vault.expectStatus("Added");

    const other = await newVisitor();
    await other.vault.open();
    const typed = `${id.slice(0, -1)}${id.endsWith("0") ? "1" : "0"}`;

    // A UUID as the open2fa program creates it, without a checksum.
    const cases = {
      "not an id": "That’s not a vault secret.",
      [typed]: "This vault secret has a typing mistake.",
      [randomUUID()]: "Nothing is stored under this secret.",
    };
    for (const [text, message] of Object.entries(cases)) {
      await other.vault.openWith(text);
      await other.vault.expectStatus(message);
      await expect(other.vault.idField).toHaveValue(text);
      await expect(other.vault.idField).toHaveAttribute("aria-invalid", "true");
      await expect(other.vault.idField).toBeFocused();
      await expect(other.page.getByRole("button", { name: "Add entry" })).toBeHidden();
    }

    await other.vault.openWith(id);
    await expect(other.vault.row("GitHub")).toBeVisible();
  },
);

test("moving an entry to the trash focuses its neighbour", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.setViewportSize({ width: 390, height: 780 });
  await vault.open();
  await vault.create();

  const names = [...Array(40).keys()].map((n) => `Service ${String(n).padStart(2, "0")}`);
  await vault.importLinks(
    names.map((name, n) => `otpauth://totp/${name}:ada?secret=${secretOf(n)}&issuer=${name}`).join("\n"),
  );
  await vault.expectStatus("Imported 40 entries.");

  await vault.choose("Service 20", "Move to trash");
  await vault.expectStatus("to the trash.");
  await expect(vault.row("Service 21").locator("[data-more]")).toBeFocused();

  await vault.choose("Service 39", "Move to trash");
  await expect(vault.row("Service 38").locator("[data-more]")).toBeFocused();
});

test("invalid input shows an error and stays in the form", { tag: "@slow" }, async ({ visitor }) => {
  const { vault } = visitor;
  await vault.open();

  await vault.openWith("not an id");
  await vault.expectStatus("That’s not a vault secret.");
  await expect(vault.idField).toHaveValue("not an id");

  await vault.openWith("8f14e45f-ceea-467f-a0e6-8f14e45fceea");
  await vault.expectStatus("Nothing is stored under this secret.");

  await vault.clickButton("Use the empty vault anyway");
  await vault.expectOpen();

  const form = await vault.openAddDialog();
  await vault.add({ key: "not base 32!", issuer: "Here" });
  await vault.expectStatus("That’s not a valid setup key.");
  await expect(form.getByLabel("Service")).toHaveValue("Here");

  await vault.add({ key: "otpauth://other/x?secret=AAAA" });
  await vault.expectStatus("This type of code is not supported.");

  await vault.add({ key: "otpauth:totp/x" });
  await vault.expectStatus("That’s not a valid otpauth link.");

  await form.getByLabel("Setup key").fill(KEY);
  await form.getByText("Advanced settings").click();
  await form.getByLabel("Seconds for each code").fill("0");
  await vault.clickButton("Add");
  await vault.expectStatus("A setting is not valid.");

  await form.getByLabel("Seconds for each code").fill("60");
  await form.getByLabel("Save it for the open2fa program").check();
  await vault.clickButton("Add");
  await vault.expectStatus("The open2fa program can’t use this entry.");
  await expect(vault.rows).toHaveCount(0);

  await form.getByLabel("Save it for the open2fa program").uncheck();
  await vault.clickButton("Add");
  await expect(vault.row("Here")).toBeVisible();
});

test("without scripts, the vault shows a notice and no controls", { tag: "@slow" }, async ({ newVisitor }) => {
  const { vault, page } = await newVisitor({ javaScriptEnabled: false });
  await vault.open();
  await expect(page.locator("noscript .note-title")).toHaveText("The vault needs JavaScript");
  await expect(page.locator("main").locator("form, button, input").locator("visible=true")).toHaveCount(0);
});

/** Returns a different secret for each number. */
function secretOf(n: number): string {
  return base32.encode(new Uint8Array(10).fill(n + 1));
}

test("entries synchronise with the open2fa CLI in both directions", { tag: "@slow" }, async ({ visitor, portal }) => {
  const { vault, page } = visitor;
  await vault.open();
  const id = await vault.create();
  await vault.add({ key: OTHER, issuer: "Sealed", account: "ada" });
  await vault.expectStatus("Added");
  const laptop = new Open2fa(portal.origin, id);
  const phone = new Open2fa(portal.origin, id);
  try {
    laptop.run("remote", "init");
    laptop.run("add", KEY, "Shop");
    expect(laptop.run("remote", "push")).toContain("Pushed 1 secret(s)");
    await vault.reload();
    await expect(vault.rows).toHaveCount(2);
    await expect(vault.row("Shop").getByText("open2fa")).toBeVisible();
    const shop = new TotpApp(KEY);
    await vault.expectCode("Shop", shop);

    await vault.add({ key: "MFRGGZDFMZTWQ2LK", account: "Game", old: true });
    await vault.expectStatus("Added");
    phone.run("remote", "init");
    phone.run("remote", "pull");
    expect(phone.list()).toEqual({ Shop: KEY, Game: "MFRGGZDFMZTWQ2LK" });

    await vault.edit("Shop");
    await vault.clickButton("Convert", vault.dialog);
    await vault.expectStatus("Converted");
    await expect(vault.row("Shop").getByText("open2fa")).toBeHidden();
    await vault.expectCode("Shop", shop);
    expect(laptop.list("remote")).toEqual({ Game: "MFRGGZDFMZTWQ2LK" });
    expect(phone.run("remote", "delete", "MFRGGZDFMZTWQ2LK")).toContain("Deleted 1 secret(s)");
    await vault.reload();
    await expect(vault.row("Game")).toHaveCount(0);
    await expect(vault.rows).toHaveCount(2);

    await vault.add({ key: "MFRGGZDFMZTWQ2LK", account: "Third", old: true });
    await vault.expectStatus("Added");
    await vault.setting("Convert all");
    await vault.expectStatus("Converted 1 entry.");
    await expect(page.getByText("open2fa", { exact: true }).locator("visible=true")).toHaveCount(0);
  } finally {
    laptop.end();
    phone.end();
  }
});

test(
  "sample key gives a code, and only another period has its own ring, or its seconds when motion is reduced",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    await vault.open();
    await vault.create();
    const form = await vault.openAddDialog();
    await vault.clickButton("Use a sample key", form);

    await page.keyboard.press("Enter");
    await expect(async () => expect(await vault.code("Example")).toBe(new TotpApp(OTHER).now())).toPass();

    await vault.add({ key: KEY, issuer: "Slow", period: 60 });
    const ring = vault.row("Slow").locator(".ring");
    await expect(vault.row("Example").locator(".ring")).toBeHidden();
    const seconds = vault.row("Slow").getByText(/^\d+\ss$/);
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await expect(ring).toBeVisible();
    await expect(seconds).toBeHidden();

    await page.emulateMedia({ reducedMotion: "reduce" });
    await expect(seconds).toBeVisible();
    await expect(ring).toBeHidden();
  },
);
