// ESLint's recommended rules, which .ci/lint-scripts applies. Paths start at the repository's root.
import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

export default [
  js.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ["**/*.{ts,mts,cts}"] })),
  { languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
  // Everything but the pages' own scripts may also run in Node.
  { ignores: ["public/**", "!public/tests/", "!public/tests/**"], languageOptions: { globals: globals.node } },
];
