/**
 * A route map of FRR outlives its last entry. No line shows it, but a call of it denies every route. So a map is deleted
 * as a whole, unless a line other than a call still names it: bgpd would keep a pointer to the deleted map, and crash if
 * an undo created it again at once. For such a line, an empty map denies as a missing one does.
 */
import { filled } from "../../../codec/cli/patterns/template.ts";
import type { LineEdit } from "../line-edits.ts";
import type { FilterName } from "../policy/policy-lines.ts";
import type { Script } from "./script.ts";
import { type Step, typed } from "./steps.ts";

/** Undefined unless the edit removes an entry of such a map. */
export function mapRemovalStep(script: Script, edit: LineEdit): Step | undefined {
  const map = deletedMap(script, edit);
  if (map?.source.removal === undefined) return undefined;
  const command = filled(map.source.removal, { name: map.name });
  return { blocks: [], lines: [{ ...typed(command), path: edit.path }], removes: edit.path };
}

export function awaitsUnbinding(script: Script, edit: LineEdit): boolean {
  const map = deletedMap(script, edit);
  return map !== undefined && script.judge.now.filters.isBound(map.id);
}

function deletedMap(script: Script, edit: LineEdit): FilterName | undefined {
  const part = edit.action === "remove" ? script.reader.read(edit)?.part : undefined;
  if (part?.role !== "entry" || part.filter.source.removal === undefined) return undefined;
  const { filters } = script.judge.goal;
  return filters.has(part.filter.id) || filters.isBound(part.filter.id) ? undefined : part.filter;
}
