/**
 * Combines the wordings that a document needs on each of its devices. The unchanged devices keep it, or else the group
 * that overrides it least. Each other group gets a copy.
 *
 *     targets             sw1         sw2         result
 *     [sw1, sw2]          mtu 9000    mtu 9000    the document gets mtu 9000
 *     [sw1, sw2]          unchanged   mtu 9000    targets [sw1], and a copy NAME-sw2
 *     [role=access]       unchanged   gone        when: device != "sw2", because no selector excludes a name
 *     [role=access]       mtu 3000    mtu 9000    two copies, because a later device must get neither value
 */
import { isSelector, selects } from "../../../model/device-selector.ts";
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { slug } from "../../discovery/file-places.ts";
import {
  type DataMap,
  type Field,
  dataKey,
  interleaved,
  isList,
  isMap,
  isSameData,
  member,
  textMember,
  withMembers,
} from "../data/document-data.ts";
import type { PullDevice } from "../pull-sources.ts";
import type { Outcome } from "./document-change.ts";
import type { Wording } from "./read-device.ts";

export interface DeviceWording {
  readonly device: PullDevice;
  readonly wording: Wording;
  /** The document does not target the device yet. */
  readonly isNew: boolean;
  readonly isOverridden: boolean;
}

const NAME_LENGTH = 63;

/** `all` has each device on which the document has an object. */
export function combined(stored: DataMap, all: readonly DeviceWording[], taken: ReadonlySet<string>): Outcome {
  const staying = all.filter(({ wording }) => wording !== undefined);
  if (staying.length === 0) return { document: undefined, splits: [] };
  const groups = grouped(staying, ({ wording }) => dataKey(wording));
  const intact = (group: readonly DeviceWording[]): number => group.filter((each) => !each.isOverridden).length;
  const ranked = [...groups.values()].sort((a, b) => intact(b) - intact(a) || b.length - a.length);
  const kept = groups.get(dataKey(stored)) ?? ranked.find(([first]) => mayReplace(stored, first, staying)) ?? [];
  const document = kept[0]?.wording ?? stored;
  const leaving = all.flatMap((each) => (kept.includes(each) || each.isNew ? [] : each.device));
  const joining = kept.flatMap(({ device, isNew }) => (isNew ? device.name : []));
  const others = [...groups.values()].filter((group) => group !== kept);
  const splits = others.map((group) =>
    copyFor(
      group[0]?.wording ?? {},
      group.map(({ device }) => device.name),
      taken,
    ),
  );
  return { document: withTargets(document, leaving, joining), splits };
}

/** A selector also covers the devices that come later, so its document never gets a value that is one device's own. */
function mayReplace(stored: DataMap, own: DeviceWording | undefined, all: readonly DeviceWording[]): boolean {
  const targets = member(stored, "targets");
  const hasOnlyNames = isList(targets) && !targets.some((each) => typeof each === "string" && isSelector(each));
  const others = all.filter((each) => each !== own).map(({ wording }) => wording);
  return hasOnlyNames || isCommonChange(stored, own?.wording, others);
}

/** Whether the others agree with each value that differs from the stored one. Without others, no field may be new. */
function isCommonChange(stored: Field, next: Field, others: readonly Field[]): boolean {
  if (isSameData(stored, next)) return true;
  if (!isMap(stored) || !isMap(next))
    return others.length === 0 ? stored !== undefined : others.every((each) => isSameData(each, next));
  return Object.keys({ ...stored, ...next }).every((key) => {
    const theirs = others.map((each) => member(each, key));
    return isCommonChange(member(stored, key), member(next, key), theirs);
  });
}

export function withTargets(document: DataMap, leaving: readonly PullDevice[], joining: readonly string[]): DataMap {
  const written = member(document, "targets");
  if (!isList(written)) return excluding(document, leaving);
  const names = new Set(leaving.map(({ name }) => name));
  const others = written.filter((each) => typeof each === "string").filter((each) => !names.has(each));
  const selected = leaving.filter((device) => others.some((each) => isSelector(each) && selects(each, device)));
  const targets = interleaved(others, sortNaturally([...others, ...joining], String));
  return excluding({ ...document, targets }, selected);
}

function excluding(document: DataMap, devices: readonly PullDevice[]): DataMap {
  if (devices.length === 0) return document;
  return withCondition(document, devices.map(({ name }) => exclusionOf(name)).join(" && "));
}

export function withCondition(document: DataMap, added: string): DataMap {
  const condition = textMember(document, "when");
  const earlier = condition === "" ? [] : [/\|\||\?/u.test(condition) ? `(${condition})` : condition];
  const when = [...earlier, added].join(" && ");
  const keys = interleaved(Object.keys(document), ["targets", "when"]);
  return withMembers({}, { ...Object.fromEntries(keys.map((key) => [key, member(document, key)])), when });
}

export function copyFor(wording: DataMap, devices: readonly string[], taken: ReadonlySet<string>): DataMap {
  const targets = sortNaturally(devices, String);
  const numbered = (number: number): string => copyName(textMember(wording, "name"), targets[0] ?? "", number);
  let name = numbered(1);
  for (let number = 2; taken.has(name); number += 1) name = numbered(number);
  return withMembers(wording, { name, targets, when: undefined });
}

export function copyName(original: string, device: string, number = 1): string {
  const end = `-${slug(device).slice(0, 30)}${number === 1 ? "" : `-${String(number)}`}`;
  return slug(original.slice(0, NAME_LENGTH - end.length) + end);
}

/** Takes back the devices that left the document for a copy. */
export function rejoined(document: DataMap, devices: readonly PullDevice[]): DataMap {
  const exclusions = new Set(devices.map(({ name }) => exclusionOf(name)));
  const clauses = textMember(document, "when").split(" && ");
  const when = clauses.filter((each) => !exclusions.has(each)).join(" && ");
  const targets = [member(document, "targets")].flat().filter((each) => typeof each === "string");
  const joining = devices.flatMap((device) => (targets.some((each) => selects(each, device)) ? [] : device.name));
  return withTargets(withMembers(document, { when: when === "" ? undefined : when }), [], joining);
}

function exclusionOf(device: string): string {
  return `device != '${device}'`;
}
