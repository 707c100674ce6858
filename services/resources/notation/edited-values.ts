/** A value in `use` does not replace one that the device has. An edit of such a value must not pass for applied. */
import { isAtOrBelow } from "../../../model/path.ts";
import { pathText } from "../../../model/tree.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import type { ConfigView, ResourceItem } from "../../../resources/mapping/mapping.ts";
import { isSameSpec } from "../../../resources/mapping/whole-objects.ts";
import type { MappedSetting } from "../native/map-settings.ts";
import type { PlacedSetting } from "../native/native-template.ts";
import { fieldError } from "../resource-spec.ts";
import type { MappedResource } from "../resource-yields.ts";

/** Refuses a value that differs from the previous document's. Warns of one that is new to an existing object. */
export function withUnusedValues(
  mapped: MappedResource,
  use: readonly MappedSetting<PlacedSetting>[],
  view: ConfigView,
): MappedResource {
  const { edit, presentNodes } = mapped;
  if (edit === undefined || presentNodes === undefined) return mapped;
  const previous = edit.predecessors.flatMap((each) => each.use ?? []);
  const errors = [...mapped.errors];
  const warnings = [...edit.warnings];
  for (const { setting, items } of use) {
    const earlier = previous.filter(({ family, path }) => family === setting.family && path === setting.path);
    if (earlier.some(({ value }) => isSameSpec(value, setting.value))) continue;
    const leaf = items.find((item) => keepsOtherValue(item, mapped, view));
    if (leaf === undefined) continue;
    const message = `notation does not change the existing ${pathWords(leaf.text)}; first change it with tenure set`;
    if (earlier.length === 0) warnings.push({ field: "", message });
    else errors.push(fieldError("InvalidArgument", setting.field, setting.position, message));
  }
  return { ...mapped, errors, edit: { ...edit, warnings } };
}

/** The device has the leaf with another value, which the put neither changes nor deletes. */
function keepsOtherValue(leaf: ResourceItem, { yields, edit }: MappedResource, view: ConfigView): boolean {
  const present = view.get(leaf)?.value;
  if (leaf.value === undefined || present === undefined || present === pathText(leaf.value)) return false;
  const deleted = [...yields.flatMap(({ text, absent }) => (absent === true ? text : [])), ...(edit?.drops ?? [])];
  if (deleted.some((path) => isAtOrBelow(leaf.text, path))) return false;
  return yields.every(({ text, value }) => text !== leaf.text || value === undefined || pathText(value) === present);
}
