import { join } from "node:path";
import { type TestProjectInlineConfiguration, defineConfig } from "vitest/config";
import { LARGE_UNIT_TESTS } from "./test/areas.ts";
import { builtImports } from "./test/support/built-imports.ts";
import { PATIENCE_MS } from "./test/support/eventually.ts";
import { LongestFirst } from "./test/support/longest-first.ts";
import { CPU_TUNING } from "./test/support/v8-flags.ts";

/** Set by `scripts/test.mjs`, which builds first. A direct `npx vitest` imports the sources. */
const built = process.env["TENURE_TEST_BUILT"] !== undefined;

const withWorkflows = { globalSetup: ["./test/support/global-setup.ts"] };

/** Loading the product takes seconds, so the files of most projects share a process. */
const shared = { ...withWorkflows, isolate: false };

/** The first tier must pass on a machine without peers, so it sees none on any machine. */
const firstTier = {
  env: { TENURE_TEST_TIER: "first", TENURE_PEERS_DIR: join(import.meta.dirname, ".cache", "no-peers") },
};

const withoutTemporal = { setupFiles: ["./test/safety/workflow-stand-in.ts"] };

/** These set up Temporal's runtime, which is process-wide. */
const OWN_PROCESS = [
  "test/integration/workflows/*.test.ts",
  "test/integration/api/api-temporal-client.test.ts",
  "test/integration/deployment/namespace.test.ts",
  "test/integration/pipeline/example-provider.test.ts",
  "test/integration/runtime/backup-heartbeats.test.ts",
  "test/integration/runtime/temporal-server.test.ts",
  "test/replay/*.test.ts",
];

const faultMatrix = { ...withWorkflows, maxConcurrency: 1000 };

const INTERRUPTIONS = ["test/faults/interruptions.test.ts"];

/**
 * In the whole matrix, a restarted worker must recover 24 plans before their confirm timers expire.
 * Beside the other files it gets too little CPU for that, so it runs after them.
 */
const aloneInWholeMatrix = { sequence: { groupOrder: process.env["TENURE_FAULTS"] === "all" ? 1 : 0 } };

/** The crash tests that `npm run test:all` runs. It also kills workers during an apply, in `test/faults`. */
const SHORT_CRASH_TESTS = ["graph-kill", "graph-system-calls", "up-restarts-worker"].map(
  (name) => `test/crash/${name}.test.ts`,
);

/** These run a second time, with the store in PostgreSQL. */
const ON_POSTGRES = ["test/integration/graph/{graph-store,transaction-fence}.test.ts", "test/crash/graph-kill.test.ts"];

/** With TENURE_POSTGRES_TESTS=all. The other store tests damage, trace or fill the files of a data directory. */
const ALL_ON_POSTGRES = [
  "test/integration/graph/graph-{store-conditions,store-pruned,idempotency,idempotency-activities,histories,prune,prune-documents}.test.ts",
  "test/integration/graph/import-graph.test.ts",
  "test/crash/graph-{prune-crash,import-under-readers}.test.ts",
];

const MALLOC_TUNING = [
  "hugetlb=1",
  `trim_threshold=${2 ** 30}`,
  `mmap_threshold=${2 ** 25}`,
  `top_pad=${2 ** 26}`,
  "tcache_count=2000",
];

/** More memory for less CPU: few collections while the product loads, and no second compilation of rarely used functions. */
const HEAP_TUNING = [
  "--min-semi-space-size=32",
  "--max-semi-space-size=64",
  "--initial-old-space-size=512",
  "--no-flush-bytecode",
];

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
    sequence: { sequencer: LongestFirst },
    execArgv: [...HEAP_TUNING, ...CPU_TUNING],
    reporters: ["default", "./test/support/counts-reporter.ts"],
    env: {
      // Tests never use the SSH settings or the cache of whoever runs them.
      TENURE_SSH_CONFIG: "none",
      TENURE_CACHE_DIR: join(import.meta.dirname, ".cache", "tenure"),
      // Every reply of the API is checked against its schema.
      TENURE_CHECK_REPLIES: "1",
      // Tests start some hundred processes.
      NODE_COMPILE_CACHE: join(import.meta.dirname, ".cache", "node-compile"),
      // Temporal is a Go program: more memory for less CPU.
      GOGC: "400",
      // Each database that a test opens allocates much memory. Keeping it in the process saves the page faults.
      GLIBC_TUNABLES: MALLOC_TUNING.map((setting) => `glibc.malloc.${setting}`).join(":"),
      // Tests connect only to loopback, and Node parses this file at every start.
      NODE_EXTRA_CA_CERTS: "",
    },
    setupFiles: ["./test/support/file-setup.ts"],
    server: { deps: { external: [/\/dist\/.*\.js$/u] } },
    testTimeout: PATIENCE_MS * 2,
    hookTimeout: PATIENCE_MS * 2,
    expect: { poll: { timeout: PATIENCE_MS, interval: 50 } },
    projects: [
      project("unit", ["unit", "golden"], { ...firstTier, isolate: false, exclude: LARGE_UNIT_TESTS }),
      project("large-unit", [], { ...firstTier, isolate: false, include: LARGE_UNIT_TESTS }),
      project("stories", ["stories"], { ...firstTier, ...shared }),
      project("safety", [], { ...firstTier, ...withoutTemporal, include: ["test/safety/*.test.ts"] }),
      project("property", ["property"], { isolate: false }),
      project("sweeps", ["safety/sweeps"], withoutTemporal),
      project("pipeline", ["pipeline", "model"], shared),
      project("integration", ["integration"], { ...shared, exclude: OWN_PROCESS }),
      project("workflows", [], { ...withWorkflows, include: OWN_PROCESS }),
      project("compat", ["compat"], withWorkflows),
      project("vendors", ["vendors"], shared),
      project("faults", ["faults"], { ...faultMatrix, exclude: INTERRUPTIONS }),
      project("interruptions", [], { ...faultMatrix, ...aloneInWholeMatrix, include: INTERRUPTIONS }),
      project("peers", ["peers"], shared),
      project("crash", [], { ...withWorkflows, include: SHORT_CRASH_TESTS }),
      project("crash-campaign", ["crash"], { ...withWorkflows, exclude: SHORT_CRASH_TESTS }),
      project("postgres", [], {
        isolate: false,
        include: [...ON_POSTGRES, ...(process.env["TENURE_POSTGRES_TESTS"] === "all" ? ALL_ON_POSTGRES : [])],
        globalSetup: ["./test/support/postgres/global-setup.ts"],
        setupFiles: ["./test/support/postgres/file-setup.ts"],
      }),
      project("site", ["site"]),
      project("broken", ["broken"]),
    ],
  },
});
