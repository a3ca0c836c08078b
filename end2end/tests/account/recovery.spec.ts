// Account recovery. The scenarios contain the assertions; the accessibility sweep also runs them, with scripts.
import { test } from "../../fixtures/test.ts";
import {
  accessCode,
  addressRestore,
  eviction,
  keyApproval,
  recoveryLink,
  reportedFirstKey,
  reportedSignIn,
  review,
} from "../../visual/recovery-scenarios.ts";

for (const [title, scenario, javaScriptEnabled] of [
  ["a reported factor is suspended until its owner keeps it", review, false],
  ["a reported first passkey shows its approval code, and waits for the help desk", reportedFirstKey, true],
  ["after a reset, a recovery link and an email code enrol a new factor once", recoveryLink, false],
  ["an access code is offered beside the methods that are left", accessCode, false],
  ["a report suspends an earlier method, and a recovery removes the one that is left", eviction, false],
  ["the report of a sign-in leads to removing the older method that made it", reportedSignIn, false],
  ["the link to a former address restores it", addressRestore, false],
  ["a replacement key cannot approve itself, but an operator can", keyApproval, true],
] as const) {
  test.describe(() => {
    test.use({ javaScriptEnabled });
    test(title, { tag: scenario === review ? [] : "@slow" }, ({ visitor, portal }) =>
      scenario(visitor, async () => {}, portal),
    );
  });
}
