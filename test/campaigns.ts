/** The long runs. One is due when a file of its areas has changed since its commit in green-runs.json. */
import type { Campaign } from "./support/selection/due.ts";

export const CAMPAIGNS: readonly Campaign[] = [
  { name: "faults", command: "npm run test:faults", areas: ["transactions", "standby"], paths: ["test/faults/**"] },
  {
    name: "crash",
    command: "npm run test:crash",
    areas: ["transactions", "store"],
    paths: ["test/crash/**", "test/support/{pipeline-crash*,graph-*}.ts"],
  },
  {
    name: "frr",
    command: "npm run test:frr",
    areas: ["frr", "procedures", "state checks"],
    paths: ["test/peers/frr-*", "test/support/cli/{proof/**,frr-*,lab.ts,vtysh-*,uml-*}"],
  },
  { name: "postgres", command: "npm run test:postgres", areas: ["store"], paths: ["test/support/postgres/**"] },
  { name: "formats", command: "npm test -- test/compat --long", areas: ["stored formats"], paths: ["test/compat/**"] },
  { name: "yang", command: "npm run test:yang", areas: ["yang"], paths: [] },
  { name: "fuzz", command: "npm run fuzz", areas: ["yang", "planner"], paths: ["test/fuzz/**", "services/cost/**"] },
  { name: "all", command: ".ci/run --all", areas: [], paths: ["**", "!**/*.md", "!test/green-runs.json"] },
];
