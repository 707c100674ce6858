/** Compares what the product planned, did and reports with the reference model. Each function yields the differences. */
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { ServiceView } from "../../contract/api/services/views.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { type DeviceEvidence, violations } from "../faults/invariants.ts";
import { type FilterEffect, filterEffect } from "./access-list.ts";
import type { Network } from "./network.ts";
import { type Plan, type Prediction, isOwnershipOnly } from "./plan.ts";
import { contentFor, pathOf, placesOf, requirementOf } from "./notation.ts";
import { isEntry, isInList, isOrder, orderOn } from "./ordered-list.ts";
import { hasExcuse, obstacleOf, pauseOf, stalenessOf } from "./obstacles.ts";
import { CLI, overrides, owners, touched, ownInstances } from "./reference.ts";
import { lostPrefixes } from "./routes.ts";
import { type Place, type Table, deviceOf, differing, same, taking, unique, without } from "./tables.ts";

export interface PlanDocuments {
  readonly detail: PlanDetail;
  readonly header: PlanHeader;
  readonly sections: readonly PlanSection[];
}

/** Plan laws 1 to 3: the plan writes what was asked, and nothing else. */
function* writeFaults(plan: Plan, { allowed, needed }: Prediction): Iterable<string> {
  const { ask, base, seen, next, writes, result } = plan;
  // Where the device's list has other entries or another order than the desired one, only `enforce` must reach the desired order.
  const hasDrifted = (place: Place): boolean => {
    const order = orderOn(deviceOf(place));
    return isInList(place) && seen[order] !== base.nodes[order];
  };
  const isOpen = (place: Place): boolean => isOrder(place) && hasDrifted(place) && ask.kind !== "enforce";
  const asked = [...touched(base, next), ...allowed].filter(isInList).map(deviceOf);
  for (const place of without(writes, allowed))
    if (!(hasDrifted(place) && asked.includes(deviceOf(place))))
      yield `plan laws 1, 2 and 6: nobody asked to write ${place}`;
  for (const place of without(needed, writes)) if (!isOpen(place)) yield `plan law 3: the plan does not write ${place}`;
  for (const place of writes)
    if (result[place] !== next.nodes[place] && !isOpen(place))
      yield `plan law 3: ${place} gets ${result[place]} instead of ${next.nodes[place]}`;
}

/** Plan law 8. */
function* newerPutFaults(
  { base, writes }: Plan,
  { newer = [], allowed }: Prediction,
  header: PlanHeader,
): Iterable<string> {
  for (const name of newer) {
    for (const place of without(writes, allowed).filter((each) => !isInList(each) && owners(base, each).includes(name)))
      yield `plan law 8: the unchanged file of ${name} undoes a newer put at ${place}`;
    if (!header.notCorrected?.some(({ service, decision }) => service === name && decision !== undefined))
      yield `plan law 8: the plan does not list the newer put of ${name}`;
  }
}

const FILTER_EFFECTS: Readonly<Record<FilterEffect, object>> = {
  opens: { verdict: "changed", mayOpen: true },
  "only closes": { verdict: "changed" },
  "has no effect": { verdict: "same" },
};

/** The plan compares the access list that the device has with the one that its operations leave. */
function* filterFaults({ seen, result }: Plan, sections: readonly PlanSection[]): Iterable<string> {
  const filters = sections.flatMap(({ effects = [] }) => effects.flatMap(({ filter }) => filter ?? []));
  const found = filters.map(({ verdict, mayOpen }) => ({ verdict, mayOpen }));
  const effect = filterEffect(seen, result);
  if (!same(found, effect === undefined ? [] : [FILTER_EFFECTS[effect]]))
    yield `access list: the plan says ${JSON.stringify(found)}, but it ${effect ?? "changes no entry"}`;
}

export function* planFaults(
  network: Network,
  plan: Plan,
  predicted: Prediction,
  documents: PlanDocuments,
): Iterable<string> {
  const { base, next, writes } = plan;
  const instances = plan.ask.kind === "put" ? ownInstances(plan.ask) : [];
  const withNewName = (old: string): string[] => [
    old,
    ...instances.flatMap(({ name, renamedFrom }) => (renamedFrom === old ? name : [])),
  ];
  yield* newerPutFaults(plan, predicted, documents.header);
  yield* writeFaults(plan, predicted);
  yield* filterFaults(plan, documents.sections);
  for (const { name, operations } of documents.sections)
    for (const operation of operations) {
      const { causes } = operation;
      const places = placesOf(name, operation);
      const [place] = places;
      const served = places.flatMap((each) => [...owners(base, each).flatMap(withNewName), ...owners(next, each)]);
      if (causes.length === 0) yield `plan law 1: the operation on ${place} has no cause`;
      const named = causes.flatMap((cause) =>
        "service" in cause ? [cause.service] : "services" in cause ? (cause.services ?? []) : [],
      );
      for (const service of without(named, served))
        yield `plan law 1: ${service} is named as the cause for ${place}, which is not its node`;
    }
  const listed = (list: PlanHeader["undone"] = []): string[] => list.map(({ service }) => service);
  for (const { name } of plan.ask.kind === "put"
    ? ownInstances(plan.ask).filter((each) => each.name in next.services)
    : []) {
    const before = name in base.services ? overrides(base, name) : [];
    const after = overrides(next, name);
    if (after.length > 0 && !listed(documents.header.notCorrected).includes(name))
      yield `plan law 3: the plan does not list the override of ${name}`;
    const isUndone = before.some((place) => predicted.repairs?.includes(place) === true && !after.includes(place));
    if (isUndone && listed(documents.header.undone).length === 0)
      yield `plan law 2: the plan does not say that it undoes an override of ${name}`;
  }
  for (const device of without(predicted.scope, plan.devices)) yield `plan law 4: the plan lacks ${device}`;
  for (const device of without(plan.devices, predicted.reach))
    yield `plan law 4: the plan has ${device} without a reason`;
  for (const group of without(network.approversOf(plan.ask, predicted, writes), plan.approvers))
    yield `plan law 4: ${group} is not asked`;
  if (plan.approvers.includes("core") && !predicted.reach.includes("core"))
    yield "plan law 4: core is asked without a reason";
  const isWarned = (documents.detail.cautions ?? []).some((text) => text.includes("paused"));
  for (const device of plan.devices) {
    const pause = pauseOf(network, plan, device);
    if (pause !== undefined && !isWarned) yield `plan law 5: the plan does not say that ${pause}`;
  }
}

/** Each typed line that matches no line gets a warning, and no other does. */
export function* warningFaults(notices: readonly string[], { missed = [] }: Prediction): Iterable<string> {
  const warned = unique(notices.flatMap((text) => /"([^"]+)": it matches no line/u.exec(text)?.[1] ?? []));
  if (!same(warned, unique(missed))) yield `warnings for [${warned.join()}], expected [${missed.join()}]`;
}

export interface Attempt {
  readonly plan: Plan;
  readonly detail: PlanDetail;
  /** The revision that this attempt made. */
  readonly revision: number | undefined;
  /** The devices that it was to write, and those that it applied. */
  readonly tried: readonly string[];
  readonly applied: readonly string[];
  readonly outcomes: PlanDetail["outcomes"];
  /** As in the evidence of the invariants. */
  readonly healthy: readonly string[];
  readonly decided: boolean;
}

/** The attempt that accounts for a device's log. Of two overlapping plans, only one can apply a device. */
export function attemptOn(device: string, attempts: readonly Attempt[]): Attempt | undefined {
  return (
    attempts.find(({ applied }) => applied.includes(device)) ?? attempts.find(({ tried }) => tried.includes(device))
  );
}

/** Before the model takes over the attempt. */
export function* attemptFaults(
  network: Network,
  { plan, detail, revision, tried, applied }: Attempt,
): Iterable<string> {
  const staleness = stalenessOf(network, plan);
  const hasEffect = revision !== undefined || applied.length > 0;
  if (staleness !== undefined && hasEffect) yield `plan law 5: applied although ${staleness}`;
  for (const change of network.holds.forbiddenTo(plan, applied))
    yield `plan law 7: sent ${change}, which another plan holds`;
  const isWhole = plan.policy === "all-or-nothing";
  for (const device of tried) {
    const obstacle = obstacleOf(network, plan, device);
    if (obstacle !== undefined && (isWhole ? hasEffect : applied.includes(device)))
      yield `plan law 5: applied although ${obstacle}`;
  }
  const lacking = without(tried, applied);
  if (lacking.length > 0 && (detail.state === "applied" || (isWhole && hasEffect)))
    yield `${detail.state} without ${lacking.join()}`;
  const isUncommitted = !same(plan.base, plan.next) && plan.committed === undefined && revision === undefined;
  if (isUncommitted && (hasEffect || detail.state === "applied"))
    yield "plan law 9: the change was applied, but has no revision";
  const offersRefresh = detail.next?.some(({ command }) => command.includes("plan refresh")) === true;
  if (detail.state === "partial" && detail.change?.status !== "pending" && offersRefresh === isOwnershipOnly(plan))
    yield offersRefresh ? "it suggests a refresh, which is refused" : "it does not suggest a refresh";
  const isExcused =
    staleness !== undefined || [undefined, ...plan.devices].some((device) => hasExcuse(network, plan, device));
  if (!isExcused && detail.state !== "applied") yield `${detail.state} without a reason: ${detail.reason}`;
}

/** The edits that write a node or undo that, as patterns for invariant 3. */
function allowedEdits(place: Place, values: readonly (string | undefined)[]): string[] {
  const entry = String.raw`filter/rule\[name='\w'\]`;
  if (isOrder(place)) return ["set filter", `(set|delete) ${entry}`, `set ${entry}/name \\w`];
  const node = pathOf(place)
    .replace("/lab:link/", "")
    .replaceAll(/[[\].]/gu, "\\$&");
  const own = values.map((value) => (value === undefined ? `delete ${node}` : `set ${node} ${value}`));
  return isEntry(place) ? [...own, "set filter", `set ${node.replace("/action", "")}(/name \\w)?`] : own;
}

/** The ten invariants of an apply. `before` is the running configuration; a step without an attempt may write nothing. */
export function* invariantFaults(
  devices: readonly DeviceEvidence[],
  before: Table<string>,
  attempts: readonly Attempt[],
): Iterable<string> {
  for (const device of devices) {
    const { plan, tried = [], decided = false } = attemptOn(device.name, attempts) ?? {};
    const writes = plan?.writes.filter((place) => deviceOf(place) === device.name) ?? [];
    const after = taking(before, plan?.result ?? {}, writes);
    const edits = writes.flatMap((place) => allowedEdits(place, [before[place], after[place]]));
    const allowed = new RegExp(`^(${edits.join("|")})$`, "u");
    const change = { before: contentFor(device.name, before), after: contentFor(device.name, after), allowed };
    const oneTransaction = plan?.policy === "all-or-nothing";
    const involved = oneTransaction ? devices.filter(({ name }) => tried.includes(name)) : [device];
    const found = violations({ change, oneTransaction, decided, devices: involved });
    yield* found.filter((text) => text.includes(`, ${device.name}: `));
  }
}

/** An applied CLI device received exactly the listed commands. Any other received none, or some of them and the undo that its outcome lists. */
export function* commandFaults(received: readonly string[][], attempt: Attempt | undefined): Iterable<string> {
  const isApplied = attempt?.applied.includes(CLI) === true;
  const outcome = attempt?.outcomes.find(({ name }) => name === CLI);
  const undo = outcome?.undo?.map((command) => command.trim()) ?? [];
  const wasRefused = outcome?.message?.includes("The table is full") === true;
  const hasFailedCheck = outcome?.message?.includes("health check failed") === true;
  const sent = hasFailedCheck ? Infinity : wasRefused ? received[0]?.length : 0;
  const begun = attempt?.plan.commands.slice(0, sent) ?? [];
  const listed = isApplied ? attempt.plan.commands : [...begun, ...undo];
  if (wasRefused && outcome.kind !== (undo.length > 0 ? "compensated" : "not-applied"))
    yield `writing law 6, ${CLI}: ${outcome.kind} after an undo of ${undo.length} commands`;
  if (wasRefused && outcome.differences.length !== 1) yield `writing law 6, ${CLI}: the colleague's line is not named`;
  if (hasFailedCheck) yield* lossFaults(attempt!.plan, outcome);
  if (!same(received.flat(), listed))
    yield `invariant 3, ${CLI}: received ${JSON.stringify(received.flat())}, but the approved commands are ${JSON.stringify(listed)}`;
  if (attempt?.decided && attempt.healthy.includes(CLI) && !isApplied)
    yield `invariant 7, ${CLI}: not applied without a fault of its own`;
}

/** A failed state check names the lost prefixes and no others, and its change is undone. */
function* lossFaults(plan: Plan, { kind, message = "" }: Attempt["outcomes"][number]): Iterable<string> {
  const named = unique(message.match(/[\d.]+\/24/gu) ?? []);
  const lost = lostPrefixes(plan);
  if (lost.length === 0 || !same(named, lost)) yield `state check, ${CLI}: lost [${lost.join()}], but: ${message}`;
  if (kind !== "compensated") yield `state check, ${CLI}: ${kind} after a failed check`;
}

export function* tableFaults(what: string, found: Table<unknown>, expected: Table<unknown>): Iterable<string> {
  for (const key of differing(found, expected))
    yield `${what}: ${key} is ${JSON.stringify(found[key])}, expected ${JSON.stringify(expected[key])}`;
}

/** A missing entry overrides the order, and need not be named again for its action. */
function outermost(places: readonly Place[]): Place[] {
  return unique(places.filter((place) => !isEntry(place) || !places.includes(orderOn(deviceOf(place)))));
}

/** Plan law 2: a service is inconsistent exactly where a later decision stands. */
export function* serviceFaults(
  { desired, paused, revisions }: Network,
  services: readonly ServiceView[],
): Iterable<string> {
  for (const { name, status } of services)
    for (const { device, path, revision } of status.kind === "consistent" ? [] : status.because) {
      const before = revisions.get(revision - 1);
      const after = revisions.get(revision);
      if (!before || !after || !touched(before, after).includes(requirementOf(device, path)))
        yield `plan law 2: ${name} blames revision ${revision}, which did not change ${requirementOf(device, path)}`;
    }
  const found = services.map(({ name, targets, team, status, paused: state }) => {
    const because =
      status.kind === "consistent" ? [] : status.because.map(({ device, path }) => requirementOf(device, path));
    return [name, { targets: targets.toSorted(), team, isPaused: state === "paused", overrides: outermost(because) }];
  });
  const expected = Object.entries(desired.services).map(
    ([
      name,
      {
        instance: { targets, team },
      },
    ]) => [name, { targets, team, isPaused: paused.has(name), overrides: outermost(overrides(desired, name)) }],
  );
  yield* tableFaults("service", Object.fromEntries(found), Object.fromEntries(expected));
}
