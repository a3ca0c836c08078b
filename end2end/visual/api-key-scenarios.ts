// Scenarios for the pages for API keys, in every state reachable without a long wait.
import { ADA } from "../pages/visitor.ts";
import type { Scenario } from "./scenarios.ts";
import { t } from "../pages/i18n.ts";

const MALFORMED = "0".repeat(40);
const WRONG = `${"A".repeat(43)}=`;

export const apiKeyScenarios: Record<string, Scenario> = {
  async "API key"(visitor, checkpoint) {
    const { apiKeys, apiSecret, disableApiKey, rotateApiKey, disableBySecret, page } = visitor;
    await apiKeys.open();
    await checkpoint("api-keys-ask");
    await apiKeys.requestCode("ada");
    await checkpoint("api-keys-ask-no-address");
    await apiKeys.requestCode("ada.byron.lovelace.of.the.analytical.engine+postern@mathematics.example.org");
    await checkpoint("api-keys-sent");
    const code = await visitor.readCode("ada.byron.lovelace.of.the.analytical.engine+postern@mathematics.example.org");
    await apiKeys.type("12");
    await checkpoint("api-keys-code-malformed");
    await apiKeys.type(code);
    await checkpoint("api-keys-none");
    await apiKeys.activate("");
    await checkpoint("api-keys-no-key-typed");
    await apiKeys.press("Email me a key");
    await checkpoint("api-keys-key-sent");
    const key = await visitor.readKey();
    await apiKeys.press("Email me a key");
    await checkpoint("api-keys-too-soon");
    await apiKeys.activate(MALFORMED);
    await checkpoint("api-keys-no-such-key");
    await apiKeys.activate(key);
    await checkpoint("api-keys-secret");
    const pair = await apiSecret.pair();
    await apiSecret.confirmSaved();
    await checkpoint("api-keys-one");
    await apiKeys.activate(key);
    await checkpoint("api-keys-already-activated");
    await apiKeys.row(key).locator("summary").click();
    await checkpoint("api-keys-one-unfolded");
    await rotateApiKey.open();
    await checkpoint("rotate");
    await rotateApiKey.rotate(pair, { key, secret: WRONG });
    await checkpoint("rotate-wrong");
    await rotateApiKey.rotate(pair, { key, secret: "" });
    await checkpoint("rotate-missing");
    await rotateApiKey.rotate(pair, pair);
    await checkpoint("rotate-elsewhere");
    await disableBySecret.open();
    await checkpoint("disable-by-secret");
    await disableBySecret.disable({ key, secret: WRONG });
    await checkpoint("disable-by-secret-wrong");
    await apiKeys.open();
    await apiKeys.startDisabling(key);
    await checkpoint("disable");
    await disableApiKey.confirm();
    await checkpoint("api-keys-disabled");
    await page.getByText(t("The key was disabled.")).waitFor();
  },

  async "API key rotation"(visitor, checkpoint) {
    const { apiKeys, rotateApiKey } = visitor;
    await visitor.signInByEmail();
    const old = await visitor.createApiKey();
    await apiKeys.open();
    await checkpoint("api-keys-of-account");
    await apiKeys.create("");
    await checkpoint("api-keys-no-name");
    await apiKeys.create("Support portal");
    await checkpoint("api-keys-created");
    const fresh = await visitor.apiSecret.pair();
    await rotateApiKey.open();
    await rotateApiKey.rotate(old, fresh);
    await checkpoint("rotated");
    await apiKeys.open();
    await checkpoint("api-keys-rotated");
    await rotateApiKey.open();
    await rotateApiKey.rotate(old, { ...fresh, key: old.key });
    await checkpoint("rotate-wrong-pair");
  },

  async "API key sign-in"(visitor, checkpoint) {
    const { account, apiKeys } = visitor;
    await visitor.signInByEmail();
    await account.signOut();
    await visitor.confirmAddress(ADA);
    await apiKeys.open();
    await checkpoint("api-keys-has-account");
  },
};
