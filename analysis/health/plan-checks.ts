/** Turns requested checks into those of a plan section, with the device's modules and the planned change. */
import { type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import type { CheckSubject, HealthCheck } from "../../plan/documents/health-check.ts";
import { KIND_NOUNS } from "../../plan/text/check-text.ts";
import { peerSubject } from "../../resources/status.ts";
import { checkProblem } from "../../services/documents/checks/check-problem.ts";
import { type CheckSpec, durationSeconds } from "../../services/documents/checks/check-spec.ts";
import { pingProblem } from "../exec/ping.ts";
import { type DeviceModel, devicePath, statusReader, subjectId } from "./device-state.ts";
import { takenDown } from "./taken-down.ts";

/** A check for one device. `resources` has been replaced by a check for each resource. */
export type AssignedCheck = Exclude<CheckSpec, { readonly check: "resources" }> & { readonly service?: string };

export interface PlannedChange extends DeviceModel {
  readonly before: DataTree;
  readonly after: DataTree;
}

/** Read at once, a link or session that the change breaks may still show as up. */
const STAY_UP_DELAY_SECONDS = 10;
const SETTLE_SECONDS = 60;
const HOLD_SECONDS = 10;

/** Without the comparison of state, which is a member of its own. */
export function planChecks(assigned: readonly AssignedCheck[], change: PlannedChange): Result<readonly HealthCheck[]> {
  const checks = assigned
    .filter((spec) => spec.check !== "state")
    .map((spec) =>
      mapOk(
        subjectOf(spec, change),
        (subject): HealthCheck => ({
          ...subject,
          delaySeconds: durationSeconds(spec.delay ?? "") ?? (subject.kind === "stay-up" ? STAY_UP_DELAY_SECONDS : 0),
          settleSeconds: durationSeconds(spec.settle ?? "") ?? SETTLE_SECONDS,
          holdSeconds: durationSeconds(spec.hold ?? "") ?? HOLD_SECONDS,
          ...(spec.service === undefined ? {} : { service: spec.service }),
        }),
      ),
    );
  return mapOk(allOk(checks), (all) => [...new Map(all.map((check) => [JSON.stringify(check), check])).values()]);
}

function subjectOf(
  spec: Exclude<AssignedCheck, { readonly check: "state" }>,
  change: PlannedChange,
): Result<CheckSubject> {
  if (spec.check === "path")
    return mapOk(devicePath(change, spec.path), (path) => ({
      kind: "path",
      path: formatInstancePath(path),
      condition: spec.condition,
    }));
  if (spec.check === "ping") return pingSubject(spec, change);
  const of = spec.check === "interface" || spec.check === "interfaces" ? "Interface" : "BGPPeer";
  const reader = statusReader(change, of);
  if (reader === undefined) return unsupported(`${KIND_NOUNS[of]}s`);
  if (spec.check === "interface" || spec.check === "bgp-peer") {
    const id = spec.check === "interface" ? spec.name : subjectId(peerSubject(spec.address, spec.vrf));
    return ok({ kind: "status", of, id, state: spec.state ?? "up" });
  }
  const stated = (spec.except ?? []).map((each) => (of === "BGPPeer" ? sessionPattern(each) : each));
  const except = [...new Set([...stated, ...takenDown(reader, change)])].sort();
  if (spec.check !== "bgp-prefixes") return ok({ kind: "stay-up", of, except });
  if ((reader.prefixes?.paths(change.schema) ?? []).length === 0) return unsupported("accepted prefixes");
  const { percent, address, vrf } = spec;
  return ok(
    address === undefined
      ? { kind: "prefixes", percent, except }
      : { kind: "prefixes", percent, id: subjectId(peerSubject(address, vrf)), except: [] },
  );
}

function pingSubject(
  spec: Extract<AssignedCheck, { readonly check: "ping" }>,
  { profile }: DeviceModel,
): Result<CheckSubject> {
  const { address, vrf, source } = spec;
  const problem = pingProblem(profile.shell, spec);
  if (problem === undefined) return ok({ kind: "ping", address, ...(vrf && { vrf }), ...(source && { source }) });
  const remedy = "limit the check with `devices` in a check file, or with `when` in a template";
  return failure([{ ...checkProblem("check-unsupported", `cannot ping ${address}: ${problem}`), remedy }]);
}

/** Spells an address as session ids do. The VRF follows ` vrf `, or `@` as in `--check`. */
export function sessionPattern(text: string): string {
  const [, address, vrf] = /^([\da-f.:*]+)(?:(?: vrf |@)(.+))?$/iu.exec(text) ?? [];
  // `* vrf default` must not become `*`, which also matches the sessions of other VRFs.
  if (address === undefined || (address.endsWith("*") && vrf?.toLowerCase() === "default")) return text;
  return subjectId(peerSubject(address, vrf));
}

export function unsupported(subjects: string): Result<never> {
  const message = `cannot check ${subjects}: the device has no supported state model for them`;
  const remedy = "use a path check, or limit the check with `devices` in a check file";
  return failure([{ ...checkProblem("check-unsupported", message), remedy }]);
}
