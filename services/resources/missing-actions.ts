/** Warns of filter and policy terms that a change leaves without a final action. On Junos, such a filter term accepts. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { isWithin } from "../../model/path.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type DeviceChange, filtersOf } from "../ownership/apply-changes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { pathWords } from "../../plan/review/path-words.ts";

/** The end of the path from a term or policy to its final action, in the Junos, SR Linux, OpenConfig and IETF models. */
const FINAL_ACTION =
  /(?<=\])\/(?:then|(?:default-)?action|actions(?:\/config)?)\/(?:(?:accept|reject)(?:-route)?|discard|drop|copy|next|routing-instance\/routing-instance-name|policy-result|forwarding-action)$/u;
/** A policer is no filter, and a policy continues without `next` too. */
const DISPENSABLE = /\/policer\[|\/policy-statement\[.*\/next$/u;

interface Term {
  readonly service: string;
  readonly path: string;
}

/** Needs a draft with the changes applied. If the configuration is unknown, so is whether a term is new. */
export function missingActionWarnings(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  explanations: readonly Explanation[] = [],
  configuration: "known" | "unknown" = "known",
): readonly Diagnostic[] {
  // The document of a portable filter states each action, or that there is none.
  const stated = new Set(changes.flatMap(({ edits }) => edits.flatMap(filtersOf)));
  return [
    ...termsThatLoseAction(draft, explanations),
    ...(configuration === "known" ? newTermsWithoutAction(draft, changes) : []),
  ]
    .filter(({ path }) => draft.item(path) !== undefined && !isWithin(path, stated))
    .map(({ service, path }) => ({
      code: "resource",
      severity: "warning",
      places: [{ kind: "field", path: service }],
      message: `${pathWords(path)} will have no final action, so matching packets or routes may be accepted`,
      remedy: "if that is not intended, give it an action, delete it, or refresh the service that states its action",
    }));
}

function termsThatLoseAction(draft: DeviceDraft, explanations: readonly Explanation[]): readonly Term[] {
  const termOf = (path: string): string => path.replace(FINAL_ACTION, "");
  return explanations
    .flatMap((each) => (each.kind === "removed" ? each : []))
    .filter(({ path }) => FINAL_ACTION.test(path) && !DISPENSABLE.test(path))
    .map(({ service, path }) => ({ service, path: termOf(path) }))
    .filter(({ path }) => !draft.below(path).some((each) => termOf(each) === path));
}

/** A Junos term that a document only adds to, or lists for its position, is created if the device lacks it. */
function newTermsWithoutAction(draft: DeviceDraft, changes: readonly DeviceChange[]): readonly Term[] {
  return changes
    .flatMap(({ edits }) => edits.flatMap(({ resource, yields }) => (resource.rule.kind === NATIVE ? yields : [])))
    .filter(
      ({ schema, text }) => schema.name === "term" && draft.isNew(text) && draft.subtree(`${text}/then`).length === 0,
    )
    .map(({ service, text }) => ({ service, path: text }));
}
