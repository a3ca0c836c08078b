// The API reference: complete without scripts, with forms that send requests, and without requests to other servers.
import { expect, test } from "../../fixtures/test.ts";
import { Reference } from "../../pages/reference.ts";

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("reference lists every operation of the OpenAPI document", { tag: "@slow" }, async ({ visitor }) => {
    const { page, monitor } = visitor;
    const reference = new Reference(page, monitor);
    await reference.open();
    await reference.expectHeading("API reference");
    const href = await page.getByRole("link", { name: "OpenAPI document" }).getAttribute("href");
    const { openapi, paths } = await (await page.request.get(href ?? "")).json();
    expect(openapi).toBe("3.1.0");
    const operations = Object.values<object>(paths).flatMap((path) => Object.keys(path));
    await expect(reference.operations).toHaveCount(operations.length);

    const operation = await reference.expandOperation("Set up an authenticator app");
    for (const part of ["POST /api/v1/totp", "interval", "30 to 60", "otpauth://totp/", "urn:postern:already-enrolled"]) {
      await expect(operation).toContainText(part);
    }
    await expect(page.getByRole("button", { name: "Send request" })).toHaveCount(0);
  });
});

test("sending a request from the reference shows its response", async ({ visitor }) => {
  const { page, monitor } = visitor;
  const reference = new Reference(page, monitor);
  await reference.open();
  expect(await reference.sendRequest("Get the session")).toContain('"level": 0');
  const enrolment = await reference.sendRequest("Set up an authenticator app");
  expect(enrolment).toMatch(/^201 Created\s+\{/);
  expect(enrolment).toContain("otpauth://totp/");
  expect(await reference.sendRequest("End the session")).toBe("204 No Content");
  expect(await page.context().cookies()).toEqual([]);
});
