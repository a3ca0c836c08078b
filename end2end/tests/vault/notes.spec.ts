// Notes: imported, read, edited and exported.
import { expect, test } from "../../fixtures/test.ts";

const KEY = "JBSWY3DPEHPK3PXP";
const OTHER = "GEZDGNBVGY3TQOJQ";
const NOTE = "1111-2222\n3333-4444";

test(
  "import first names the data that it leaves out, and gives an existing entry its note",
  { tag: "@slow" },
  async ({ visitor: { vault, page } }) => {
    const rows = [
      `,ada,word,${KEY},"${NOTE}",Shop,,1`,
      `,ada,,${OTHER},${"a".repeat(3000)},Bank,,0`,
      "http://sn,,,,text,Safe,,0",
    ];
    await vault.open();
    await vault.create();
    await vault.add({ key: KEY, issuer: "Shop", account: "ada" });
    await vault.expectStatus("Added");

    await vault.importLinks(["url,username,password,totp,extra,name,grouping,fav", ...rows].join("\n"));
    await expect(vault.dialog.locator("[data-omissions]").getByRole("listitem")).toHaveText([
      /too long.*Bank: ada$/,
      /without a setup key.*Safe$/,
      /^Passwords.*Shop: ada$/,
    ]);
    await expect(vault.dialog.locator("[data-omissions]").getByRole("listitem").first()).toBeInViewport();
    await expect(vault.dialog).toContainText("The new entry has another note.");
    await expect(vault.dialog).toContainText("1 entry in your vault will be updated.");
    await expect(page.locator("li.vault-row")).toHaveCount(1);

    await vault.submitImport();
    await vault.expectStatus("Imported 2 entries.");
    await vault.choose("Shop", "Show note");
    await vault.unlockAgain();
    await expect(vault.dialog.getByLabel("Note")).toHaveValue(NOTE);
    await vault.closeDialog();

    const exported = (await vault.exportLinks()).map((link) => new URL(link).searchParams.get("codeDisplay"));
    expect(exported).toEqual([null, JSON.stringify({ note: NOTE, pinned: true })]);
  },
);

test(
  "typed note survives a pasted link, being too long, and another device's edit",
  { tag: "@slow" },
  async ({ visitor: { vault }, newVisitor }) => {
    const note = vault.dialog.getByLabel("Note");
    await vault.open();
    const secret = await vault.create();
    await vault.openAddDialog();
    await note.fill("a".repeat(5000));
    await vault.add({ key: `otpauth://totp/Shop:ada?secret=${KEY}` });
    await vault.expectStatus("The note and the tags are too long.");
    await expect(note).toBeFocused();
    await expect(note).toHaveValue("a".repeat(5000));
    await note.fill("first");
    await vault.clickButton("Add");
    await expect(vault.row("Shop").getByRole("img", { name: "Has a note" })).toBeVisible();

    await vault.edit("Shop");
    await vault.showNote();
    await note.fill(NOTE);

    const { vault: phone } = await newVisitor();
    await phone.open();
    await phone.openWith(secret);
    await phone.edit("Shop");
    await phone.showNote();
    await phone.dialog.getByLabel("Note").fill("from the phone");
    await phone.clickButton("Save");
    await phone.expectStatus("Saved");

    await vault.clickButton("Save");
    await vault.expectStatus("This entry was changed on another device.");
    await expect(note).toHaveValue(`from the phone\n\n${NOTE}`);
  },
);
