/**
 * What a user does before and after an upgrade. A step is a command, run with `--json` in the fixture's directory, or
 * a GET request, or `EDIT DEVICE FILE` for an out-of-band change. `$PLAN` and `$DIGEST` are those of the plan that was last printed.
 */
import { readFileSync } from "node:fs";
import type { Simulator } from "../../simulator/simulator.ts";
import { PORTS } from "./fixture.ts";
import type { Installation, Output } from "./installation.ts";
import { eventually } from "../support/eventually.ts";
import { CREDENTIALS } from "../support/pipeline-world.ts";

const APPROVE = "plan approve $PLAN --digest $DIGEST";
const MTU = "/tenure-demo-interfaces:interfaces/interface[name='eth0']/mtu";
const SITE = [
  "--services site/services.yaml --roles site/roles.yaml --writers site/launchd-writers.yaml",
  `--device-trust site/device-trust.yaml --host studio --platform macos --host-key ed25519:${"0".repeat(64)}`,
].join(" ");

function add(name: keyof typeof PORTS): string {
  return `device add ${name} --address 127.0.0.1:${PORTS[name]} --credentials ${CREDENTIALS} --accept-new-host-key`;
}

/** Run by the release. Leaves a waiting plan for r1 and an approved, held plan for r2. */
export const BEFORE_UPGRADE = [
  add("r1"),
  `${add("r2")} --profile demo-switch`,
  "import --all",
  // The watch ends up without a device, so that its later rounds do not change the stored data.
  "device set r2 --label role=spine",
  "watch start role=spine --name spines --every 12h --jitter 0 --no-notifications",
  "device set r2 --label role=spare",
  "service put uplink.yaml",
  APPROVE,
  `site compile ${SITE} --out studio.json`,
  "site put studio studio.json",
  APPROVE,
  "device set r1 --label role=leaf --var asn=65001",
  "set role=leaf /interfaces/interface[name=eth0]/description uplink",
  APPROVE,
  "plan create --procedure procedure.yaml",
  "plan show $PLAN --out procedure.plan",
  APPROVE,
  "service put resolver.yaml",
  APPROVE,
  "service put other-resolver.yaml",
  "plan show $PLAN --out effects.plan",
  APPROVE,
  "service put adopted.yaml released.yaml --adopt",
  APPROVE,
  "service remove released --keep",
  "plan show $PLAN --out keep.plan",
  APPROVE,
  "service put pooled.yaml",
  "plan show $PLAN --out pooled.plan",
  APPROVE,
  "service put native.yaml",
  APPROVE,
  "source sync",
  "service put network --origin network --prune --commit HEAD",
  APPROVE,
  "EDIT r1 emergency.xml",
  "plan create --device r1 --direction accept --comment recabled",
  APPROVE,
  "service put held.yaml",
  `${APPROVE} --hold`,
  "plan show $PLAN --out held.plan",
  "service put waiting.yaml --canary r1 --batch-size 1 --checks checks.yaml --title jumbo",
  "plan show $PLAN --out waiting.plan",
  "user add reviewer --role approver",
  "token create --user reviewer",
  "backup backup",
];

/** Reads of stored data. Every value must stay the same. */
export const STORED = [
  "show r1",
  "show r2 --revision 2",
  "history",
  `history r1 ${MTU}`,
  "history r1 --to 2",
  "show r1 --version 1 --as xml",
  "blame r1",
  "diff 2 3",
  "service list",
  "service show uplink",
  "service show resolver",
  "service show adopted",
  "service show pooled",
  "service show storage",
  "service show native",
  "definition show compliance.own-mtu",
  "definition show compliance.min-mtu",
  "definition show calendar.always",
  "source show netbox",
  "source show netbox --snapshot",
  "pool show vlans",
  "coverage",
  "user list",
  "watch status",
  "definition list",
  "definition show uplink",
  "device list",
  "device list role=leaf",
  "site list",
  "site export studio",
  "check",
];

/** Commands with a running server. Each must still work on the stored data. */
export const ONLINE = [
  // The later steps approve without a personal token.
  "user remove reviewer",
  "status",
  "device show r2",
  "plan list",
  "whoami",
  "user list",
  "audit",
  "watch status",
  "plan show effects.plan",
  "plan show keep.plan",
  "plan show pooled.plan",
  "plan show waiting.plan",
  "plan show $PLAN",
  "plan show $PLAN --as netconf",
  "GET /v1/health",
  "GET /v1/status",
  "GET /v1/devices/r1",
  "GET /v1/plans/$PLAN",
  "GET /v1/plans/$PLAN/progress",
  `plan approve $PLAN --digest ${"0".repeat(64)}`,
  APPROVE,
  "plan watch $PLAN",
  "plan show held.plan",
  "plan apply $PLAN",
  "drift --all",
  "compliance",
  "set r1 /interfaces/interface[name=eth0]/mtu 1400 --preview",
  "source sync",
  "service put network --origin network --prune --commit HEAD~1",
  "service put network/storage.yaml --commit HEAD --repair",
  "plan cancel $PLAN --comment keep",
  "delete r1 /interfaces/interface[name=eth0]/description --preview",
  "service pause uplink",
  "service resume uplink",
  "service remove uplink --preview",
  "service remove uplink",
  "plan reject $PLAN --comment no",
  "rollback --to 3 --preview",
  "rollback --to 3",
  "plan cancel $PLAN --comment later",
  "service put recorded.yaml --record",
  "drift r1",
  "plan create --device r1",
  "plan cancel $PLAN --comment later",
  "history prune --before 2000-01-01T00:00:00Z --preview",
  "backup second-backup",
  "check",
  "plan show procedure.plan",
  "plan show $PLAN --full",
];

/** Commands without a server. */
export const OFFLINE = ["journal verify", "graph rebuild", "status"];

/**
 * These read stored data that other steps also read: the previews, `drift --all`, the put of `storage.yaml`, and `restore`,
 * which builds the graph from the journal.
 */
export const REPEATED_READS: ReadonlySet<string> = new Set([
  "service remove uplink",
  "plan reject $PLAN --comment no",
  "rollback --to 3",
  "plan cancel $PLAN --comment later",
  "service put recorded.yaml --record",
  "drift r1",
  "plan create --device r1",
  "plan cancel $PLAN --comment later",
  "journal verify",
  "graph rebuild",
]);

export interface StepResult {
  readonly step: string;
  readonly code: number;
  readonly value: unknown;
}

export async function runSteps(
  tenure: Installation,
  steps: readonly string[],
  devices: readonly Simulator[] = [],
): Promise<StepResult[]> {
  const results: StepResult[] = [];
  let [plan, digest] = ["", ""];
  for (const step of steps) {
    const args = step.replace("$PLAN", plan).replace("$DIGEST", digest).split(" ");
    if (args[0] === "EDIT") {
      devices.find(({ name }) => name === args[1])!.edit(readFileSync(args[2]!, "utf8"));
      continue;
    }
    const run = (): Promise<Output> => (args[0] === "GET" ? tenure.get(args[1]!) : tenure.cli([...args, "--json"]));
    const { code, text } = await (step === "watch status" ? withIdleWatches(run) : run());
    if (code === 0) {
      plan = /"plan": ?"(p-\w+)"/u.exec(text)?.[1] ?? plan;
      digest = /"digest": ?"(\w{64})"/u.exec(text)?.[1] ?? digest;
    }
    results.push({ step, code, value: jsonOrText(text) });
  }
  return results;
}

/** After it starts, the server creates missing schedules, and Temporal runs the rounds that are overdue. */
function withIdleWatches(status: () => Promise<Output>): Promise<Output> {
  return eventually("idle watches", async () => {
    const output = await status();
    return /"state": ?"(missing|checking)"/u.test(output.text) ? undefined : output;
  });
}

function jsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
