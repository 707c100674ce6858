/**
 * Items: the flat form in which desired state lives in the graph. One item for each data node that exists by itself,
 * plus one `order` item for each user-ordered list instance, since order is one versioned value of the parent.
 */
import { type BuiltInType, type Value, valuesEqual } from "./value.ts";

/**
 * `path` is the text of `formatInstancePath`; for `order` it is the list's path without predicate.
 * - leaf, leaf-list-entry: `value` set; `origin` only on leafs.
 * - anydata: `content` and `encoding`.
 * - order: `order` holds the segment keys of the entries, first to last.
 */
export type Item =
  | { readonly kind: "container"; readonly path: string }
  | { readonly kind: "entry"; readonly path: string; readonly keyTypes: readonly BuiltInType[] }
  | {
      readonly kind: "leaf";
      readonly path: string;
      readonly value: Value;
      readonly origin: "set" | "default" | "unknown";
    }
  | { readonly kind: "leaf-list-entry"; readonly path: string; readonly value: Value }
  | { readonly kind: "anydata"; readonly path: string; readonly encoding: "xml" | "json"; readonly content: string }
  | { readonly kind: "order"; readonly path: string; readonly order: readonly string[] };

/** Who gave an item its present value. */
export type Setter =
  | { readonly kind: "import" }
  | { readonly kind: "service"; readonly service: string }
  | { readonly kind: "edit"; readonly actor: string }
  | { readonly kind: "accept"; readonly plan: string }
  | { readonly kind: "adopted"; readonly plan: string }
  | { readonly kind: "rollback"; readonly revision: number };

export interface DesiredItem {
  readonly item: Item;
  readonly setBy: Setter;
  /** Database revision that gave the present value. */
  readonly since: number;
  /** Kept after its last owner went, because something depended on it; goes with its last dependant. */
  readonly retained: boolean;
}

/** False for an order, and for a default that the device only reports. */
export function isConfigured(item: Item | undefined): boolean {
  return item !== undefined && item.kind !== "order" && (item.kind !== "leaf" || item.origin !== "default");
}

/** Do two items of one path say the same? Origin counts: explicitness is kept. */
export function itemsEqual(a: Item, b: Item): boolean {
  if (a.path !== b.path) return false;
  switch (a.kind) {
    case "container":
      return b.kind === a.kind;
    case "entry":
      return b.kind === a.kind && listsEqual(a.keyTypes, b.keyTypes);
    case "leaf":
      return b.kind === a.kind && a.origin === b.origin && typedEqual(a.value, b.value);
    case "leaf-list-entry":
      return b.kind === a.kind && typedEqual(a.value, b.value);
    case "anydata":
      return b.kind === a.kind && a.encoding === b.encoding && a.content === b.content;
    case "order":
      return b.kind === a.kind && listsEqual(a.order, b.order);
  }
}

/** The same but for the built-in types of values and keys: a module set may type a node otherwise and mean the same text. */
export function itemsEqualButTypes(a: Item, b: Item): boolean {
  return itemsEqual(withoutTypes(a), withoutTypes(b));
}

function withoutTypes(item: Item): Item {
  switch (item.kind) {
    case "leaf":
    case "leaf-list-entry":
      return { ...item, value: { ...item.value, type: "string" } };
    case "entry":
      return { ...item, keyTypes: [] };
    case "container":
    case "anydata":
    case "order":
      return item;
  }
}

function listsEqual(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((each, index) => each === b[index]);
}

function typedEqual(a: Value, b: Value): boolean {
  return a.type === b.type && valuesEqual(a, b);
}
