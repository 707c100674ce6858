/** A change of one node of desired state, in the form that a plan's review shows. */
import type { Item } from "../../model/item.ts";
import { stepOf } from "../../model/paths/path-text.ts";
import { valueToJson } from "../documents/node-json.ts";
import type { PlainJson } from "../documents/plain-json.ts";
import type { Change } from "./nested-diff.ts";
import { stepWords } from "./path-words.ts";

/** Anydata has no schema that would mark its secrets, and can be a whole configuration. */
const SHOWN_ANYDATA = 60;

export interface Sides<Side> {
  readonly before?: Side | undefined;
  readonly after?: Side | undefined;
}

export function bothSides<From, To>(
  { before, after }: Sides<From>,
  convert: (side: From) => To | undefined,
): { readonly before?: To; readonly after?: To } {
  const [old, next] = [before, after].map((side) => (side === undefined ? undefined : convert(side)));
  return { ...(old !== undefined && { before: old }), ...(next !== undefined && { after: next }) };
}

export function itemChange(
  change: Sides<Item> & { readonly path: string; readonly lines?: Change["lines"] | undefined },
): Change {
  const { path, before, after, lines } = change;
  const op = before === undefined ? "create" : after === undefined ? "delete" : "replace";
  const remark = (after ?? before)?.kind === "order" ? "order of entries" : undefined;
  return { op, path, remark, ...(lines && { lines }), ...bothSides(change, itemJson) };
}

/** Undefined for a node whose path says everything. */
function itemJson(item: Item): PlainJson | undefined {
  if (item.kind === "order") return item.order.map((key) => stepWords(stepOf(key))).join(", ");
  if (item.kind === "anydata")
    return item.content.length > SHOWN_ANYDATA ? `${item.content.slice(0, SHOWN_ANYDATA)}...` : item.content;
  return "value" in item ? valueToJson(item.value) : undefined;
}
