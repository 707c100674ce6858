/** A put deletes the foreign entries of its exclusive lists, unless another service asks for them. */
import { type Diagnostic, formatPlace } from "../../model/diagnostic.ts";
import type { ExclusiveList } from "../../model/exclusive-list.ts";
import { isWithin, subtreeRoots } from "../../model/path.ts";
import type { Yield } from "../compile/yield.ts";
import type { ServiceLink } from "../desired-state.ts";
import { deleteNodes } from "../ownership/draft/delete-nodes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { exclusiveListOf, foreignEntriesOf } from "./foreign-entries.ts";
import { type EnforcedClaim, emptiedListErrors, ownedEntryErrors } from "./unrequested-deletions.ts";

type Claim = Omit<EnforcedClaim, "foreign">;

/**
 * Needs a draft with all links of the submission, and all its yields on the device. `staying` has, by service, the
 * foreign entries that are overrides. Returns the conflicts, or else the refusals for the `guarded` services.
 */
export function enforceLists(
  draft: DeviceDraft,
  yields: readonly Yield[],
  explain: Explanation[],
  staying: ReadonlyMap<string, ReadonlySet<string>>,
  guarded: ReadonlySet<string> = new Set(),
): readonly Diagnostic[] {
  const claims = claimsOf(draft, yields).map((claim) => ({
    ...claim,
    foreign: foreignEntriesOf(draft, claim.link).filter((path) => staying.get(claim.link.service)?.has(path) !== true),
  }));
  const conflicts = claims.flatMap(({ by, foreign }) => conflictsWith(draft, by, foreign, yields));
  if (conflicts.length > 0) return conflicts;
  const refusals = claims
    .filter(({ link }) => link.relation === "owns" && guarded.has(link.service))
    .flatMap((claim) => [...ownedEntryErrors(draft, claim), ...emptiedListErrors(draft, claim, yields)]);
  if (refusals.length > 0) return refusals;
  for (const { link, foreign } of claims) {
    if (link.relation !== "owns" || foreign.length === 0) continue;
    // Releasing an entry may just have kept it for another service.
    const deleted = new Set(foreign);
    for (let index = explain.length - 1; index >= 0; index--) {
      const each = explain[index];
      if (each?.kind === "kept" && each.device === link.device && isWithin(each.path, deleted))
        explain.splice(index, 1);
    }
    deleteNodes(draft, foreign, { kind: "service", service: link.service }, explain);
  }
  return [];
}

/** The lists from which the plan also deletes entries that only the device has. */
export function enforcedLists(draft: DeviceDraft, yields: readonly Yield[]): readonly ExclusiveList[] {
  return claimsOf(draft, yields)
    .filter(({ link }) => link.relation === "owns")
    .map(({ link }) => exclusiveListOf(draft, link));
}

function claimsOf(draft: DeviceDraft, yields: readonly Yield[]): readonly Claim[] {
  const claims = new Map<ServiceLink, Claim>();
  for (const by of yields) {
    if (by.exclusive === undefined) continue;
    const link = draft.linksAt(by.text).find((each) => each.service === by.service && each.relation === by.relation);
    if (link?.exclusive !== undefined && !claims.has(link)) claims.set(link, { by, link });
  }
  return [...claims.values()];
}

function conflictsWith(
  draft: DeviceDraft,
  claim: Yield,
  foreign: readonly string[],
  yields: readonly Yield[],
): readonly Diagnostic[] {
  const open = new Set(foreign);
  return (open.size === 0 ? [] : yields).flatMap((other): readonly Diagnostic[] => {
    const entry = other.absent === true ? undefined : subtreeRoots(other.text).find((root) => open.has(root));
    if (entry === undefined || !open.delete(entry)) return [];
    const places = [claim, other].map(({ writer }) => ({ kind: "source", position: writer }) as const);
    const [exclusive = "", using = ""] = places.map(formatPlace);
    return [
      {
        code: "conflict",
        severity: "error",
        message: `${draft.base.name} ${entry} is both present and absent in one submission: ${claim.service} allows only its own entries there (${exclusive}), ${other.service} requires it (${using})`,
        places,
        expected: "one of them",
        remedy: `add the entry to ${claim.service}, remove it from ${other.service}, or remove exclusive`,
      },
    ];
  });
}
