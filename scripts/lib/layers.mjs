// The import table of the architecture as data, so that dependency-cruiser and scripts read one list.

/** Folders whose code depends on its arguments alone: no files, network, clocks or randomness. */
export const pureFolders = [
  "model",
  "codec",
  "plan",
  "hosts",
  "resources",
  "services",
  "analysis",
  "contract",
  "workflows",
];

/** Every source folder at the top of the tree. */
export const sourceFolders = [
  ...pureFolders,
  "proto",
  "runtime",
  "graph",
  "server",
  "providers",
  "activities",
  "api",
  "simulator",
  "worker",
  "client",
  "console",
  "scripts",
  "bench",
  "test",
];

/** The top-level folders of server/, from the lowest. Each may import only those before it. */
export const serverLayers = ["base", "inventory", "intent", "delivery", "operations", "integrations"];

/** npm packages that pure folders may use: each is pure itself. Adding one is a decision worth a review. */
export const pureNpmPackages = [
  "saxes",
  "yaml",
  "canonicalize",
  "zod",
  "@marcbachmann/cel-js",
  "ajv",
  "diff",
  "ipaddr.js",
  "luxon",
];

/** npm packages that only workflow code may use in addition. */
export const workflowNpmPackages = ["@temporalio/workflow", "@temporalio/common"];
