/**
 * A mapping keeps the values that a device has, so a value in `use` replaces none. But a value that a file shows must be
 * editable there: one that differs from the previous document's is written, unless a field decides it.
 */
import { isAtOrBelow } from "../../../model/path.ts";
import { pathText } from "../../../model/tree.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { isWritten } from "../../../resources/mapping/is-written.ts";
import type { ConfigView, ResourceItem } from "../../../resources/mapping/mapping.ts";
import { isSameSpec } from "../../../resources/mapping/whole-objects.ts";
import type { Yield } from "../../compile/yield.ts";
import { commitFailures } from "../native/commit-failures.ts";
import { type MappedObject, type MappedSetting, mapSetting } from "../native/map-settings.ts";
import type { PlacedSetting } from "../native/native-template.ts";
import { readAlone } from "../native/read-alone.ts";
import { fieldError } from "../resource-spec.ts";
import type { MappedResource } from "../resource-yields.ts";

/** Also warns of a value that is new to the document, and that an existing object does not get. */
export function withEditedValues(
  mapped: MappedResource,
  use: readonly MappedSetting<PlacedSetting>[],
  object: MappedObject,
): MappedResource {
  if (mapped.presentNodes === undefined) return mapped;
  const earlier = earlierValues(mapped, object);
  let result = mapped;
  for (const { setting, items } of use) {
    const edited = items.filter(({ text, value }) => value !== undefined && earlier.get(text) !== pathText(value));
    for (const leaf of edited.filter((item) => keepsOtherValue(item, mapped, object.config.desired)))
      result = earlier.has(leaf.text) ? withValue(result, leaf, setting, object) : withWarning(result, leaf);
  }
  return result;
}

/** By path, the leaves under `use` in the previous document. One setting may have several. */
function earlierValues({ edit }: MappedResource, object: MappedObject): ReadonlyMap<string, string> {
  const settings = edit?.predecessors.flatMap((each) => each.use ?? []) ?? [];
  const items = settings
    .filter(({ family }) => family === object.family.name)
    .flatMap((setting) => mapSetting(setting, object.entry, object).items);
  return new Map(items.flatMap(({ text, value }) => (value === undefined ? [] : [[text, pathText(value)] as const])));
}

/** The device has the leaf with another value, which the put neither changes nor deletes. */
function keepsOtherValue(leaf: ResourceItem, { yields, edit }: MappedResource, view: ConfigView): boolean {
  const present = view.get(leaf)?.value;
  if (leaf.value === undefined || present === undefined || present === pathText(leaf.value)) return false;
  const deleted = [...yields.flatMap(({ text, absent }) => (absent === true ? text : [])), ...(edit?.drops ?? [])];
  if (deleted.some((path) => isAtOrBelow(leaf.text, path))) return false;
  return yields.every(({ text, value }) => text !== leaf.text || value === undefined || pathText(value) === present);
}

function withWarning(mapped: MappedResource, leaf: ResourceItem): MappedResource {
  const { edit } = mapped;
  const message = `notation does not change the existing ${pathWords(leaf.text)}; state it under native`;
  return edit === undefined
    ? mapped
    : { ...mapped, edit: { ...edit, warnings: [...edit.warnings, { field: "", message }] } };
}

/** A leaf that the mapping does not own stays unowned, because the next put would not state it and so would delete it. */
function withValue(
  mapped: MappedResource,
  leaf: ResourceItem,
  setting: PlacedSetting,
  object: MappedObject,
): MappedResource {
  const { path, text, schema, value } = leaf;
  const own = mapped.yields.find((each) => each.text === text && isWritten(each) && each.once !== true);
  const base = { service: mapped.service, relation: "owns", scope: undefined, onRemove: "delete" } as const;
  const written: Yield = { ...(own ?? { ...base, path, text, schema, once: true }), value, writer: setting.position };
  const yields = [...mapped.yields.filter((each) => each.text !== text), written];
  const objection = objectionTo(written, { ...object, yields }, mapped.yields);
  if (objection === undefined) return { ...mapped, yields };
  return {
    ...mapped,
    errors: [...mapped.errors, fieldError("InvalidArgument", setting.field, setting.position, objection)],
  };
}

/** `object` has the yields with the new value. */
function objectionTo(written: Yield, object: MappedObject, before: readonly Yield[]): string | undefined {
  const needed = before.find(({ text, minimum }) => text === written.text && minimum !== undefined)?.minimum;
  if (needed !== undefined && written.value !== undefined && Number(pathText(written.value)) < Number(pathText(needed)))
    return `the object needs at least ${pathText(needed)}`;
  if (!isSameSpec(readAlone(object, before)?.spec, readAlone(object, object.yields)?.spec))
    return `${pathWords(written.text)} follows a field; change that field in spec`;
  return commitFailures(object, [written], object.config.desired)[0]?.message;
}
