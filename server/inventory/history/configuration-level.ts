/** The children of one node of a device's desired configuration. */
import type { BlameLine, ConfigurationNode } from "../../../contract/api/history/views.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { siblingNames, stepWords } from "../../../plan/review/path-words.ts";
import { pathSegments, stepOf } from "../../../model/paths/path-text.ts";

type Child = Pick<ConfigurationNode, "hasChildren" | "blame">;

/** `lines` are those at or below `parent`. Entries of a user-ordered list keep their order. */
export function configurationLevel(lines: readonly BlameLine[], parent: string): readonly ConfigurationNode[] {
  const prefix = parent === "/" ? "" : parent;
  const children = new Map<string, Child>();
  const positions = new Map<string, number>();
  for (const line of lines) {
    const [segment, deeper] = pathSegments(line.path.slice(prefix.length));
    if (segment === undefined) continue;
    const child = children.get(segment) ?? { hasChildren: false };
    if (deeper !== undefined) children.set(segment, { ...child, hasChildren: true });
    else if (line.item?.kind !== "order") children.set(segment, { ...child, blame: line });
    else for (const [index, key] of line.item.order.entries()) positions.set(stepWords(stepOf(key)), index);
  }
  const nodes = [...children].map(([segment, child]) => {
    const step = stepOf(segment);
    const label = stepWords(step);
    return { step, child, sortKey: `${step.name} ${String(positions.get(label) ?? label)}` };
  });
  const shorten = siblingNames(nodes.map(({ step }) => step.name));
  return nodes
    .sort((a, b) => compareNames(a.sortKey, b.sortKey))
    .map(({ step, child }) => ({ path: `${prefix}/${step.segment}`, label: stepWords(step, shorten), ...child }));
}
