/** The deletions for which `exclusive` alone does not ask. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { Yield } from "../compile/yield.ts";
import type { ServiceLink } from "../desired-state.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { UNREQUESTED_EFFECT } from "../resources/unrequested-effects.ts";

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

function refusal({ writer }: Yield, message: string, remedy: string): Diagnostic {
  return { code: UNREQUESTED_EFFECT, severity: "error", message, places: [{ kind: "source", position: writer }], remedy };
}
