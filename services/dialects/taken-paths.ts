/** Finds the stored line for a path without a value, after a fallback pattern has taken that line. */
import { valuePath } from "../../codec/cli/reread/move-line.ts";
import { firmLine, isTakenFrom, pathLine } from "../../codec/cli/reread/taken-line.ts";
import { MASK } from "../../codec/cli/statements.ts";
import { type InstancePath, formatInstancePath, isInSubtree } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Schema } from "../../model/schema.ts";
import { displayValue } from "../../model/value.ts";
import type { DesiredDevice } from "../desired-state.ts";

/** Undefined if the path has a line of its own, or fits several. */
export function takenPath(schema: Schema, { items }: DesiredDevice, path: InstancePath): string | undefined {
  const line = firmLine(schema, path);
  if (line === undefined || items.has(formatInstancePath(line.path))) return undefined;
  const block = formatInstancePath(line.path.slice(0, -1));
  const found = [...items.keys()].flatMap((text) => {
    const parsed = isInSubtree(text, block) ? parseInstancePath(schema, text) : undefined;
    if (parsed?.kind !== "ok" || parsed.value.path.length !== line.path.length) return [];
    const step = pathLine(schema, parsed.value.path)?.step;
    if (step === undefined) return [];
    const leaf = valuePath(step.pattern, text);
    if (!isTakenFrom(line, { ...step, value: valueAt(items, leaf) })) return [];
    return path.length > line.path.length ? leaf : text;
  });
  return found.length === 1 ? found[0] : undefined;
}

function valueAt(items: DesiredDevice["items"], path: string): string | undefined {
  const item = items.get(path)?.item;
  if (item?.kind !== "leaf") return undefined;
  return item.value.kind === "sealed" ? MASK : displayValue(item.value);
}
