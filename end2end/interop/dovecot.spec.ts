// Dovecot and Roundcube, set up from their recipe.
import { chmodSync, chownSync, copyFileSync, mkdirSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type Page, expect } from "@playwright/test";
import { NOBODY, freePort } from "../fixtures/process.ts";
import { type RelyingParty, test } from "../fixtures/relying-party.ts";
import { ADA } from "../pages/visitor.ts";

const GRACE = "grace@example.org";

/** Starts both servers, with a message in Ada's mailbox. Returns the IMAP port. */
async function startServers(client: RelyingParty, [oauth = "", dovecot = "", roundcube]: string[]): Promise<number> {
  const { folder } = client;
  const port = await freePort();

  copyFileSync("/etc/roundcube/defaults.inc.php", join(folder, "defaults.inc.php"));
  client.write(
    "config.inc.php",
    `<?php
    $config['db_dsnw'] = 'sqlite:///${folder}/roundcube.db';
    $config['imap_host'] = '127.0.0.1:${port}';
    $config['temp_dir'] = '${folder}';
    $config['log_driver'] = 'stdout';
    ${roundcube}`,
  );
  const site = ["-q", "-S", `127.0.0.1:${client.port}`, "-t", "/var/lib/roundcube/public_html"];
  await client.start("php", site, { ROUNDCUBE_CONFIG_DIR: folder }, /Development Server .* started/);

  // Dovecot's workers do not run as root.
  chmodSync(folder, 0o755);
  for (const path of ["mail", `mail/${ADA}`, `mail/${ADA}/new`]) {
    mkdirSync(join(folder, path));
    chownSync(join(folder, path), NOBODY, NOBODY);
  }
  client.write(`mail/${ADA}/new/1`, "Subject: Notes on the engine\n\n");

  const users = client.write(
    "users",
    [ADA, GRACE].map((user) => `${user}:{PLAIN}password:${NOBODY}:${NOBODY}::${folder}/mail\n`).join(""),
  );
  client.write("postern.conf.ext", oauth);
  const config = client.write(
    "dovecot.conf",
    `
    base_dir = ${folder}/run
    state_dir = ${folder}/state
    log_path = /dev/stderr
    protocols = imap
    listen = 127.0.0.1
    ssl = no
    mail_location = maildir:~/%u
    auth_mechanisms = plain
    # Failed attempts are not delayed.
    auth_failure_delay = 0
    login_trusted_networks = 127.0.0.1
    service imap-login {
      inet_listener imap {
        port = ${port}
      }
    }
    passdb {
      driver = passwd-file
      args = ${users}
    }
    userdb {
      driver = passwd-file
      args = ${users}
    }
    ${dovecot.replace("/etc/dovecot", folder)}\n`,
  );
  await client.start("/usr/sbin/dovecot", ["-F", "-c", config], {}, /starting up/, { detached: true });
  return port;
}

/** Returns the status with which the IMAP server answers a SASL message. */
async function authenticate(port: number, mechanism: string, message: string): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  socket.write(`a AUTHENTICATE ${mechanism} ${btoa(message)}\r\n`);

  for await (const line of createInterface(socket)) {
    // The details of a failure come as a challenge, which needs an answer (RFC 7628, section 3.2.3).
    if (line.startsWith("+")) socket.write(`${btoa("\x01")}\r\n`);
    if (line.startsWith("a ")) {
      socket.destroy();
      return line.slice(2);
    }
  }
  throw new Error("Dovecot closed the connection");
}

/** Returns an access token of an application, for the person who is signed in. */
async function accessToken(
  page: Page,
  client_id: string,
  client_secret: string,
  redirect_uri: string,
): Promise<string> {
  const params = { client_id, redirect_uri, response_type: "code", scope: "openid email groups" };
  const redirect = await page.request.get("/oidc/authorize", { params, maxRedirects: 0 });
  const code = new URL(redirect.headers().location ?? "").searchParams.get("code") ?? "";

  const form = { grant_type: "authorization_code", code, client_id, client_secret, redirect_uri };
  return (await (await page.request.post("/oidc/token", { form, failOnStatusCode: true })).json()).access_token;
}

test("Roundcube shows the mailbox until the person is disabled", async ({ ada, client, portal }) => {
  const { page } = ada;
  await startServers(client, client.registerRecipe("dovecot").blocks);

  await page.goto(client.origin);
  await page.getByText("Postern").click();
  await expect(page.getByText("Notes on the engine")).toBeVisible();

  portal.accounts("disable", ADA);
  await page.reload();
  await expect.poll(() => client.output).toContain(`Login failed for ${ADA}`);
  await expect(page.getByText("Mailbox is empty")).toBeVisible();
});

test("Dovecot opens a mailbox only for its owner's token of this application, while the owner is in its group", async ({
  ada,
  client,
  portal,
}) => {
  const redirectUri = `${client.origin}/index.php/login/oauth`;
  portal.accounts("group", "add", ADA, "staff");
  const mail = client.registerRecipe("dovecot", "--group", "staff");
  const { client_id = "", client_secret = "" } = portal.apps(
    "add",
    "Wiki",
    "--who",
    "everyone",
    "--redirect-uri",
    redirectUri,
  );
  const port = await startServers(client, mail.blocks);
  const xoauth2 = (user: string, token: string) =>
    authenticate(port, "XOAUTH2", `user=${user}\x01auth=Bearer ${token}\x01\x01`);

  const ownToken = await accessToken(ada.page, mail.id, mail.secret, redirectUri);
  expect(await xoauth2(ADA, ownToken)).toMatch(/^OK/);
  expect(await authenticate(port, "OAUTHBEARER", `n,a=${ADA},\x01auth=Bearer ${ownToken}\x01\x01`)).toMatch(/^OK/);
  expect(await authenticate(port, "PLAIN", `\0${GRACE}\0password`), "mail programs keep their passwords").toMatch(
    /^OK/,
  );
  expect(await xoauth2(GRACE, ownToken)).toMatch(/^NO/);

  const wikiToken = await accessToken(ada.page, client_id, client_secret, redirectUri);
  expect(await xoauth2(ADA, wikiToken)).toMatch(/^NO/);

  portal.accounts("group", "remove", ADA, "staff");
  expect(await xoauth2(ADA, ownToken)).toMatch(/^NO/);

  portal.accounts("group", "add", ADA, "staff");
  const newToken = await accessToken(ada.page, mail.id, mail.secret, redirectUri);
  expect(await xoauth2(ADA, newToken)).toMatch(/^OK/);
  portal.accounts("disable", ADA);
  expect(await xoauth2(ADA, newToken)).toMatch(/^NO/);
});
