/** The shape of a node is all of it but its path and the text of a plain value. Compact encodings store each shape once. */
import { type DesiredItem, type Item, type Setter, itemsEqual } from "../model/item.ts";
import { type Value, valuesEqual } from "../model/value.ts";

/** Empty for an item without a plain value. */
export function plainTextOf(item: Item): string {
  return (item.kind === "leaf" || item.kind === "leaf-list-entry") && item.value.kind === "plain"
    ? item.value.text
    : "";
}

function withPathAndText(item: Item, path: string, text: string): Item {
  if (item.kind === "entry") return { keyTypes: item.keyTypes, kind: "entry", path };
  if ((item.kind !== "leaf" && item.kind !== "leaf-list-entry") || item.value.kind !== "plain")
    return { ...item, path };
  const value = { kind: "plain", text, type: item.value.type } as const;
  return item.kind === "leaf" ? { kind: "leaf", origin: item.origin, path, value } : { kind: item.kind, path, value };
}

export function filledNode({ item, retained, setBy, since }: DesiredItem, path: string, text: string): DesiredItem {
  return { item: withPathAndText(item, path, text), retained, setBy, since };
}

export function shapesEqual(a: DesiredItem, b: DesiredItem): boolean {
  return (
    a.since === b.since &&
    a.retained === b.retained &&
    itemShapesEqual(a.item, b.item) &&
    settersEqual(a.setBy, b.setBy)
  );
}

function settersEqual(a: Setter, b: Setter): boolean {
  if (a === b) return true;
  for (const name in a) if (a[name as keyof Setter] !== b[name as keyof Setter]) return false;
  for (const name in b) if (!(name in a)) return false;
  return true;
}

function itemShapesEqual(a: Item, b: Item): boolean {
  if (a.kind === "leaf") return b.kind === a.kind && a.origin === b.origin && valueShapesEqual(a.value, b.value);
  if (a.kind === "leaf-list-entry") return b.kind === a.kind && valueShapesEqual(a.value, b.value);
  return a.kind === b.kind && itemsEqual(a, withPathAndText(b, a.path, ""));
}

function valueShapesEqual(a: Value, b: Value): boolean {
  return a.kind === b.kind && a.type === b.type && (a.kind === "plain" || valuesEqual(a, b));
}
