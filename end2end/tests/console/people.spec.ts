// The list of people, actions on several of them, and invitations.
import { expect } from "@playwright/test";
import { COMPANY, ZOE } from "../../visual/company.ts";
import { test } from "../../visual/console.ts";

test.use({ ...COMPANY, javaScriptEnabled: false });

test("invite 40 from a file", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  const rows = Array.from(
    { length: 40 },
    (_, index) => `person${index}@example.org,"Müller, Anna ${index}",newcomers,Leeds`,
  );
  const buffer = Buffer.from(["Email,Name,Groups,Office", ...rows].join("\r\n"));

  await admin.task(async () => {
    await admin.click(admin.section("People"));
    await admin.click(admin.link("Import CSV"));
    await admin.main.getByLabel("CSV file").setInputFiles({ name: "people.csv", mimeType: "text/csv", buffer });
    await admin.click(admin.button("Preview"));
    await admin.expectHeading("Invite 40 people?");
    await expect(admin.rows).toHaveCount(40);
    await expect(admin.main).toContainText(/Groups that will be created\s*newcomers/);
    await expect(admin.main).toContainText(/Ignored columns\s*Office/);
    expect(admin.company.mail.to("person0@example.org")).toBeUndefined();
    await admin.click(admin.button("Send 40 invitations"));
  });

  await admin.expectMessage("Invited: 40.");
  await expect(admin.rows).toHaveCount(40);
  await expect(admin.rows.first()).toContainText(/Müller, Anna 0.*Invited.*newcomers/);
  await admin.company.mail.read("person39@example.org", /invited/);
});

test("invite a pasted list with a note", { tag: "@slow" }, async ({ adminConsole: admin, company }) => {
  company.addApplications("Wiki", "Payroll");
  const list = "Zoë Martin <zoe@example.org>; Sato, Kim <kim@example.org>\nmia@example";

  await admin.go("/people/invite");
  await admin.submit("invitations/invite", { address: list, groups: ["staff"], note: "See you on Monday." });
  await expect(admin.main).toContainText("“mia@example” is not a valid email address.");
  await expect(admin.main.getByLabel("Email addresses")).toHaveValue(list);

  await admin.submit("invitations/invite", { address: `${list}.org` });
  await admin.expectMessage("Invited: 3.");

  const { text } = await company.mail.read(ZOE.address, /^Ada Okafor invited you to Alder & Finch$/);
  expect(text).toMatch(/Hello Zoë Martin,.*Note from Ada Okafor\s+> See you on Monday\..*- Wiki/s);
  expect(text).not.toContain("Payroll");
});

test("see who has no factor and remind them", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  const { zoe } = await admin.fill();

  await admin.task(async () => {
    await admin.click(admin.section("People"));
    await admin.click(admin.link("No second factor 1"));
    await expect(admin.rows).toContainText([ZOE.name]);
    await admin.main.getByRole("checkbox", { name: `Select ${ZOE.name}` }).check();
    await admin.click(admin.link("Select all 1"));
    await admin.click(admin.button("Send reminder"));
    await admin.expectHeading("Remind 1 person to add a second factor?");
    await expect(admin.main.getByRole("list", { name: "People affected" })).toContainText(ZOE.address);
    await admin.click(admin.button("Send reminder"));
  });

  await expect(admin.rows).toContainText([/Zoë Martin.*Reminder on its way/]);
  const email = await admin.company.mail.read(ZOE.address, /Add a second factor/);
  await zoe.page.goto(email.text?.match(/http\S+\/account\/add/)?.[0] ?? "");
  await expect(zoe.page.getByRole("main")).toContainText(/authenticator app/i);
});

test("add ten people to a group", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  admin.inviteMany();
  admin.company.portal.groups("create", "newcomers");

  await admin.task(async () => {
    await admin.click(admin.section("People"));
    await expect(admin.button("Add to group")).toBeHidden();
    for (const row of await admin.rows.filter({ hasText: "Invited" }).all()) await row.getByRole("checkbox").check();
    await admin.click(admin.button("Add to group"));
    await admin.expectHeading("Add 10 people to a group?");
    await admin.main.getByRole("combobox", { name: "Group" }).selectOption("newcomers");
    await admin.click(admin.button("Add to group"));
  });

  await admin.expectMessage("10 people were added to newcomers.");
  await admin.go("/people?group=newcomers");
  await expect(admin.rows).toHaveCount(10);
});

test("on a phone, the actions are in a menu", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  admin.inviteMany();
  await admin.page.setViewportSize({ width: 390, height: 844 });
  await admin.go("/people");
  await admin.main.getByRole("checkbox", { name: "Select Grace Liu" }).check();
  await admin.openMenu(admin.button("Actions"));
  await admin.click(admin.button("Revoke invitation"));
  await admin.click(admin.button("Revoke invitation"));

  await admin.click(admin.link("Back to people"));

  await expect(admin.rows.filter({ hasText: "Grace Liu" })).toContainText("Invitation revoked");
});

test("long addresses and expired invitations fit on a laptop", { tag: "@slow" }, async ({ adminConsole: admin }) => {
  const { portal } = admin.company;
  const address = "maximiliane.schwarzenberger-hohenlohe@subsidiary.example.org";
  const groups = ["--group", "external-contractors", "--group", "staff"];
  portal.accounts("invite", address, "--username", "maximiliane.schwarze", ...groups);
  portal.accounts("set-name", address, "Maximiliane Schwarzenberger-Hohenlohe");
  portal.accounts("invite", "another.extraordinarily.long.address.pending@international-operations.example.net");
  portal.clock.advance(8 * 24 * 60 * 60);
  await admin.signInAgain();
  await admin.page.setViewportSize({ width: 1280, height: 800 });

  await admin.go("/people");

  await expect(admin.button("Actions for Maximiliane Schwarzenberger-Hohenlohe")).toBeInViewport({ ratio: 1 });
  expect(await admin.page.locator("html").evaluate((page) => page.scrollWidth)).toBe(1280);
  const expiry = await admin.main.getByText("Expired on").first().boundingBox();
  expect(expiry?.height, "at most two lines").toBeLessThan(50);

  await admin.page.setViewportSize({ width: 390, height: 844 });
  await expect(admin.main.getByText(address)).toBeVisible();
});

test(
  "on a phone, the applications that use a group stand clear of their box",
  { tag: "@slow" },
  async ({ adminConsole: admin }) => {
    admin.company.addApplications("Wiki");
    await admin.page.setViewportSize({ width: 390, height: 844 });
    await admin.go("/groups");
    await admin.click(admin.link("staff"));

    await admin.follow("/groups/delete");

    await expect(admin.main.locator(".group-applications .item")).not.toHaveCSS("padding-left", "0px");
  },
);
