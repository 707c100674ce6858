/** The items that a family deletes from a list, although no document had them and none says `exclusive`. */
import { KINDS, capabilitiesOf } from "../../resources/families.ts";
import { itemsAt, valuesAt } from "../../resources/lists.ts";
import type { ResourceNote } from "../../resources/mapping/mapping.ts";
import type { ResourceEdit } from "./resource-edit.ts";

/** No state check sees the loss of their items. Each has the field of an item that stays without being listed. */
const UNCHECKED_LISTS: ReadonlyMap<string, string | undefined> = new Map([
  ["switchport.vlans", "switchport.nativeVlan"],
  ["sshKeys", undefined],
]);

export function replacedItems(edit: ResourceEdit): readonly ResourceNote[] {
  const { resource, family, before } = edit;
  if (resource.rule.exclusive !== undefined) return [];
  return edit.unlisted.flatMap((field) => {
    if (!UNCHECKED_LISTS.has(field) || !losesItems(edit, field)) return [];
    const replaced = capabilitiesOf(family).get(resource.rule.kind)?.replaces?.(resource.spec, before.spec) ?? [];
    const message = `${field} would replace the device's list, and so delete items that no document lists`;
    const remedy = "give exclusive: true to replace the list, or exclusive: false to keep its items";
    return replaced.includes(field) ? { field, message, remedy } : [];
  });
}

function losesItems({ resource: { rule, spec }, before, previous, dropped }: ResourceEdit, field: string): boolean {
  const kind = KINDS.get(rule.kind);
  // An item that came after the previous document is an override. To narrow a trunk of all VLANs is the purpose of a list.
  const hasAll = [spec, before.spec].some((each) => valuesAt(each, field).includes("all"));
  if (kind === undefined || valuesAt(previous, field).length > 0 || hasAll) return false;
  const implied = UNCHECKED_LISTS.get(field);
  const known = new Set([
    ...itemsAt(kind, [spec], field),
    ...(dropped.get(field) ?? []),
    ...(implied === undefined ? [] : valuesAt(spec, implied).map(String)),
  ]);
  return [...itemsAt(kind, before.spec, field)].some((item) => !known.has(item));
}
