/** Maps all resources of a submission on one device, so that each can refer to those of other instances. */
import { compareText } from "../../model/compare-text.ts";
import { type Diagnostic, type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { isWithin } from "../../model/path.ts";
import { KINDS } from "../../resources/families.ts";
import { type ResourceReader, cachedReader } from "../../resources/read-resources.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import type { PreviousResource } from "../instance-details.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { withDeletedItems, withoutSuperseded } from "./deleted-items.ts";
import { SubmissionView } from "./desired-view.ts";
import type { ExpandedResource } from "./resource-edit.ts";
import { initialNodes } from "./initial-nodes.ts";
import { createdNodes, isCreation, leavingNodes } from "./leaving-nodes.ts";
import { type StartSources, Starts } from "./edit-starts.ts";
import { type MappedResource, type MappingContext, resourceYields } from "./resource-yields.ts";
import { inChain } from "../nested/chain.ts";
import { ruleAdditions, withoutAdditions } from "./rule-additions.ts";
import { foreignEntryTest } from "./listed-order.ts";
import { missingHolders, withNativeSettings } from "./native/native-yields.ts";
import { inNotation } from "./notation/in-notation.ts";
import { objectKey } from "./predecessors.ts";
import { withSharedMinimums } from "./shared-minimums.ts";
import { type ServiceBridge, idsDuringPut } from "./stated-bridges.ts";

export interface DeviceSubmission {
  readonly resources: readonly ExpandedResource[];
  /** Every instance that the submission replaces or removes here, with the yields that it has so far. */
  readonly replaced: ReadonlyMap<string, readonly Yield[]>;
  /** By instance. */
  readonly previous: ReadonlyMap<string, readonly PreviousResource[]>;
  readonly isRepaired: (service: string) => boolean;
  readonly desired: Pick<DesiredDevice, "items" | "links">;
  /** Those that the stored services name. */
  readonly bridges: readonly ServiceBridge[];
}

const KIND_ORDER = [...KINDS.keys()];

/** An instance with a failed precondition yields nothing, so the others are mapped again without it. */
export function mapDevice(submission: DeviceSubmission, context: MappingContext): Result<readonly MappedResource[]> {
  const mapped = mapEdits(submission, context);
  const blocked = mapped.kind === "ok" ? mapped.value.filter(({ preconditions }) => preconditions.length > 0) : [];
  if (blocked.length === 0) return mapped;
  const waiting = new Set(blocked.map(({ service }) => service));
  const others = {
    ...submission,
    resources: submission.resources.filter(({ service }) => !waiting.has(service)),
    replaced: new Map([...submission.replaced].filter(([service]) => !waiting.has(service))),
  };
  return mapOk(mapDevice(others, context), (rest) => [...blocked, ...rest]);
}

/**
 * Maps on the configuration as it is. If that leaves nodes of the services unstated, maps again without them, so that
 * no mapping relies on a node, or is obstructed by one, that the same put deletes.
 */
function mapEdits(
  submission: DeviceSubmission,
  context: MappingContext,
  additions?: ReadonlySet<string>,
): Result<readonly MappedResource[]> {
  const { resources, replaced, desired } = submission;
  const { family, target } = context;
  const [schema, services] = [target.schema, new Set(replaced.keys())];
  const stored = new SubmissionView(schema, desired);
  const links = desired.links.filter(({ service }) => services.has(service));
  const summaries = resources.map(({ summary }) => summary);
  const bridgeIds = idsDuringPut(submission.bridges, summaries, services);
  const readerWithout = (hidden: Iterable<string>): ResourceReader =>
    cachedReader(family, { schema, desired: stored.without(hidden), bridgeIds }, summaries);
  const creations = new Set(links.filter(isCreation).map(({ path }) => path));
  const own: StartSources["own"] = () => ({
    created: creations,
    readWithout: readerWithout(createdNodes(desired, services)),
  });
  const starts = new Starts({ ...submission, family, own, config: { schema, desired: stored, bridgeIds } });
  const isForeign = foreignEntryTest(desired.items, links);
  function* mapWithout(hidden: readonly string[]): Generator<MappedResource> {
    const view = stored.without(hidden);
    for (const yields of replaced.values()) view.add(yields);
    const read = hidden.length === 0 ? starts.read : readerWithout(hidden);
    const pass = { read, starts, isForeign, bridgeIds };
    const views = { view, stored, created: creations };
    const map = (resource: ExpandedResource): MappedResource =>
      inNotation((seen) => resourceYields(resource, { ...pass, view: seen }, context), views, target);
    for (const each of inOrder(resources, map)) {
      // An error may be gone in the next pass, once the nodes that these yields replace are hidden.
      view.add(each.yields);
      const whole = withNativeSettings(each, { view, stored }, context);
      view.add(whole.native?.yields ?? []);
      yield whole;
    }
  }
  const leavingWith = (all: readonly MappedResource[]): readonly string[] =>
    leavingNodes(desired, {
      services,
      yields: [...[...replaced.values()].flat(), ...all.flatMap(({ yields }) => yields)],
      items: all.flatMap(({ edit }) => [...(edit?.earlierItems.keys() ?? [])]),
      handled: new Set(all.flatMap(({ edit }) => edit?.drops ?? [])),
    });
  let mapped: MappedResource[] = [];
  for (const each of mapWithout([])) {
    if (additions === undefined && target.budget?.takeItem(each.yields.length) === false)
      return tooManyItems(each.resource);
    mapped.push(each);
  }
  const added = additions === undefined ? ruleAdditions(mapped, submission) : undefined;
  if (added !== undefined && added.size > 0) return mapEdits(withoutAdditions(submission, added), context, added);
  const items = new Set(
    mapped.flatMap(({ edit }) => [...(edit?.earlierItems.keys() ?? [])].filter((path) => !edit?.listItems.has(path))),
  );
  const created = leavingWith(mapped).every((path) => isWithin(path, items)) ? [] : createdNodes(desired, services);
  const withInitial = initialNodes(created.length === 0 ? [] : [...mapWithout(created)], links);
  for (const hidden = new Set<string>(); ; mapped = [...mapWithout([...hidden])]) {
    mapped = mapped.map(withInitial);
    const before = hidden.size;
    for (const path of leavingWith(mapped)) hidden.add(path);
    if (hidden.size === before) break;
  }
  if (additions !== undefined)
    mapped = mapped.map((each) => (each.edit ? { ...each, edit: { ...each.edit, additions } } : each));
  const errors = [...mapped.flatMap(errorsOf), ...missingHolders(mapped, [...replaced.values()].flat(), desired.items)];
  return errors.length > 0
    ? failure(errors)
    : ok(withoutSuperseded(withDeletedItems(withSharedMinimums(mapped), submission, schema)));
}

/**
 * In the order of the kinds. A resource whose precondition fails is deferred for as long as others make progress.
 * So is a resource for an object that a deferred one will create, and one that `follows` a deferred one.
 */
function* inOrder(
  resources: readonly ExpandedResource[],
  map: (resource: ExpandedResource) => MappedResource,
): Generator<MappedResource> {
  const rank = ({ rule }: ExpandedResource): number => KIND_ORDER.indexOf(rule.kind);
  let open = [...resources].sort(
    (a, b) =>
      rank(a) - rank(b) ||
      Number(goesFirst(b)) - Number(goesFirst(a)) ||
      compareNative(a, b) ||
      compareText(a.service, b.service),
  );
  for (let isLastPass = false; open.length > 0;) {
    const deferred: ExpandedResource[] = [];
    const awaited = new Set<string>();
    const leaders = new Set<string | undefined>();
    const defer = (resource: ExpandedResource): void => {
      deferred.push(resource);
      const created = KINDS.get(resource.rule.kind)?.creates?.(resource.spec);
      if (created !== undefined) awaited.add(objectKey(created));
      if (goesFirst(resource)) leaders.add(objectKey(resource.summary));
    };
    for (const resource of open) {
      if (awaited.has(objectKey(resource.summary)) || leaders.has(leaderOf(resource))) {
        defer(resource);
        continue;
      }
      const mapped = map(resource);
      const mayPass =
        mapped.errors.length > 0 ? KINDS.get(resource.rule.kind)?.defersRefusals : mapped.preconditions.length > 0;
      if (!isLastPass && mayPass === true) defer(resource);
      else yield mapped;
    }
    isLastPass = deferred.length === open.length;
    open = deferred;
  }
}

function goesFirst({ rule, spec }: ExpandedResource): boolean {
  return KINDS.get(rule.kind)?.goesFirst?.(spec) === true;
}

function leaderOf({ rule: { kind }, spec }: ExpandedResource): string | undefined {
  const name = KINDS.get(kind)?.follows?.(spec);
  return name === undefined ? undefined : objectKey({ kind, name });
}

/** Mappings must see the native settings of an enclosing object: a unit adds no `vlan-tagging` beside `flexible-vlan-tagging`. */
function compareNative(a: ExpandedResource, b: ExpandedResource): number {
  if (a.native !== undefined && b.native !== undefined) return compareText(a.summary.name, b.summary.name);
  return Number(a.native === undefined) - Number(b.native === undefined);
}

function errorsOf({ errors, resource }: MappedResource): readonly Diagnostic[] {
  const result = errors.length === 0 ? undefined : inChain(failure(errors), resource.chain);
  return result?.kind === "error" ? result.diagnostics : [];
}

function tooManyItems({ rule }: ExpandedResource): Result<never> {
  const message = `the submission yields more items than ${String(SERVICE_LIMITS.submissionItems)}`;
  return failure([ruleProblem("rule-limit", message, rule.position)]);
}

/** One yield for each node. An instance need not depend on what it owns; differing values stay, to be reported as a conflict. */
export function distinctYields(yields: readonly Yield[]): Yield[] {
  const owned = new Set(yields.filter(({ relation, once }) => relation === "owns" && !once).map(({ text }) => text));
  const distinct = new Map<string, Yield>();
  for (const each of yields) {
    if (each.relation === "depends" && each.exclusive === undefined && owned.has(each.text)) continue;
    const key = JSON.stringify([each.text, each.value, each.secretRef, each.absent, each.exclusive, each.once]);
    if (distinct.get(key)?.scope === undefined) distinct.set(key, each);
  }
  return [...distinct.values()];
}
