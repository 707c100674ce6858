/** A device's changes of desired state before any plan exists, in the form of a plan's review. */
import { sortNaturally } from "../../model/natural-order.ts";
import { shownCause } from "../../plan/review/shown-cause.ts";
import { valueToJson } from "../../plan/documents/node-json.ts";
import type { DeviceChanges } from "../../plan/review/device-review.ts";
import { bothSides } from "../../plan/review/item-change.ts";
import { linkNote } from "../../plan/review/link-verb.ts";
import { type Change, nestedDiff } from "../../plan/review/nested-diff.ts";
import { type Note, topicNote, ownershipNote } from "../../plan/review/notes.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import { placementText } from "../ownership/draft/list-order.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { setterText } from "../ownership/setter-text.ts";
import { causeOf, serviceLines } from "./service-lines.ts";
import { grouped } from "../../model/grouped.ts";
import { removalNotes } from "../../plan/review/removal-notes.ts";

export function reviewExplanations(
  name: string,
  explanations: readonly Explanation[],
  effects: ReadonlyMap<string, "put" | "removed"> = new Map(),
): DeviceChanges {
  const why = (each: Explanation): string => {
    const cause = causeOf(each, effects);
    return cause === undefined ? "" : shownCause(cause);
  };
  const causes = new Set(explanations.filter(changeOf).map(why));
  const cause = causes.size === 1 ? [...causes][0] : undefined;
  const changes = explanations.flatMap((each) => {
    const change = changeOf(each);
    if (change === undefined || cause !== undefined) return change ?? [];
    return { ...change, remark: [change.remark ?? [], why(each)].flat().join("; ") };
  });
  const notes = sortNaturally(explanations, ({ path }) => path).flatMap((each) => noteOf(each, why(each)) ?? []);
  const removed = explanations.filter((each) => each.kind === "removed" || each.kind === "swept");
  const editedServices = new Set([...effects].flatMap(([service, effect]) => (effect === "put" ? service : [])));
  const removals = sortNaturally(
    grouped(removed, ({ service }) => service),
    ([service]) => service,
  ).flatMap(([service, own]) => removalNotes(service, serviceLines(own), { editedServices }));
  return { name, cause, lines: nestedDiff(changes), notes: [...removals, ...notes] };
}

/** Undefined if the node stays as it is. */
export function changeOf(each: Explanation): Change | undefined {
  const { path } = each;
  switch (each.kind) {
    case "created":
      return { op: "create", path, keepsOrder: true };
    case "set":
      return { op: each.before ? "replace" : "create", path, keepsOrder: true, ...bothSides(each, valueToJson) };
    case "placed":
      return { op: "move", path, remark: placementText(each.insert) };
    case "removed":
      return { op: "delete", path, remark: each.existedBefore && `existed since revision ${each.existedBefore.since}` };
    case "swept":
      return { op: "delete", path, remark: `deleted with ${pathWords(each.with)}` };
    case "case-ended":
      return { op: "delete", path, remark: `deleted implicitly; ${pathWords(each.by)} selects another case` };
    case "undone":
      return { op: "delete", path, remark: `set by ${setterText(each.setBy)}`, ...bothSides(each, valueToJson) };
    case "restored": {
      if (each.change === "flag") return undefined;
      const op = each.change === "added" ? "create" : "replace";
      return { op, path, remark: `set by ${setterText(each.setBy)}`, ...bothSides(each, valueToJson) };
    }
    case "overrides":
    case "taken":
    case "kept":
    case "missing":
    case "relinked":
    case "left-alone":
      return undefined;
  }
}

/** A plan's note, and the details that a plan omits so that devices can share the note. */
function noteOf(each: Explanation, cause: string): Note | undefined {
  if (each.kind === "restored" && each.change === "flag")
    return topicNote(`Retained flag as at revision ${each.revision}`, each, pathWords(each.path));
  if (each.kind === "relinked") return linkNote({ ...each, change: each.change === "ended" ? "removed" : each.change });
  const [line] = serviceLines([each], Infinity);
  const planned = line && "service" in each ? ownershipNote(each.service, line) : undefined;
  const details = [
    line?.kind === "kept" ? `, set by ${line.setBy}` : "",
    line?.kind === "taken" ? `, unchanged since revision ${line.since}` : "",
    line?.kind === "overrides" ? ` Cause: ${cause}.` : "",
    each.repair && cause === "" ? " (repair)" : "",
  ];
  return planned && { ...planned, text: planned.text + details.join("") };
}
