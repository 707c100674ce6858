/** Compares what the product planned, did and reports with the reference model. Each function yields the differences. */
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { ServiceView } from "../../contract/api/services/views.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { type DeviceEvidence, violations } from "../faults/invariants.ts";
import { contentFor, pathOf, placeOf } from "./documents.ts";
import { type Network, type Plan, type Prediction, isOwnershipOnly } from "./network.ts";
import { type Table, deviceOf, differing, overrides, owners, same, taking, touched } from "./reference.ts";

export interface PlanDocuments {
  readonly detail: PlanDetail;
  readonly header: PlanHeader;
  readonly sections: readonly PlanSection[];
}

const without = (list: readonly string[], others: readonly string[]): string[] =>
  list.filter((each) => !others.includes(each));

export function* planFaults(
  network: Network,
  plan: Plan,
  predicted: Prediction,
  documents: PlanDocuments,
): Iterable<string> {
  const { base, next, writes } = plan;
  const instances = plan.ask.kind === "put" ? plan.ask.instances : [];
  const withNewName = (old: string): string[] => [
    old,
    ...instances.flatMap(({ name, renamedFrom }) => (renamedFrom === old ? name : [])),
  ];
  for (const place of without(writes, predicted.allowed)) yield `laws 1, 2 and 6: nobody asked to write ${place}`;
  for (const place of without(predicted.needed, writes)) yield `law 3: the plan does not write ${place}`;
  for (const { name, operations } of documents.sections)
    for (const { path, op, after, causes } of operations) {
      const place = placeOf(name, path);
      const value = op === "delete" ? undefined : JSON.stringify(after);
      if (value !== next.nodes[place]) yield `law 3: ${place} gets ${value} instead of ${next.nodes[place]}`;
      if (causes.length === 0) yield `law 1: the operation on ${place} has no cause`;
      const named = causes.flatMap((cause) =>
        "service" in cause ? [cause.service] : "services" in cause ? (cause.services ?? []) : [],
      );
      for (const service of without(named, [...owners(base, place).flatMap(withNewName), ...owners(next, place)]))
        yield `law 1: ${service} is named as the cause for ${place}, which is not its node`;
    }
  const listed = (list: PlanHeader["undone"] = []): string[] => list.map(({ service }) => service);
  for (const { name } of plan.ask.kind === "put"
    ? plan.ask.instances.filter((each) => each.name in next.services)
    : []) {
    const [before, after] = [name in base.services ? overrides(base, name) : [], overrides(next, name)];
    if (after.length > 0 && !listed(documents.header.notCorrected).includes(name))
      yield `law 3: the plan does not list the override of ${name}`;
    const isUndone = before.some((place) => predicted.repairs?.includes(place) === true && !after.includes(place));
    if (isUndone && listed(documents.header.undone).length === 0)
      yield `law 2: the plan does not say that it undoes an override of ${name}`;
  }
  for (const device of without(predicted.scope, plan.devices)) yield `law 4: the plan lacks ${device}`;
  for (const device of without(plan.devices, predicted.reach)) yield `law 4: the plan has ${device} without a reason`;
  for (const group of without(network.approversOf(plan.ask, predicted, writes), plan.approvers))
    yield `law 4: ${group} is not asked`;
  if (plan.approvers.includes("core") && !predicted.reach.includes("core"))
    yield "law 4: core is asked without a reason";
  const isWarned = (documents.detail.cautions ?? []).some((text) => text.includes("paused"));
  for (const device of plan.devices) {
    const pause = network.pauseOf(plan, device);
    if (pause !== undefined && !isWarned) yield `law 5: the plan does not say that ${pause}`;
  }
}

export interface Attempt {
  readonly detail: PlanDetail;
  /** The revision that this attempt made. */
  readonly revision: number | undefined;
  /** The devices that it was to write, and those that it applied. */
  readonly tried: readonly string[];
  readonly applied: readonly string[];
}

/** Before the model takes over the attempt. */
export function* attemptFaults(
  network: Network,
  plan: Plan,
  { detail, revision, tried, applied }: Attempt,
): Iterable<string> {
  const staleness = network.staleness(plan);
  const hasEffect = revision !== undefined || applied.length > 0;
  if (staleness !== undefined && hasEffect) yield `law 5: applied although ${staleness}`;
  const isWhole = plan.policy === "all-or-nothing";
  for (const device of tried) {
    const obstacle = network.obstacle(plan, device);
    if (obstacle !== undefined && (isWhole ? hasEffect : applied.includes(device)))
      yield `law 5: applied although ${obstacle}`;
  }
  const lacking = without(tried, applied);
  if (lacking.length > 0 && (detail.state === "applied" || (isWhole && hasEffect)))
    yield `${detail.state} without ${lacking.join()}`;
  const isUncommitted = !same(plan.base, plan.next) && plan.committed === undefined && revision === undefined;
  if (isUncommitted && (hasEffect || detail.state === "applied")) yield "applied without a revision";
  const offersRefresh = detail.next?.some(({ command }) => command.includes("plan refresh")) === true;
  if (detail.state === "partial" && offersRefresh === isOwnershipOnly(plan))
    yield offersRefresh ? "it suggests a refresh, which is refused" : "it does not suggest a refresh";
  const isExcused =
    staleness !== undefined || [undefined, ...plan.devices].some((device) => network.hasExcuse(plan, device));
  if (!isExcused && detail.state !== "applied") yield `${detail.state} without a reason: ${detail.reason}`;
}

/** The ten invariants of an apply. `before` is the running configuration; a step without a plan may write nothing. */
export function* invariantFaults(
  devices: readonly DeviceEvidence[],
  before: Table<string>,
  plan: Plan | undefined,
  decided: boolean,
): Iterable<string> {
  const involved = devices.filter(({ name }) => plan?.writes.some((place) => deviceOf(place) === name));
  for (const device of devices) {
    const writes = plan?.writes.filter((place) => deviceOf(place) === device.name) ?? [];
    const after = taking(before, plan?.next.nodes ?? {}, writes);
    const lines = writes.flatMap((place) => {
      const node = pathOf(place).replace("/lab:link/", "");
      return [before[place], after[place]].map((value) =>
        value === undefined ? `delete ${node}` : `set ${node} ${value}`,
      );
    });
    const allowed = new RegExp(`^(${lines.join("|").replaceAll(/[[\].]/gu, "\\$&")})$`, "u");
    const change = { before: contentFor(device.name, before), after: contentFor(device.name, after), allowed };
    const isTogether = plan?.policy === "all-or-nothing" && involved.includes(device);
    const found = violations({
      change,
      oneTransaction: isTogether,
      decided,
      devices: isTogether ? involved : [device],
    });
    yield* found.filter((text) => text.includes(`, ${device.name}: `));
  }
}

export function* tableFaults(what: string, found: Table<unknown>, expected: Table<unknown>): Iterable<string> {
  for (const key of differing(found, expected))
    yield `${what}: ${key} is ${JSON.stringify(found[key])}, expected ${JSON.stringify(expected[key])}`;
}

/** Law 2: a service is inconsistent exactly where a later decision stands. */
export function* serviceFaults(
  { desired, paused, revisions }: Network,
  services: readonly ServiceView[],
): Iterable<string> {
  for (const { name, status } of services)
    for (const { device, path, revision } of status.kind === "consistent" ? [] : status.because) {
      const [before, after] = [revisions.get(revision - 1), revisions.get(revision)];
      if (!before || !after || !touched(before, after).includes(placeOf(device, path)))
        yield `law 2: ${name} blames revision ${revision}, which did not change ${placeOf(device, path)}`;
    }
  const found = services.map(({ name, targets, team, status, paused: state }) => {
    const because = status.kind === "consistent" ? [] : status.because.map(({ device, path }) => placeOf(device, path));
    return [name, { targets: targets.toSorted(), team, isPaused: state === "paused", overrides: because.sort() }];
  });
  const expected = Object.entries(desired.services).map(
    ([
      name,
      {
        instance: { targets, team },
      },
    ]) => [name, { targets, team, isPaused: paused.has(name), overrides: overrides(desired, name) }],
  );
  yield* tableFaults("service", Object.fromEntries(found), Object.fromEntries(expected));
}
