/** The status of interfaces and BGP sessions, from the show commands of the profile. */
import { idOf } from "../../codec/cli/pattern.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { ProviderError } from "../error.ts";
import { stateFromJson } from "../read-state.ts";
import { deviceText } from "../transport/device-text.ts";
import { readRunning } from "./read-running.ts";
import type { Shell } from "./shell.ts";
import type { Schema } from "../../model/schema.ts";
import type { PathPattern } from "../../model/paths/path-pattern.ts";
import type { ReadTree } from "../../codec/data-scope.ts";

const LISTS = [
  ["interface", "interfaces"],
  ["bgp-neighbor", "bgp"],
] as const;
const REFUSAL =
  /^(?:% ?(?:Invalid|Unknown|Incomplete|Ambiguous|Permission)|.{0,20}uthorization (?:failed|denied)|\w+ is not running).*/mu;

export async function readStatus(
  shell: Shell,
  profile: DeviceProfile,
  schema: Schema,
  [top, list]: PathPattern,
): Promise<ReadTree> {
  const { shell: rules = {} } = profile;
  if (top?.name !== "status") return (await readRunning(shell, rules, schema)).parse().tree;
  const status: Record<string, unknown> = {};
  for (const [name, field] of LISTS.filter(([each]) => each === (list?.name ?? each))) {
    const rule = rules[field];
    if (rule === undefined) continue;
    const output = await shell.run(rule.command, { timeout: "read" });
    const [refusal] = REFUSAL.exec(output) ?? [];
    if (refusal !== undefined)
      throw new ProviderError({
        code: "DeviceRejected",
        message: `${shell.target} refused "${rule.command}": ${deviceText(refusal)}`,
      });
    status[name] = statusRows(output, rule.patterns).map((row) => (field === "bgp" ? row : { ...row, vrf: undefined }));
  }
  return stateFromJson(schema, JSON.stringify({ [idOf("status")]: status }), { target: shell.target, profile });
}

type Row = Record<"name" | "vrf" | "state", string>;

/** The group `name` starts a row, and `state` ends it. `vrf` is that row's VRF, and `instance` that of all later rows. */
export function statusRows(output: string, patterns: readonly string[]): readonly Row[] {
  const tests = patterns.map((each) => new RegExp(each, "u"));
  const rows = new Map<string, Row>();
  let instance = "default";
  let open: Omit<Row, "state"> | undefined;
  for (const groups of output.split("\n").flatMap((line) => tests.map((test) => test.exec(line)?.groups ?? {}))) {
    const { name, vrf, state } = groups;
    instance = groups["instance"] ?? instance;
    if (name !== undefined) open = { name, vrf: instance };
    if (open === undefined) continue;
    open.vrf = vrf ?? open.vrf;
    if (state === undefined) continue;
    rows.set(`${open.name} ${open.vrf}`, { ...open, state: state.toLowerCase() });
    open = undefined;
  }
  return [...rows.values()];
}
