import { join } from "node:path";
import { type TestProjectInlineConfiguration, defineConfig } from "vitest/config";
import { builtImports } from "./test/support/built-imports.ts";
import { PATIENCE_MS } from "./test/support/eventually.ts";

/** Set by `scripts/test.mjs`, which builds first. A direct `npx vitest` imports the sources. */
const built = process.env["TENURE_TEST_BUILT"] !== undefined;

/** Temporal's runtime is process-wide, so these projects keep the default of one process a file. */
const withWorkflows = { globalSetup: ["./test/support/global-setup.ts"] };

function project(
  name: string,
  folders: readonly string[],
  options: TestProjectInlineConfiguration["test"] = {},
): TestProjectInlineConfiguration {
  const include = folders.map((folder) => `test/${folder}/**/*.test.ts`);
  return { extends: true, test: { name, include, ...options } };
}

export default defineConfig({
  plugins: built ? [builtImports(import.meta.dirname)] : [],
  test: {
    pool: "forks",
    reporters: ["default", "./test/support/counts-reporter.ts"],
    env: {
      // Tests never use the SSH settings or the cache of whoever runs them.
      TENURE_SSH_CONFIG: "none",
      TENURE_CACHE_DIR: join(import.meta.dirname, ".cache", "tenure"),
      // Temporal is a Go program: more memory for less CPU.
      GOGC: "400",
    },
    setupFiles: ["./test/support/file-setup.ts"],
    server: { deps: { external: [/\/dist\/.*\.js$/u] } },
    testTimeout: PATIENCE_MS * 2,
    hookTimeout: PATIENCE_MS * 2,
    expect: { poll: { timeout: PATIENCE_MS, interval: 50 } },
    projects: [
      project("unit", ["unit", "property", "golden"], { isolate: false }),
      project("integration", ["integration", "conformance", "replay"], withWorkflows),
      project("compat", ["compat"], withWorkflows),
      project("vendors", ["vendors"], withWorkflows),
      project("faults", ["faults"], { ...withWorkflows, maxConcurrency: 1000 }),
      project("peers", ["peers"], withWorkflows),
      project("crash", ["crash"], withWorkflows),
      project("site", ["site"]),
      project("broken", ["broken"]),
    ],
  },
});
