/** Maps all resources of a submission on one device, so that each can refer to those of other instances. */
import { compareText } from "../../model/compare-text.ts";
import { type Result, allOk, failure, mapOk } from "../../model/diagnostic.ts";
import { KINDS } from "../../resources/families.ts";
import { type ResourceReader, cachedReader } from "../../resources/read-resources.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { SERVICE_LIMITS } from "../limits.ts";
import { SubmissionView } from "./desired-view.ts";
import type { ExpandedResource } from "./expand-resources.ts";
import { type MappedResource, type MappingContext, resourceYields } from "./resource-yields.ts";
import { inChain } from "../nested/chain.ts";

export interface DeviceSubmission {
  readonly resources: readonly ExpandedResource[];
  /** Every instance that the submission replaces or removes here, with the yields that it has so far. */
  readonly replaced: ReadonlyMap<string, readonly Yield[]>;
  readonly desired: Pick<DesiredDevice, "items" | "links">;
}

const KIND_ORDER = [...KINDS.keys()];

/** An instance with a failed precondition yields nothing, so the others are mapped again without it. */
export function mapDevice(submission: DeviceSubmission, context: MappingContext): Result<readonly MappedResource[]> {
  const mapped = mapInOrder(submission, context);
  const blocked = mapped.kind === "ok" ? mapped.value.filter(({ preconditions }) => preconditions.length > 0) : [];
  if (blocked.length === 0) return mapped;
  const waiting = new Set(blocked.map(({ service }) => service));
  const others = {
    ...submission,
    resources: submission.resources.filter(({ service }) => !waiting.has(service)),
    replaced: new Map([...submission.replaced].filter(([service]) => !waiting.has(service))),
  };
  return mapOk(mapDevice(others, context), (rest) => [...blocked.map((each) => ({ ...each, yields: [] })), ...rest]);
}

function mapInOrder(
  { resources, replaced, desired }: DeviceSubmission,
  context: MappingContext,
): Result<readonly MappedResource[]> {
  const { schema } = context.target;
  const view = new SubmissionView(schema, desired, new Set(replaced.keys()));
  const reader = (hidden: Iterable<string>): ResourceReader =>
    cachedReader(context.family, { schema, desired: new SubmissionView(schema, desired, new Set(hidden)) });
  const before = { found: reader(replaced.keys()), stored: reader([]) };
  for (const yields of replaced.values()) view.add(yields);
  const rank = ({ rule }: ExpandedResource): number => KIND_ORDER.indexOf(rule.kind);
  const results: Result<MappedResource>[] = [];
  let open = [...resources].sort((a, b) => rank(a) - rank(b) || compareText(a.service, b.service));
  // A resource whose precondition fails is deferred for as long as others make progress.
  for (let isLastPass = false; open.length > 0; ) {
    const deferred: ExpandedResource[] = [];
    for (const resource of open) {
      const result = resourceYields(resource, { view, before }, context);
      if (!isLastPass && result.kind === "ok" && result.value.preconditions.length > 0) {
        deferred.push(resource);
        continue;
      }
      results.push(inChain(result, resource.chain));
      if (result.kind === "error") continue;
      view.add(result.value.yields);
      if (context.target.budget?.takeItem(result.value.yields.length) === false) return tooManyItems(resource);
    }
    isLastPass = deferred.length === open.length;
    open = deferred;
  }
  return allOk(results);
}

function tooManyItems({ rule }: ExpandedResource): Result<never> {
  const message = `the submission yields more items than ${String(SERVICE_LIMITS.submissionItems)}`;
  return failure([ruleProblem("rule-limit", message, rule.position)]);
}

/** One yield for each node. An instance need not depend on what it owns; differing values stay, to be reported as a conflict. */
export function distinctYields(yields: readonly Yield[]): Yield[] {
  const owned = new Set(yields.filter(({ relation }) => relation === "owns").map(({ text }) => text));
  const distinct = new Map<string, Yield>();
  for (const each of yields) {
    if (each.relation === "depends" && owned.has(each.text)) continue;
    const key = JSON.stringify([each.text, each.value, each.secretRef, each.absent, each.exclusive]);
    if (distinct.get(key)?.scope === undefined) distinct.set(key, each);
  }
  return [...distinct.values()];
}
