// Allows only what the browsers in docs/reference/limits.md support. Paths start at the repository's root.
import parser from "@typescript-eslint/parser";
import baseline from "eslint-plugin-baseline-js";

const HARMLESS = [
  // Hints, which older browsers ignore: `willReadFrequently` and `imageSmoothingQuality`.
  "canvas-2d-willreadfrequently",
  "canvas-2d",
  // Every browser accepts a camera's stream as `srcObject`.
  "media-source",
  // Before version 124, Chrome only gives the error another name.
  "abortsignal-timeout",
];

const rules = (ignored) => ({
  "baseline/use-baseline": [
    "error",
    {
      available: 2023,
      includeWebApis: { preset: "type-aware" },
      includeJsBuiltins: { preset: "type-aware" },
      ignoreFeatures: ignored,
    },
  ],
});

export default [
  { ignores: ["public/tests"] },
  {
    // Types tell the rule to which class a method belongs.
    languageOptions: { parser, parserOptions: { project: "end2end/tsconfig.modules.json" } },
    plugins: { baseline },
    rules: rules(HARMLESS),
  },
  // These libraries test for the feature before they use it.
  { files: ["public/*/vendor/**/*.js"], rules: rules([...HARMLESS, "scheduler", "uint8array-base64-hex"]) },
  // `substr` is not in Baseline because it is discouraged, but every browser has it.
  { files: ["public/vault/vendor/csv/*.js"], rules: rules([...HARMLESS, "string-substr"]) },
];
