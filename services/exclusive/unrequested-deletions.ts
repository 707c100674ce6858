/** The deletions for which `exclusive` alone does not ask. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { entryIn } from "../../model/exclusive-list.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { Yield } from "../compile/yield.ts";
import type { ServiceLink } from "../desired-state.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { UNREQUESTED_EFFECT } from "../unrequested-effect.ts";
import { exclusiveListOf } from "./foreign-entries.ts";

export interface EnforcedClaim {
  readonly by: Yield;
  readonly link: ServiceLink;
  /** The paths that it deletes. */
  readonly foreign: readonly string[];
}

export function ownedEntryErrors(draft: DeviceDraft, { by, foreign }: EnforcedClaim): readonly Diagnostic[] {
  return foreign.flatMap((entry): Diagnostic | [] => {
    const owners = draft
      .linksAtOrBelow(entry)
      .filter(({ service, relation, absent }) => service !== by.service && relation === "owns" && absent !== true);
    if (owners.length === 0) return [];
    const names = namesText([...new Set(owners.map(({ service }) => service))].sort());
    return refusal(
      by,
      `on ${draft.base.name}: exclusive would delete ${pathWords(entry)}, which belongs to service ${names}`,
      `add the entry to ${by.service}, remove it from ${names}, or remove exclusive`,
    );
  });
}

/** A rule that states the empty list asks for it. */
export function emptiedListErrors(
  draft: DeviceDraft,
  { by, link, foreign }: EnforcedClaim,
  yields: readonly Yield[],
): readonly Diagnostic[] {
  if (by.isComputed !== true || exclusiveListOf(draft, link).allowed.length > 0) return [];
  const isDeleted = (path: string): boolean =>
    path.startsWith(`${link.path}[`) && entryIn(link.path, path) === path && draft.item(path) === undefined;
  const isStated = ({ service, text, exclusive, isComputed }: Yield): boolean =>
    service === by.service && text === by.text && exclusive !== undefined && isComputed !== true;
  if ((foreign.length === 0 && !draft.touched().some(isDeleted)) || yields.some(isStated)) return [];
  return [
    refusal(
      by,
      `on ${draft.base.name}: an exclusive rule of ${by.service} gives no entry, and would empty ${pathWords(link.path)}`,
      "check its parameters and variables. To allow an empty list, add a rule with its path, the loops that this path needs, value: [] and exclusive: true",
    ),
  ];
}

function refusal({ writer }: Yield, message: string, remedy: string): Diagnostic {
  return {
    code: UNREQUESTED_EFFECT,
    severity: "error",
    message,
    places: [{ kind: "source", position: writer }],
    remedy,
  };
}
