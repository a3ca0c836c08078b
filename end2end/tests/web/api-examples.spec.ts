// Runs every example of the API reference against the demo, as it is printed.
import { spawnSync } from "node:child_process";
import type { Postern } from "../../fixtures/postern.ts";
import { KINDS, SecurityKey } from "../../fixtures/security-key.ts";
import { expect, test } from "../../fixtures/test.ts";
import type { Visitor } from "../../pages/visitor.ts";

type Operation = { operationId: string; responses: object; security: object[] };

/** How each language runs a program from standard input. The prelude makes curl print the status, as the others do. */
const RUNNERS = {
  curl: {
    program: "bash",
    args: ["-s"],
    prelude: `curl() { command curl -sSo body -w '%{http_code} ' "$@" && cat body; }\n`,
  },
  javascript: { program: "node", args: ["--input-type=module"], prelude: "" },
  python: { program: "python3", args: ["-"], prelude: "" },
};

/**
 * Responses that mean that the example itself is wrong. Other errors are allowed, because an example may name a made-up
 * user or code.
 */
const MISTAKES = /^(?:400|405|415|422|429|5\d\d)|urn:postern:(?:no-session|invalid-token)/;

/** These operations take a signature, which only a real authenticator can make. */
const NEEDS_AUTHENTICATOR = /^finish/;

async function createAdminToken({ page, setup, stepUp }: Visitor, portal: Postern) {
  await SecurityKey.plugIn(page, KINDS["this device"]);
  await setup.complete(portal.setupLink(), "Grace Okafor", "grace@example.org");
  await page.goto("/admin/tokens/new");
  await page.getByLabel("Name", { exact: true }).fill("Examples");
  for (const scope of await page.getByRole("checkbox").all()) await scope.check();
  await setup.press(/^Create/);
  await stepUp.touch();
  return page.locator(".copy-value code").first().innerText();
}

/** Returns the example of each operation, by the id of its element. */
async function readExamples({ page }: Visitor, language: string) {
  await page.goto(`/api/docs?language=${language}`);
  const areas = await page
    .locator(".index h3 a")
    .evaluateAll((links: HTMLAnchorElement[]) => links.map((it) => it.href));

  const examples = new Map<string, string>();
  for (const area of areas) {
    await page.goto(area);
    const read = (codes: Element[]) => codes.map((code) => [code.id, code.textContent ?? ""] as const);
    for (const [id, text] of await page.locator(".operation .snippet code").evaluateAll(read)) examples.set(id, text);
  }
  return examples;
}

for (const [language, { program, args, prelude }] of Object.entries(RUNNERS)) {
  test(`every ${language} example is a valid request`, { tag: "@slow" }, async ({ visitor, portal, request }, info) => {
    test.slow();
    // Playwright turns colours on, and Node would then wrap the status in escape codes.
    const env = { ...process.env, FORCE_COLOR: "0", ADMIN_TOKEN: await createAdminToken(visitor, portal) };
    await visitor.at("/api/docs").open();
    await visitor.overview.press("Create a demo key");
    const examples = await readExamples(visitor, language);

    const run = (id: string) => {
      const input = prelude + examples.get(`${id}-request`);
      const { status, stdout, stderr } = spawnSync(program, args, {
        input,
        env,
        cwd: info.outputPath(),
        encoding: "utf8",
      });
      expect(status, `${input}\n${stderr}`).toBe(0);
      return stdout.slice(0, 300);
    };

    const paths: Record<string, Record<string, Operation>> = (await (await request.get("/api/openapi.json")).json())
      .paths;
    for (const { operationId, responses, security } of Object.values(paths).flatMap((item) => Object.values(item))) {
      const schemes = security.flatMap(Object.keys);
      const output = run(operationId);

      expect.soft(Object.keys(responses), `${operationId}: ${output}`).toContain(output.slice(0, 3));
      if (!NEEDS_AUTHENTICATOR.test(operationId)) expect.soft(output, operationId).not.toMatch(MISTAKES);
      if (schemes.includes("apiKey")) expect.soft(output, operationId).not.toContain("urn:postern:no-client");
    }
  });
}

test("a curl example starts a session only if cookies.txt has no valid one", async ({ page, portal }, info) => {
  await page.goto("/api/docs/authenticator-app");
  const run = async (id: string) => {
    const input = RUNNERS.curl.prelude + (await page.locator(`#${id}-request`).textContent());
    return spawnSync("bash", ["-s"], { input, cwd: info.outputPath(), encoding: "utf8" }).stdout;
  };

  expect(await run("beginTotp")).toMatch(/^201/);
  expect(await run("verifyTotp")).toBe('200 {"status":false}');

  portal.clock.advance(2 * 24 * 60 * 60);
  expect(await run("beginTotp")).toMatch(/^201/);
});
