/** Finds resource documents in three rounds: portable objects, Native ones for the other objects, and then the rest. */
import { grouped } from "../../model/grouped.ts";
import { isWithin, pathsAndAncestors } from "../../model/path.ts";
import { counted } from "../../plan/text/value-text.ts";
import { KINDS } from "../../resources/families.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { isWritten } from "../../resources/mapping/is-written.ts";
import { type EmptyDeviceOutput, emptyDeviceOutput } from "./empty-device.ts";
import { type Skipped, type UnreadField, subjectText } from "./findings.ts";
import { featureObjects, nativeCandidates } from "./native-candidates.ts";
import { SettingOwners } from "./native-settings/setting-owners.ts";
import { withSettings } from "./native-settings/with-settings.ts";
import { type Notations, findNotations } from "./notation/find-notations.ts";
import { type Proof, prove } from "./prove.ts";
import {
  type PresentObject,
  type ReadObject,
  type ReadObjects,
  readObjects,
  resourceCandidate,
} from "./resource-candidates.ts";
import { isTemplate, pathsDownTo } from "./rest-areas.ts";
import { restCandidates } from "./rest-candidates.ts";
import type { Survey } from "./survey.ts";
import type { ProofOptions } from "./trials.ts";

export interface FoundResources extends Proof {
  readonly unreadFields: readonly UnreadField[];
  /** Paths of the nodes in the documents' notations. */
  readonly noted: readonly string[];
  /** Of all kinds, also those that were not asked for. */
  readonly objects: readonly PresentObject[];
  readonly readable: readonly ReadObject[];
}

/** Without `kinds`, all are searched. The kind Native stands for the features that no kind covers, and for the rest. */
export async function discoverResources(
  survey: Survey,
  kinds: readonly string[] | undefined,
  options: ProofOptions,
): Promise<FoundResources> {
  const { target, source } = survey;
  const isWanted = (kind: string): boolean => kinds?.includes(kind) ?? true;
  // Objects of the other kinds are read too, because they may lie within those that were asked for.
  const all: ReadObjects[] = [];
  const wanted: ReadObjects[] = [];
  for (const kind of KINDS.keys()) {
    await options.breathe();
    const read = readObjects(kind, source);
    all.push(read);
    if (isWanted(kind)) wanted.push(read);
  }
  const features = featureObjects(source);
  const present = [...all.flatMap((each) => each.present), ...features];
  const readable = all.flatMap((each) => each.objects);
  const inTemplates = isWanted(NATIVE) ? objectsInTemplates(present, readable, survey) : new Set<PresentObject>();
  const objects = present.filter((each) => !inTemplates.has(each));

  const documents = new Map(readable.map((object) => [object, resourceCandidate(object)]));
  const candidates = [...documents.values()].filter(({ kind }) => isWanted(kind));
  const onEmptyDevice = emptyDeviceOutput(documents, survey, options);
  options.onStep?.(`verifying ${counted(candidates.length, "object")}`);
  const fields = await prove(candidates, target, options);
  const owners = new SettingOwners(objects, readable, survey);
  options.onStep?.("finding notations");
  const notations = await findNotations({ documents: fields.proved, objects, onEmptyDevice }, survey);
  options.onStep?.("finding native settings");
  const portable = {
    ...fields,
    proved: await withSettings(fields.proved, { readable, owners, notations }, survey, options),
  };
  options.onStep?.("verifying Native documents");
  const uncovered = isWanted(NATIVE) ? features.map(uncoveredFeature) : [];
  const skipped = [...wanted.flatMap((each) => each.skipped), ...uncovered, ...portable.skipped];
  const found = await withNative(
    { proved: portable.proved, skipped },
    { present, inTemplates, parts: owners.parts },
    survey,
    options,
  );
  const rest = isWanted(NATIVE)
    ? await proveRest({ objects, readable, owners, found, onEmptyDevice, fresh: notations.fresh }, survey, options)
    : undefined;
  return {
    proved: [...found.proved, ...(rest?.proved ?? [])],
    skipped: [...found.skipped, ...(rest?.skipped ?? [])],
    unreadFields: wanted.flatMap((each) => each.unreadFields),
    noted: notations.used,
    objects,
    readable,
  };
}

function uncoveredFeature({ kind, name }: PresentObject): Skipped {
  return { kind, name, reason: "unread", message: `no kind covers ${kind}` };
}

/** The unread objects that exist only in a configuration group. The group's document holds them. */
function objectsInTemplates(
  present: readonly PresentObject[],
  readable: readonly ReadObject[],
  { source }: Survey,
): ReadonlySet<PresentObject> {
  const entries = new Set(readable.map(({ nodes }) => nodes[0]));
  const isInTemplate = (path: string): boolean => pathsDownTo(path).some((step) => isTemplate(step, source.family));
  return new Set(present.filter(({ nodes: [entry] }) => entry && isInTemplate(entry.text) && !entries.has(entry.text)));
}

interface Objects {
  readonly present: readonly PresentObject[];
  /** These need no document of their own. */
  readonly inTemplates: ReadonlySet<PresentObject>;
  /** The entries that belong to an interface, wherever they are. */
  readonly parts: ReadonlySet<string>;
}

/** Tries a Native document for each skipped object. */
async function withNative(
  { proved, skipped }: Proof,
  { present: objects, inTemplates, parts }: Objects,
  survey: Survey,
  options: ProofOptions,
): Promise<Proof> {
  const { target, withheld } = survey;
  const bySubject = new Map([...grouped(objects, subjectText)].map(([key, all]) => [key, [...all]]));
  // Of two objects with one name, the one that was not read comes first.
  const objectOf = new Map(skipped.map((each) => [each, bySubject.get(subjectText(each))?.shift()]));
  const wanted = new Map<PresentObject, readonly string[]>();
  for (const [{ reason, message, obstacles = [message] }, object] of objectOf)
    if (object !== undefined && !inTemplates.has(object) && reason !== "owned" && reason !== "error")
      wanted.set(object, obstacles);
  const isWithheld = (path: string): boolean => withheld(path) !== undefined;
  const owned = new Set([
    ...heldByDocuments(proved, survey),
    ...[...survey.owned].filter((path) => isWithin(path, parts)),
  ]);
  const candidates = nativeCandidates({ objects, wanted, owned, isWithheld }, target);
  const native = await prove(candidates, target, options);
  const covered = new Set([...proved, ...native.proved].map(({ nodes }) => nodes[0]));
  for (const { nodes } of [...inTemplates, ...heldAsParts([...wanted.keys()], parts, owned, survey)])
    covered.add(nodes[0]?.text);
  const refusals = new Map(native.skipped.map((each) => [subjectText(each), each]));
  return {
    proved: [...proved, ...native.proved],
    skipped: skipped.flatMap((each): Skipped | [] => {
      if (each.reason !== "owned" && covered.has(objectOf.get(each)?.nodes[0]?.text ?? "")) return [];
      const refusal = refusals.get(subjectText(each));
      if (refusal === undefined) return each;
      return refusal.reason === "owned"
        ? refusal
        : { ...each, message: `${each.message}; as Native: ${refusal.message}` };
    }),
  };
}

/** Those that have nothing but parts of interfaces, such as an RSVP without settings of its own. */
function heldAsParts(
  objects: readonly PresentObject[],
  parts: ReadonlySet<string>,
  owned: ReadonlySet<string>,
  { values }: Survey,
): readonly PresentObject[] {
  if (objects.length === 0 || parts.size === 0) return [];
  const holders = pathsAndAncestors([...parts]);
  const open = pathsAndAncestors([...values.keys()].filter((path) => !owned.has(path)));
  return objects.filter(({ nodes }) => nodes.every(({ text }) => holders.has(text) && !open.has(text)));
}

function heldByDocuments(documents: Proof["proved"], { heldBy }: Survey): ReadonlySet<string> {
  const stated = documents.flatMap((each) => each.stated);
  return heldBy(stated.map(({ text, relation }) => ({ path: text, relation })));
}

interface Covered {
  readonly objects: readonly PresentObject[];
  readonly readable: readonly ReadObject[];
  readonly owners: SettingOwners;
  readonly found: Proof;
  readonly onEmptyDevice: EmptyDeviceOutput;
  readonly fresh: Notations["fresh"];
}

/**
 * Leaves out the supporting configuration of the kinds, such as the Junos `device-count` of a LAG. A Native document that
 * owned it would conflict with the resource on an empty device, and with later resources that must change it.
 * An adopted resource does not state that configuration, so it is found by compiling the resources for an empty device.
 */
async function proveRest(
  { objects, readable, owners, found, onEmptyDevice, fresh }: Covered,
  survey: Survey,
  options: ProofOptions,
): Promise<Proof> {
  const { target, owned } = survey;
  const portable = new Set(readable.flatMap(({ nodes }) => nodes));
  await options.breathe();
  const isStray = (path: string): boolean => owners.isStray(path);
  if (onEmptyDevice.others().length === 0 && ![...survey.values.keys()].some(isStray))
    return { proved: [], skipped: [] };
  const supporting = [...fresh.values()]
    .flat()
    .filter(isWritten)
    .map(({ text }) => text);
  const subtrees = new Set([...portable, ...unsharedNodes(objects)]);
  const written = new Set([...supporting, ...heldByDocuments(found.proved, survey)]);
  return prove(restCandidates(survey, { subtrees, isStray, written, owned }), target, options);
}

/** The Native document of an object has no node that it shares with another, such as a next-hop group. */
function unsharedNodes(objects: readonly PresentObject[]): readonly string[] {
  const nodes = objects.flatMap((each) => each.nodes);
  const users = grouped(nodes, ({ text }) => text);
  return objects.flatMap((each) =>
    each.nodes.flatMap(({ text }, at) => (at === 0 || users.get(text)?.length === 1 ? text : [])),
  );
}
