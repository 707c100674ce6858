/**
 * Maps the native settings of one object to data nodes, after its fields.
 *
 * A setting collides with a field if the family reads the object differently with it. So no kind lists the nodes of its
 * fields. For example, a new SR Linux EVPNInstance gets `ecmp 8`. The setting `ecmp: 2` replaces that, because no field is read
 * from it. `evi: 2` is refused, because the object would have another `evi`.
 */
import { isAtOrBelow, listPathText, pathsAndAncestors, subtreeRoots } from "../../../model/path.ts";
import { capabilitiesOf } from "../../../resources/families.ts";
import { valuesAt } from "../../../resources/lists.ts";
import { ConfigNode } from "../../../resources/mapping/config-node.ts";
import { type Location, ROOT, parentOf } from "../../../resources/mapping/location.ts";
import { type Mapping, newMapping } from "../../../resources/mapping/mapping.ts";
import { stateSetting } from "../../../resources/mapping/native-subtrees.ts";
import { isSameSpec } from "../../../resources/mapping/whole-objects.ts";
import { isPartList } from "../../../resources/objects/object-subtrees.ts";
import type { Yield } from "../../compile/yield.ts";
import type { KeptSettings } from "./kept-settings.ts";
import type { KnownReading, KnownReadings } from "./known-readings.ts";
import type { NativeSetting } from "./native-template.ts";
import { PART_MARK, entryAtOrAbove, objectEntry, partEntry } from "./object-entry.ts";
import { type ObjectOnDevice, type StatedNode, readAlone, readWhole } from "./read-alone.ts";

export interface MappedObject extends ObjectOnDevice {
  /** Of its fields. */
  readonly yields: readonly Yield[];
  /** Its nodes before the put. Undefined for a new object. */
  readonly present: readonly Location[] | undefined;
  /** For an object that is not found otherwise. */
  readonly entry?: Location | undefined;
  /** Undefined without a previous put. */
  readonly kept?: KeptSettings;
  readonly readings?: KnownReadings | undefined;
}

export interface MappedSetting<Setting = NativeSetting> extends Pick<Mapping, "items" | "errors" | "listItems"> {
  readonly setting: Setting;
  /** The yields of the fields that give way to it. */
  readonly replaced: readonly Yield[];
  /** The list entry that must exist without it. */
  readonly holder?: Location | undefined;
  /** Of a path that starts with `@`: the entry at which it starts. */
  readonly part?: Location | undefined;
  /** Why it does not fit this object, although the device's modules may accept it. */
  readonly objection?: string | undefined;
}

const UP = "../";

export function mapSettings<Setting extends NativeSetting>(
  settings: readonly Setting[],
  object: MappedObject,
): readonly MappedSetting<Setting>[] {
  const alone = readingOf(object, object.yields);
  const nodes = alone.nodes ?? object.present ?? readWhole(object)?.nodes ?? [];
  const entry = nodes.length === 0 ? object.entry : objectEntry(object.kind, nodes);
  const mapped = settings.map((setting) =>
    setting.path.startsWith(PART_MARK) ? mapPartSetting(setting, nodes, object) : mapSetting(setting, entry, object),
  );
  if (collision(mapped, object, alone) === undefined) return mapped;
  return mapped.map((each) => ({ ...each, objection: each.objection ?? collision([each], object, alone) }));
}

function readingOf(object: MappedObject, nodes: readonly StatedNode[]): KnownReading {
  return object.readings?.of(object, nodes) ?? readAlone(object, nodes) ?? {};
}

function mapPartSetting<Setting extends NativeSetting>(
  setting: Setting,
  nodes: readonly Location[],
  object: MappedObject,
): MappedSetting<Setting> {
  const [list = "", ...steps] = setting.path.slice(PART_MARK.length).split("/");
  const part = partEntry(list, nodes);
  const entry = part && entryAtOrAbove(part);
  const mapped = { ...mapSetting({ ...setting, path: steps.join("/") }, entry, object), setting };
  if (entry !== undefined) return { ...mapped, part: entry };
  return { ...mapped, objection: `this object has no entry of ${list}; give a path that starts with /` };
}

export function mapSetting<Setting extends NativeSetting>(
  setting: Setting,
  entry: Location | undefined,
  { config, family, present, yields, kept }: MappedObject,
): MappedSetting<Setting> {
  const mapping = newMapping(config, present !== undefined);
  const { items, errors, listItems } = mapping;
  const isAbsolute = setting.path.startsWith("/");
  let start = isAbsolute ? ROOT : entry;
  if (start === undefined) {
    const objection = "this object has no list entry of its own; give a path that starts with /";
    return { setting, items, errors, listItems, replaced: [], objection };
  }
  let path = isAbsolute ? setting.path.slice(1) : setting.path;
  for (; path.startsWith(UP); path = path.slice(UP.length)) start = parentOf(start);
  if (path === "" && start.path.length === 0)
    return { setting, items, errors, listItems, replaced: [], objection: "expected the path of a node below /" };
  const node = stateSetting(new ConfigNode(mapping, start), path, setting.value);

  // Another case of a choice, or another value of a leaf.
  const displaced = new Set(
    items.flatMap((item) => [
      ...new ConfigNode(mapping, item).otherCases(),
      ...(item.schema.kind === "leaf" ? [item.text] : []),
    ]),
  );
  const writes = yields.filter(
    ({ text, absent }) => absent !== true && subtreeRoots(text).some((root) => displaced.has(root)),
  );
  const replaced = [...writes, ...yields.filter((each) => kept?.overrides({ setting, items }, each) === true)];
  // An interface may be the first of its OSPF area or DHCP relay group.
  const isPart = node !== undefined && isPartList(node.text, family);
  const holder = node === undefined || isPart ? undefined : entryAtOrAbove(parentOf(node));
  const isStated = holder === undefined || holder.text === entry?.text || writesInto(holder, writes);
  return { setting, items, errors, listItems, replaced, holder: isStated ? undefined : holder };
}

function writesInto(entry: Location, yields: readonly Yield[]): boolean {
  return yields.some(({ text, relation, once }) => relation === "owns" && !once && isAtOrBelow(text, entry.text));
}

/** `alone` is the object as its fields give it. */
function collision(settings: readonly MappedSetting[], object: MappedObject, alone: KnownReading): string | undefined {
  const items = settings.flatMap((each) => each.items);
  const replaced = new Set(settings.flatMap((each) => each.replaced));
  const stated = pathsAndAncestors(items.map(({ text }) => text));
  const lists = new Set([...stated].map(listPathText));
  const isRuledOut = ({ text, absent, exclusive }: Yield): boolean =>
    absent === true && exclusive === undefined && (stated.has(text) || lists.has(text));
  const remaining = object.yields.filter((each) => !replaced.has(each));
  if (remaining.some(isRuledOut)) return "the fields require it to be absent; change the spec, or delete this setting";
  if (alone.spec === undefined)
    return [...replaced].some(({ once, chosen }) => !once && !chosen) ? "a field writes it" : undefined;

  const together = readingOf(object, [...remaining, ...items]);
  if (together.spec === undefined)
    return `${object.kind} cannot read an object that has it (${together.reason ?? "not found"}); use a Native resource`;
  const chosen = [...replaced].filter((each) => each.chosen);
  const without = replaced.size === chosen.length ? alone : readingOf(object, [...remaining, ...chosen]);
  const field = [alone.spec, without.spec]
    .flatMap((before) => changedFields(object, before, together))
    .find((name) => !settings.every((each) => object.kept?.mayGive(each, name) === true));
  return field && `it belongs to the field ${field}; state it in spec, and delete this setting`;
}

/** A field that the document omits may lose the value that a new object would get, or get one that it cannot express. */
function changedFields(
  { spec, kind, family }: MappedObject,
  before: unknown,
  { spec: after, unreadFields = {} }: KnownReading,
): readonly string[] {
  const { overridable = [] } = capabilitiesOf(family).get(kind) ?? {};
  return Object.keys(Object.assign({}, before, after)).filter((field) => {
    const isUnknown = field in unreadFields || overridable.includes(field);
    const isOmitted = valuesAt(spec, field).length === 0 && (valuesAt(after, field).length === 0 || isUnknown);
    return !isOmitted && !isSameSpec(valuesAt(before, field), valuesAt(after, field));
  });
}
