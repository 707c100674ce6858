/** Deletes what a resource does not state below the nodes that it claimed with `only`. */
import { parentPathText } from "../../model/path.ts";
import type { Location } from "./location.ts";
import type { Mapping, ResourceItem } from "./mapping.ts";

export function unlistedNodes({ desired, items, exclusive }: Mapping): ResourceItem[] {
  if (exclusive.length === 0) return [];
  const stated = new Set<string>();
  for (const { text } of items) for (let path = text; path !== "/"; path = parentPathText(path)) stated.add(path);
  const visit = (at: Location, field: string): ResourceItem[] => {
    const { path, text, schema } = at;
    if (schema === undefined) return [];
    if (stated.has(text) || (schema.kind === "container" && !schema.presence))
      return desired.children(at).flatMap((child) => visit(child, field));
    const present = desired.get(at);
    if (schema.kind === "leaf" && (present?.isDefault === true || present?.value === schema.defaultText)) return [];
    return [{ path, text, schema, field, relation: "owns", absent: true }];
  };
  const absent = new Set(items.filter((item) => item.absent).map(({ text }) => text));
  const isInAbsent = (path: string): boolean => path !== "/" && (absent.has(path) || isInAbsent(parentPathText(path)));
  return exclusive.flatMap(({ at, field }) => visit(at, field)).filter(({ text }) => !isInAbsent(text));
}
