// QR codes in the vault: read from pictures and from the clipboard, and shown for another app.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { TotpApp, hotpCode } from "../../fixtures/authenticator.ts";
import { drawQrCode } from "../../fixtures/qr-code.ts";
import { expect, test } from "../../fixtures/test.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

test("QR code in a file, a screenshot or the clipboard fills the entry form", async ({ visitor }) => {
  const { vault, totp, page } = visitor;
  await visitor.confirmAddress();
  await totp.open();
  await totp.choose();
  const enrolled = (await totp.key()).replaceAll(" ", "");
  const screenshot = await page.screenshot({ fullPage: true });
  await vault.open();
  await vault.create();
  const form = await vault.openAddDialog();
  const picture = form.getByLabel("Read a QR code from a picture");
  await picture.setInputFiles({ name: "screen.png", mimeType: "image/png", buffer: screenshot });
  await vault.expectStatus("We’ve read the QR code.");
  await expect(form.getByLabel("Setup key")).toHaveValue(enrolled);
  await expect(form.getByLabel("Account")).toHaveValue(/^ada@example\.org \([0-9A-F]{4}\)$/);
  await vault.clickButton("Add");
  await vault.expectStatus("Added");
  await vault.expectCode("Postern", new TotpApp(enrolled));

  await vault.openAddDialog();
  const uri = `otpauth://totp/ACME%20Co:john@example.com?secret=${OTHER}&issuer=ACME%20Co&algorithm=SHA1&digits=8&period=30`;
  await picture.setInputFiles({ name: "code.png", mimeType: "image/png", buffer: await drawQrCode(uri) });
  await expect(form.getByLabel("Service")).toHaveValue("ACME Co");
  await vault.clickButton("Add");
  await expect(vault.row("ACME Co")).toBeVisible();

  await pasteImage(page, await drawQrCode(`otpauth://hotp/Bank:1815?secret=${KEY}&issuer=Bank&counter=41`));
  await expect(form.getByLabel("Service")).toHaveValue("Bank");
  await vault.clickButton("Add");
  await vault.clickButton("Next code for Bank");
  expect(await vault.code("Bank")).toBe(hotpCode(KEY, 41));

  await pasteImage(page, await drawQrCode("https://example.org/"));
  await vault.expectStatus("This QR code is not for an authenticator app.");
  await pasteImage(page, await page.screenshot());
  await vault.expectStatus("No QR code was found.");
  await picture.setInputFiles({ name: "not.png", mimeType: "image/png", buffer: Buffer.from("no picture") });
  await vault.expectStatus("No QR code was found.");
});

test("QR code in an SVG file is read, including the portal's own", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, totp, page } = visitor;
  await visitor.confirmAddress();
  const fromApi = await (
    await page.request.post("/api/v1/hotp", { headers: { "sec-fetch-site": "same-origin" }, data: {} })
  ).json();
  await totp.open();
  await totp.choose();
  const enrolled = (await totp.key()).replaceAll(" ", "");
  const fromPage = await page
    .locator("svg.qr")
    .first()
    .evaluate((element) => element.outerHTML);
  const uri = `otpauth://totp/Shop:ada?secret=${KEY}`;
  const bare = qrencodeSvg(uri, "--margin=0", "--svg-path", "--background=FFFFFF00").replace(
    /(<svg) width="[^"]*" height="[^"]*"/,
    "$1",
  );

  await vault.open();
  await vault.create();
  const form = await vault.openAddDialog();
  for (const [text, key] of [
    [fromApi.qr_svg, fromApi.secret],
    [qrencodeSvg(uri), KEY],
    [fromPage, enrolled],
    [bare, KEY],
  ]) {
    await form.getByLabel("Read a QR code from a picture").setInputFiles(svgFile(text));
    await expect(form.getByLabel("Setup key")).toHaveValue(key);
  }

  await vault.closeDialog();
  await vault.setting("Import");
  await page
    .getByLabel("Export of another app")
    .setInputFiles(join(import.meta.dirname, "../../fixtures/qr-segno.svg"));
  await expect(vault.dialog).toContainText("1 entry is ready to import.");
  await vault.submitImport();
  await expect(vault.row("Shop")).toContainText("ada");
  await vault.expectCode("Shop", new TotpApp(OTHER));
});

test(
  "SVG file runs no script and loads nothing, and a malformed one has no QR code",
  { tag: "@slow" },
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await vault.open();
    await vault.create();
    const form = await vault.openAddDialog();
    const picture = form.getByLabel("Read a QR code from a picture");
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url()));
    const url = new URL("/leak", page.url());

    // If the script ran, it would remove the code.
    const active = `<image href="${url}" width="1" height="1"/><style>@import "${url}";</style><script>document.documentElement.replaceChildren()</script>`;
    await picture.setInputFiles(
      svgFile(qrencodeSvg(`otpauth://totp/ada?secret=${KEY}`).replace("</svg>", `${active}</svg>`)),
    );

    await expect(form.getByLabel("Setup key")).toHaveValue(KEY);
    expect(requested).not.toContain(url.href);

    await picture.setInputFiles(svgFile("<svg><path"));
    await vault.expectStatus("No QR code was found.");
  },
);

test("entry's QR code can be shown and read without newer browser APIs", { tag: "@slow" }, async ({ visitor }) => {
  const { vault, page } = visitor;
  await page.addInitScript(() => {
    Reflect.deleteProperty(globalThis, "OffscreenCanvas");
    Reflect.deleteProperty(AbortSignal, "timeout");
    for (const { prototype } of [Document, Element]) {
      const all = prototype.querySelectorAll;
      prototype.querySelectorAll = function (this: Document & Element, selector: string) {
        if (selector.includes(":has(")) throw new SyntaxError(selector);
        return all.call(this, selector);
      };
    }
  });

  await vault.open();
  await vault.create();

  await vault.add({ key: KEY, issuer: "GitHub", account: "ada" });
  await vault.expectStatus("Added");

  await vault.choose("GitHub", "Show QR code");
  await vault.unlockAgain();
  const picture = await page.getByRole("img", { name: "QR code of this entry" }).screenshot();
  await vault.closeDialog();
  await expect(page.locator("[data-entry-qr] path")).toHaveCount(0);

  await vault.lock();
  await vault.create();
  await pasteImage(page, picture);
  await vault.expectStatus("We’ve read the QR code.");

  await vault.clickButton("Add");
  await expect(vault.row("GitHub")).toContainText("ada");
  await vault.expectCode("GitHub", new TotpApp(KEY));
});

test(
  "QR codes of all entries print without the rest of the page and can be imported",
  { tag: "@slow" },
  async ({ visitor }) => {
    const { vault, page } = visitor;
    await vault.open();
    await vault.create();

    await vault.importLinks(
      ["A", "B"].map((name) => `otpauth://totp/${name}:ada?secret=${KEY}${name}A======&issuer=${name}`).join("\n"),
    );
    await vault.expectStatus("Imported 2 entries.");

    await vault.beginExport("codes");
    await vault.unlockAgain();
    const codes = page.getByRole("img", { name: "QR code of this entry" });
    await expect(codes).toHaveCount(2);

    const pictures = await Promise.all((await codes.all()).map((code) => code.screenshot()));
    await page.emulateMedia({ media: "print" });
    await expect(codes.last()).toBeVisible();
    await expect(page.locator("[data-codes]").getByText("B", { exact: true })).toBeVisible();

    for (const other of ["QR codes of all entries", "Your vault"])
      await expect(page.getByRole("heading", { name: other })).toBeHidden();
    await page.emulateMedia({ media: "screen" });
    await vault.clickButton("Back to the vault");
    await expect(codes).toHaveCount(0);

    await vault.setting("Import");
    await page
      .getByLabel("Export of another app")
      .setInputFiles(pictures.map((buffer, n) => ({ name: `${n}.png`, mimeType: "image/png", buffer })));
    await expect(vault.dialog.getByText("2 entries are already in your vault.")).toBeVisible();

    await vault.submitImport();
    await vault.expectStatus("Nothing was added.");
  },
);

function qrencodeSvg(text: string, ...options: string[]): string {
  return execFileSync("qrencode", ["--type=SVG", "--output=-", ...options, text], { encoding: "utf8" });
}

function svgFile(text: string) {
  return { name: "code.svg", mimeType: "image/svg+xml", buffer: Buffer.from(text) };
}

/** Pastes a picture as a browser does with a copied screenshot. */
async function pasteImage(page: Page, png: Buffer) {
  await page.evaluate((base64) => {
    const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([bytes], "image.png", { type: "image/png" }));
    document.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, png.toString("base64"));
}
