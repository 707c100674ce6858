/** The tests that may be skipped, and why. Any other skip fails the run. The first entry that matches gives the reason. */
import { existsSync } from "node:fs";
import { hasAmx } from "./support/machine.ts";
import type { ListedSkip } from "./support/listed-skips.ts";

const isUnset = (variable: string): boolean => (process.env[variable] ?? "") === "";

export const SKIPS: readonly ListedSkip[] = [
  {
    kind: "not applicable",
    reason: "the test is for the other FRR release",
    files: ["test/peers/frr-{hidden-state,undo}.test.ts"],
    tests: /^FRR 10 > (?:a max-metric that|an undo goes on after)|^FRR 8\.4 > a member's line that/u,
  },
  {
    kind: "not applicable",
    reason: "the family's modules lack the field or feature",
    files: ["test/{peers,vendors}/*.test.ts", "test/{unit/resources,property/services}/*.test.ts"],
    tests: /^the modules (?:lack|have no) /u,
  },
  {
    kind: "not applicable",
    reason: "the rule holds only for other families",
    files: ["test/{peers,vendors}/resource-families.test.ts", "test/peers/{port-modes,trusted-warnings}.test.ts"],
    tests:
      /can match the protocol bgp|sequence numbers are accepted|only qualifies others|a later change of the mode|a route reflector client/u,
  },
  {
    kind: "not applicable",
    reason: "ncclient changes the edit before it is sent",
    files: ["test/integration/simulator/simulator-ncclient.test.ts"],
    tests: /the client's XML library changes the edit/u,
  },
  {
    kind: "not applicable",
    reason: "the test needs Linux",
    files: ["test/integration/{graph/graph-folders,runtime/free-ports,runtime/full-log}.test.ts"],
    holds: process.platform !== "linux",
  },
  {
    kind: "not available here",
    reason: "only root can act as a second Unix account",
    files: ["test/integration/identity/second-account.test.ts"],
    holds: process.getuid?.() !== 0,
  },
  {
    kind: "long run only",
    reason: "runs with --long",
    files: ["test/peers/frr-{access,maintenance}.test.ts"],
    tests:
      /on a read-only disk|without the login's source|a session in a VRF|the example loses no ping|killed in every step/u,
    holds: isUnset("TENURE_TEST_LONG"),
  },
  {
    kind: "long run only",
    reason: "runs with --long",
    files: ["test/pipeline/{export,restore}.test.ts", "test/integration/pipeline/lost-thread.test.ts"],
    tests: /killed inside any Git write|a blank (?:IOS|EOS) switch|the other work of its thread/u,
    holds: isUnset("TENURE_TEST_LONG"),
  },
  {
    kind: "long run only",
    reason: "runs in npm run test:faults",
    files: ["test/faults/failover/failover-campaign.test.ts"],
    tests: /tenure up stands by/u,
    holds: isUnset("TENURE_FAULTS"),
  },
  {
    kind: "not available here",
    reason: "needs other projects' configurations in TENURE_FILTER_CONFIGS",
    files: ["test/vendors/filters-public.test.ts"],
    holds: isUnset("TENURE_FILTER_CONFIGS"),
  },
  {
    kind: "not available here",
    reason: "needs vendors' modules or recordings in TENURE_VENDOR_DIR or TENURE_DIALOGUE_DIR",
    files: ["test/vendors/*.test.ts"],
    // A folder may have only some vendors' files, but a mistyped path must not pass.
    holds: ["TENURE_VENDOR_DIR", "TENURE_DIALOGUE_DIR"].every(
      (name) => isUnset(name) || existsSync(process.env[name]!),
    ),
  },
  {
    kind: "not available here",
    reason: "needs other projects' FRR configurations in TENURE_FRR_CONFIGS",
    files: ["test/peers/frr-configurations.test.ts"],
    holds: isUnset("TENURE_FRR_CONFIGS"),
  },
  {
    kind: "not available here",
    reason: "needs a running NetBox 4.2 or newer (scripts/start-netbox)",
    files: ["test/integration/sources/netbox-*.test.ts"],
    tests: /^NetBox > |NetBox's reply|^needs NetBox/u,
  },
  {
    kind: "not available here",
    reason: "needs Nix, or the tendcf contract in TENDCF_DIR",
    files: ["test/{site,unit/hosts,property/hosts}/*.test.ts", "test/golden/site.test.ts"],
    tests: /no nix-instantiate|TENDCF_DIR/u,
  },
  {
    kind: "not available here",
    reason: "user-mode-linux does not start on a processor with AMX",
    files: ["test/peers/frr-{access,routed-evpn}.test.ts"],
    tests: /a session in a VRF|hosts in two subnets/u,
    holds: hasAmx,
  },
  {
    kind: "not available here",
    reason: "needs a peer (scripts/install-peers); with CI=true this is a failure",
    files: ["test/{peers,compat,crash,faults/failover,integration}/**/*.test.ts"],
    holds: isUnset("CI"),
  },
];
