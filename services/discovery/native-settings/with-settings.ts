/**
 * Adds to each portable document the settings of its object that no field gives.
 *
 * A value is carried if no document states it on this device, and none would write it on an empty one. So `family iso`,
 * which ISIS writes, stays out of an Interface, and `family mpls` goes in. A setting that a put would refuse on either
 * device is left out, and is then named as omitted.
 */
import { appendTo } from "../../../model/grouped.ts";
import { isWithin, parentPathText, pathsAndAncestors } from "../../../model/path.ts";
import { sameText } from "../../../model/value.ts";
import { KINDS } from "../../../resources/families.ts";
import type { DeviceConfig } from "../../../resources/read-resources.ts";
import type { Yield } from "../../compile/yield.ts";
import { itemValue } from "../../ownership/draft/assert-yields.ts";
import { SubmissionView } from "../../resources/desired-view.ts";
import { mapSettings } from "../../resources/native/map-settings.ts";
import { isWritten } from "../../../resources/mapping/is-written.ts";
import type { Notations } from "../notation/find-notations.ts";
import { type Proof, prove } from "../prove.ts";
import { outputsOf, withItems } from "../rebuild.ts";
import { type PresentObject, type ReadObject, resourceCandidate, withoutFields } from "../resource-candidates.ts";
import type { Survey } from "../survey.ts";
import type { Candidate, ProofOptions } from "../trials.ts";
import { type FoundSetting, type Leftover, foundSettings } from "./found-settings.ts";
import { settingLines } from "./setting-lines.ts";
import { type SettingOwners, objectId } from "./setting-owners.ts";

type Document = Proof["proved"][number];

export interface PortableObjects {
  /** Of all kinds. */
  readonly readable: readonly ReadObject[];
  readonly owners: SettingOwners;
  readonly notations: Notations;
}

interface Unstated extends Leftover {
  readonly document: Document;
}

/** Also adds the notations. */
export async function withSettings(
  documents: readonly Document[],
  objects: PortableObjects,
  survey: Survey,
  options: ProofOptions,
): Promise<readonly Document[]> {
  const natives = await nativeTexts(documents, objects, survey, options);
  const candidates = documents.flatMap((document): Candidate | [] => {
    const native = natives.get(idOf(document)) ?? "";
    const notation = objects.notations.texts.get(idOf(document)) ?? "";
    // Settings change what the object does, so they are kept rather than a notation.
    const [body, ...leaner] = new Set([native + notation, native, notation, ""].map((text) => document.body + text));
    return body === undefined || leaner.length === 0 ? [] : { ...document, body, leaner, fallback: document.body };
  });
  const { proved } = await prove(candidates, survey.target, options);
  const completed = new Map(proved.map((each) => [idOf(each), each]));
  return documents.map((each) => completed.get(idOf(each)) ?? each);
}

/** By `objectId`. */
async function nativeTexts(
  documents: readonly Document[],
  objects: PortableObjects,
  survey: Survey,
  options: ProofOptions,
): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>();
  const unstated = unstatedValues(documents, objects, survey);
  if (unstated.length === 0) return texts;
  const { fresh } = objects.notations;
  const undocumented = await undocumentedYields(documents, objects.readable, survey, options);
  const isFree = freeValueTest(fresh, undocumented, survey);
  // A setting may keep a mapping from adding a node, such as the metric of a disabled IS-IS level. So that holds no setting.
  const supporting = [...fresh.values()].flat().filter(({ text }) => survey.target.desired.items.has(text));
  const yields = [...documents.flatMap(({ stated }) => stated), ...undocumented, ...supporting];
  const covered = pathsAndAncestors([
    ...yields.filter(isLasting).map(({ text }) => text),
    ...survey.owned,
    ...objects.readable.flatMap(({ nodes }) => nodes[0] ?? []),
    // A setting states the entry around the parts of interfaces, such as a DHCP relay group, which no field may create.
    ...objects.owners.roots.map((root) => {
      const parent = parentPathText(root);
      return objects.owners.parts.has(root) && parent.endsWith("]") ? parentPathText(parent) : parent;
    }),
  ]);
  const accepted = settingCheck(fresh, survey);
  for (const each of unstated) {
    await options.breathe();
    const values = each.values.filter((path) => isFree(path, each.object));
    const settings = accepted(foundSettings({ ...each, values }, covered, survey), each);
    if (settings.length > 0) texts.set(idOf(each.document), nativeText(survey.source.family.name, settings));
  }
  return texts;
}

function nativeText(family: string, settings: readonly FoundSetting[]): string {
  const lines = settingLines(settings.map(({ written }) => written));
  return `native:\n${[`${family}:`, ...lines].map((line) => `  ${line}\n`).join("")}`;
}

function idOf({ kind, nodes }: Pick<Candidate, "kind" | "nodes">): string {
  return objectId(kind, nodes[0]);
}

/** A mapping only preserves a node that it writes `once`, such as the counter of a filter entry. */
function isLasting({ absent, once }: Yield): boolean {
  return absent !== true && once !== true;
}

/** A mapping keeps the value of a leaf that it chooses, but no field shows it. */
function isOfFields(each: Yield): boolean {
  return isLasting(each) && each.chosen !== true;
}

/** For each document that has any: the values in its object that neither it needs, nor a document or service owns. */
function unstatedValues(
  documents: readonly Document[],
  { readable, owners }: PortableObjects,
  { values, owned, withheld }: Survey,
): readonly Unstated[] {
  const lasting = documents.flatMap(({ stated }) => stated.filter(isOfFields));
  const taken = pathsAndAncestors([...owned, ...lasting.filter(isWritten).map(({ text }) => text)]);
  const byOwner = new Map<PresentObject, string[]>();
  for (const path of values.keys()) {
    if (taken.has(path) || withheld(path) !== undefined) continue;
    for (const owner of owners.allOf(path)) appendTo(byOwner, owner, path);
  }
  const documentOf = new Map(documents.map((each) => [idOf(each), each]));
  const objectOf = new Map(readable.map((each) => [idOf(each), each]));
  return [...byOwner].flatMap(([{ kind, nodes }, paths]): Unstated | [] => {
    const id = objectId(kind, nodes[0]?.text);
    const document = documentOf.get(id);
    const object = objectOf.get(id);
    if (document === undefined || object === undefined) return [];
    const needed = new Set(document.stated.filter(isOfFields).map(({ text }) => text));
    const copied = new Set(object.copied);
    const open = paths.filter((path) => !needed.has(path) && !isWithin(path, copied));
    return open.length === 0 ? [] : { document, object, nodes, values: open };
  });
}

/** The objects of kinds that were not asked for keep their nodes, so that a search by kind gives the same documents. */
async function undocumentedYields(
  documents: readonly Document[],
  readable: readonly ReadObject[],
  { target }: Survey,
  options: ProofOptions,
): Promise<readonly Yield[]> {
  const ids = new Set(documents.map(idOf));
  const writers = readable.filter((each) => !ids.has(idOf(each))).map(resourceCandidate);
  const all = await outputsOf({ writers, others: [] }, withItems(target, target.desired.items), options);
  return all.flatMap(({ yields }) => yields).filter((each) => isWritten(each) && isLasting(each));
}

/** An object may also carry a leaf to which only it would give another value. */
function freeValueTest(
  fresh: ReadonlyMap<ReadObject, readonly Yield[]>,
  undocumented: readonly Yield[],
  { values }: Survey,
): (path: string, object: ReadObject) => boolean {
  const writers = new Map<string, (Pick<Yield, "value"> & { readonly object: ReadObject })[]>();
  for (const [object, yields] of fresh)
    for (const { text, value } of yields.filter(isWritten)) appendTo(writers, text, { object, value });
  const taken = pathsAndAncestors([
    ...undocumented.map(({ text }) => text),
    ...[...writers.keys()].map(parentPathText),
  ]);
  return (path, object) => {
    const item = values.get(path);
    const present = item && itemValue(item);
    const differs = (value: Yield["value"]): boolean =>
      value?.kind === "plain" && present?.kind === "plain" && !sameText(value, present);
    return !taken.has(path) && (writers.get(path) ?? []).every((each) => each.object === object && differs(each.value));
  };
}

/** Gives the settings that a put accepts on this device, and on an empty one if it accepts the fields there. */
function settingCheck(
  fresh: ReadonlyMap<ReadObject, readonly Yield[]>,
  { source, target: { readings } }: Survey,
): (settings: readonly FoundSetting[], unstated: Unstated) => readonly FoundSetting[] {
  const { family, providerConfig } = source;
  const { schema } = source.config;
  const rebuilt = new SubmissionView(schema, { items: new Map(), links: [] });
  rebuilt.add([...fresh.values()].flat());
  return (settings, { object, document, nodes }) => {
    if (settings.length === 0) return [];
    const { kind } = object;
    const spec = withoutFields(object.spec, object.redundant ?? []);
    const stored = withStatedBridge(source.config, kind, spec);
    const subject = { family, providerConfig, readings, kind, spec };
    const here = mapSettings(settings, { config: stored, yields: document.stated, present: nodes, ...subject })
      .filter(({ errors, objection }) => errors.length === 0 && objection === undefined)
      .map(({ setting }) => setting);
    const yields = fresh.get(object) ?? [];
    if (yields.length === 0) return here;
    const config = { ...stored, desired: rebuilt };
    // Its errors would only be about secrets, which an empty device lacks.
    return mapSettings(here, { config, yields, present: undefined, ...subject })
      .filter(({ objection, holder }) => objection === undefined && (holder === undefined || rebuilt.has(holder)))
      .map(({ setting }) => setting);
  };
}

/** An object is read without the ports whose tags identify its bridge. In a put, the document does that. */
function withStatedBridge(config: DeviceConfig, kind: string, spec: unknown): DeviceConfig {
  const bridge = KINDS.get(kind)?.statedBridge?.(spec);
  return bridge === undefined || config.bridgeIds?.get(bridge.name) === bridge.vlan
    ? config
    : { ...config, bridgeIds: new Map(config.bridgeIds).set(bridge.name, bridge.vlan) };
}
