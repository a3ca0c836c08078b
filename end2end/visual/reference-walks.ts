// A walk through the API reference.
import { Overview } from "../pages/overview.ts";
import { Reference } from "../pages/reference.ts";
import type { Walk } from "./walks.ts";

export const referenceWalks: Record<string, Walk> = {
  async "to the API reference"({ page, watch }, seen) {
    // The request that is tried needs a session.
    await new Overview(page, watch).open();
    const reference = new Reference(page, watch);
    await reference.open();
    await seen("reference");
    await reference.tries("Set up an authenticator app");
    await reference.unfolds("Verify a code of a user");
    await seen("reference-unfolded");
  },
};
