/** The long runs. One is due when the code that it judges has changed since its commit in green-runs.json. */
import type { Campaign } from "./support/selection/due.ts";

const JOURNAL = ["graph/{journal,disk,documents,history,start}/**", "graph/{store,writes}.ts"];
const TRANSACTION = [
  "{server/delivery,graph}/transactions/**",
  "{workflows/transaction,activities/device/write,graph/locks,plan/apply}/**",
  "contract/transaction-record.ts",
];
const WRITERS = ["providers/*/write/**", "providers/*/*-writer.ts", "providers/write.ts"];
const ALL_CODE = ["**", "!**/*.md", "!test/green-runs.json"];

export const CAMPAIGNS: readonly Campaign[] = [
  {
    name: "faults",
    command: "npm run test:faults",
    judges: [...TRANSACTION, ...WRITERS, "workflows/{rollout,fleet}/**", "worker/standby/**", "test/faults/**"],
    packages: ["@temporalio/worker"],
  },
  {
    name: "crash",
    command: "npm run test:crash",
    judges: [
      ...JOURNAL,
      ...TRANSACTION,
      ...WRITERS,
      "graph/{database,apply}/**",
      "test/crash/**",
      "test/support/{pipeline-crash*,graph-*}.ts",
    ],
    packages: ["lbug"],
  },
  {
    name: "frr",
    command: "npm run test:frr",
    judges: [
      "{profiles,resources/families}/frr/**",
      "{codec,plan,providers}/cli/**",
      "plan/{filters,state}/**",
      "test/peers/frr-*",
    ],
  },
  {
    name: "postgres",
    command: "npm run test:postgres",
    judges: [...JOURNAL, "graph/{backend,follow,losses}/**", "test/support/postgres/**"],
    packages: ["pg"],
  },
  {
    name: "formats",
    command: "npm test -- test/compat --long",
    judges: ["graph/{journal,schema,backup,start}/**", "test/compat/**"],
    packages: ["lbug"],
  },
  { name: "yang", command: "npm run test:yang", judges: ["model/yang/**", "test/yang/**"] },
  {
    name: "fuzz",
    command: "npm run fuzz",
    judges: ["{codec/json,codec/xml,model/yang,model/patterns,services/cost}/**", "test/fuzz/**"],
    packages: ["saxes", "@marcbachmann/cel-js", "ajv"],
  },
  { name: "ci", command: ".ci/run", judges: ALL_CODE, mustBeNamed: true },
  { name: "all", command: ".ci/run --all", judges: ALL_CODE, mustBeNamed: true },
];
