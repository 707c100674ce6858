/** A plan does not say how its lists are ordered, nor which leafs of a nested entry are keys. The schema does. */
import type { Schema } from "../../model/schema.ts";
import type { OperationLine } from "../documents/operation-json.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import { isContent } from "../text/value-text.ts";
import { pathSegments, segmentsOf } from "../../model/paths/path-text.ts";
import { patternSteps } from "../../model/paths/path-pattern.ts";

export interface ListOrder {
  readonly orderedBy: "system" | "user";
  readonly keys: readonly string[];
}

/** By the list's path without keys. */
export type ListOrders = Readonly<Record<string, ListOrder>>;

/** By module set. */
export type PlanListOrders = Readonly<Record<string, ListOrders>>;

/** The lists of which the section shows several entries. */
export function listsToOrder({ operations, findings }: PlanSection): ReadonlySet<string> {
  const lists = new Set<string>();
  const firstEntries = new Map<string, string>();
  const visit = (path: string, value: PlainJson | undefined): void => {
    if (Array.isArray(value)) {
      if (value.length > 1) lists.add(path);
      for (const entry of value as readonly PlainJson[]) visit(path, entry);
    } else if (isContent(value))
      for (const [name, member] of Object.entries(value))
        if (typeof member === "object") visit(`${path}/${name}`, member);
  };
  const nodes: readonly Pick<OperationLine, "path" | "before" | "after">[] = [
    ...operations.flatMap((operation) => [operation, ...(operation.implied ?? [])]),
    // The changes of a plan that accepts drift.
    ...findings.flatMap((each) =>
      each.kind === "drift" && each.scope === "touched"
        ? { path: each.path, after: each.found ?? each.expected ?? null }
        : [],
    ),
  ];
  for (const { path, before, after } of nodes) {
    let list = "";
    for (const segment of pathSegments(path)) {
      list += `/${segment.split("[", 1).join("")}`;
      if (!firstEntries.has(list)) firstEntries.set(list, segment);
      else if (firstEntries.get(list) !== segment) lists.add(list);
    }
    visit(list, after ?? before);
  }
  return lists;
}

export function listOrders(schema: Schema, lists: Iterable<string>): ListOrders {
  return Object.fromEntries(
    [...lists].flatMap((path): [string, ListOrder][] => {
      const segments = segmentsOf(path);
      const node = patternSteps(schema, segments)[segments.length - 1]?.node;
      if (node?.kind !== "list" && node?.kind !== "leaf-list") return [];
      return [
        [path, { orderedBy: node.orderedBy, keys: node.kind === "list" ? node.keys.map(({ name }) => name) : [] }],
      ];
    }),
  );
}
