// The first year of a household whose portal has no mail server.
import { extract } from "../../fixtures/form-client.ts";
import { MailServer } from "../../fixtures/mail.ts";
import type { Postern } from "../../fixtures/postern.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import { ADA, type Visitor } from "../../pages/visitor.ts";

const BEN = "ben@example.org";
const PHOTOS = "https://photos.localhost";
const DAY = 24 * 60 * 60;

test.use({
  store: "embedded",
  settings: {
    POSTERN_MAIL_HOLD: "true",
    POSTERN_SIGN_UP: "closed",
    POSTERN_REQUIRE_SECOND_FACTOR: "true",
    POSTERN_SUPPORT_CONTACT: "Ada",
    POSTERN_MASTER_KEY: Buffer.alloc(32, 7).toString("base64"),
  },
});

/** Registers an application of level 3, and returns a function that opens it without any further question. */
function addPhotos(portal: Postern) {
  const { client_id = "" } = portal.apps(
    "add",
    "Photos",
    "--who",
    "everyone",
    "--redirect-uri",
    `${PHOTOS}/callback`,
    "--level",
    "3",
  );
  const query = { client_id, redirect_uri: `${PHOTOS}/callback`, response_type: "code", scope: "openid" };

  return async ({ page }: Visitor) => {
    const response = await page.request.get(`/oidc/authorize?${new URLSearchParams(query)}`, { maxRedirects: 0 });
    expect(response.headers().location).toContain(`${PHOTOS}/callback?code=`);
  };
}

async function join(person: Visitor, portal: Postern) {
  const passkey = await SecurityKey.plugIn(person.page, KINDS["this device"]);
  await person.at(portal.accounts("invite", BEN).link ?? "").open();
  await person.account.press("Accept invitation");
  await expect(person.page.getByText("a sign-in code that you have to get from Ada")).toBeVisible();
  await person.addMethod.addPasskey();
  await person.recoveryCodes.confirmSaved();
  return passkey;
}

/**
 * Signs in by opening the sign-in page, where the virtual authenticator accepts the browser's passkey autofill by
 * itself.
 */
async function signInWithPasskey({ page }: Visitor) {
  await page.goto("/sign-in", { waitUntil: "commit" });
  await page.waitForURL("/account");
}

/**
 * Waits until the portal, which has no mail server, holds an email with a code. Then reads that code with the command
 * line.
 */
async function heldCode(portal: Postern) {
  const codes = () => portal.heldEmails(BEN).filter(({ kind }) => kind === "code");
  await expect.poll(codes).toHaveLength(1);
  return extract(codes()[0]?.text ?? "", /^(\d{6})$/m);
}

test("two people open a level 3 application without any email code", async ({ visitor, newVisitor, portal }) => {
  const openPhotos = addPhotos(portal);
  await SecurityKey.plugIn(visitor.page, KINDS["this device"]);
  await visitor.setup.complete(portal.setupLink(), "Ada Okafor", ADA);
  await openPhotos(visitor);

  portal.accounts("invite", BEN);
  await expect(async () => {
    await visitor.at("/admin/people").open();
    expect(await visitor.page.getByRole("row", { name: BEN }).innerText()).toContain("Held");
  }).toPass();

  const ben = await newVisitor();
  await join(ben, portal);
  await openPhotos(ben);
});

test(
  "a second device, a lost phone, a restore and then a mail server",
  { tag: "@slow" },
  async ({ visitor: phone, newVisitor, portal }) => {
    const openPhotos = addPhotos(portal);
    const phoneKey = await join(phone, portal);

    // Day 8: a tablet gets its own passkey from the phone.
    portal.clock.advance(8 * DAY);
    await signInWithPasskey(phone);
    const scanned = await SecurityKey.plugIn(phone.page, { ...KINDS["this device"], transport: "hybrid" });
    await scanned.useInsteadOf(phoneKey);
    await phone.account.followLink("Set up another device");
    await phone.account.press("Create a passkey on your phone");
    const tablet = await newVisitor();
    await (await SecurityKey.plugIn(tablet.page, KINDS["this device"])).copyFrom(scanned);
    await signInWithPasskey(tablet);
    await openPhotos(tablet);

    // Day 120: both devices are lost.
    portal.clock.advance(112 * DAY);
    portal.accounts("reset-factors", BEN, "--yes");
    const newPhone = await newVisitor();
    await SecurityKey.plugIn(newPhone.page, KINDS["this device"]);
    await newPhone.at(portal.accounts("recovery-link", BEN).url ?? "").open();
    await newPhone.signIn.press("Request a code");
    await expect(newPhone.page.getByText(`Ask Ada for the code that was created for ${BEN}`)).toBeVisible();
    await newPhone.signIn.type(await heldCode(portal));
    await newPhone.addMethod.addPasskey();
    await openPhotos(newPhone);

    // Day 200: the server is rebuilt from a backup.
    portal.clock.advance(80 * DAY);
    portal.restoreCopyInto("restored");
    await portal.restartIn("restored");
    portal.clock.advance(10 * 60);
    await signInWithPasskey(newPhone);
    await openPhotos(newPhone);

    // Day 365: the household gets a mail server.
    portal.clock.advance(165 * DAY);
    const mail = await MailServer.start();
    await portal.restartWith({ POSTERN_MAIL_HOLD: "false", POSTERN_SMTP_URL: mail.url, POSTERN_MAIL_FROM: ADA });
    // This browser has no passkey, which would sign in by itself as soon as the page opens.
    const laptop = await newVisitor();
    await laptop.signIn.open();
    await laptop.signIn.requestCode(BEN);
    await laptop.signIn.type(await mail.code(BEN));
    await laptop.signIn.expectSecondFactor();
    expect(mail.emails).toHaveLength(1);
    await mail.stop();
  },
);
