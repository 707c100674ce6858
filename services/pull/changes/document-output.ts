/** Compiles a document for one device, to tell whether two wordings mean the same there. */
import { withoutIdentity } from "../../../codec/cli/line-identity.ts";
import type { DesiredItem } from "../../../model/item.ts";
import { isWithin } from "../../../model/path.ts";
import { entryPath } from "../../ownership/draft/list-order.ts";
import { withPauses } from "../../../model/steps.ts";
import { isSecretReference } from "../../compile/secret-reference.ts";
import type { Yield } from "../../compile/yield.ts";
import {
  type DiscoveryTarget,
  type ProofOptions,
  type Trial,
  compileTrials,
  readTrials,
} from "../../discovery/trials.ts";
import { waitingConditions } from "../../resources/conditions.ts";
import { expandResources } from "../../resources/expand-resources.ts";
import { objectKey } from "../../resources/predecessors.ts";
import type { ExpandedResource } from "../../resources/resource-edit.ts";
import { EXISTING_SECRET } from "../../../resources/mapping/config-node.ts";
import { type Data, type DataMap, dataText, mapMembers, withMembers } from "../data/document-data.ts";

/** It is never resolved. */
const NEW_SECRET = { secretRef: "env:SECRET" };

export function withSecrets(value: Data, secret: Data = EXISTING_SECRET): Data {
  return isSecretReference(value) ? secret : mapMembers(value, (each) => withSecrets(each, secret));
}

function trialsOf(document: DataMap, target: DiscoveryTarget, options: ProofOptions): readonly Trial[] {
  const content = withMembers(document, { name: undefined, targets: undefined, renamedFrom: undefined });
  const body = dataText(content);
  const read = readTrials({ kind: "", name: "", head: "", body, nodes: [] }, "pulled-document", target, options);
  return read.kind === "ok" ? read.value : [];
}

/** The `objectKey` of each resource that the document has on the device. */
export async function objectsOf(
  document: DataMap,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<readonly string[]> {
  return (await resourcesOf(document, target, options)).map(({ summary }) => objectKey(summary));
}

/** Empty if the document cannot be evaluated for the device. */
export async function resourcesOf(
  document: DataMap,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<readonly ExpandedResource[]> {
  const [trial] = trialsOf(document, target, options);
  const expanded = trial && (await withPauses(expandResources(trial.prepared, target), options.breathe));
  return expanded?.kind === "ok" ? expanded.value : [];
}

/**
 * Tells whether a document states the same nodes as `wanted`: on the device, and on the device without these nodes.
 * The second shows the fields that only a rebuild needs, such as the VRF that an interface is already in.
 */
export async function sameOutputTest(
  wanted: DataMap,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<(document: DataMap) => Promise<boolean>> {
  const onDevice = (document: DataMap): Promise<Output | undefined> => outputOf(withSecrets(document), target, options);
  const present = await onDevice(wanted);
  if (present === undefined) return () => Promise.resolve(false);
  const emptied = withoutNodes(target, present.owned);
  const anew = async (document: DataMap): Promise<string | undefined> =>
    (await outputOf(withSecrets(document, NEW_SECRET), emptied, options))?.text;
  const created = await anew(wanted);
  return async (document) =>
    (await onDevice(document))?.text === present.text && (created === undefined || (await anew(document)) === created);
}

/** The nodes that the document owns on the device. Undefined if it is refused or waits. */
export async function ownedBy(
  document: DataMap,
  target: DiscoveryTarget,
  options: ProofOptions,
): Promise<ReadonlySet<string> | undefined> {
  return (await outputOf(withSecrets(document), target, options))?.owned;
}

interface Output {
  /** Equal for documents that state the same nodes. Secrets count as equal. */
  readonly text: string;
  readonly owned: ReadonlySet<string>;
}

/** Undefined if the document is refused or waits. */
async function outputOf(document: Data, target: DiscoveryTarget, options: ProofOptions): Promise<Output | undefined> {
  const trials = trialsOf(document as DataMap, target, options);
  const compiled = trials.length === 0 ? undefined : await compileTrials(trials, target, options);
  const [put] = compiled?.kind === "ok" ? compiled.value.outputs : [];
  if (put === undefined || waitingConditions(put).length > 0) return undefined;
  const exists = (path: string): boolean => target.desired.items.has(path);
  const stated = (put.yields.get(target.id) ?? []).filter(({ implied, absent, text }) =>
    absent === true ? exists(text) : implied !== true,
  );
  const drops = (put.edits?.get(target.id) ?? []).flatMap((edit) => edit.drops).filter(exists);
  const lines = [...stated.map((each) => yieldText(each, target)), ...drops.map((path) => `drop ${path}`)];
  const owned = stated.flatMap(({ text, relation, absent }) => (relation === "owns" && absent !== true ? text : []));
  return { text: [...new Set(lines)].sort().join("\n"), owned: new Set(owned) };
}

function withoutNodes(target: DiscoveryTarget, roots: ReadonlySet<string>): DiscoveryTarget {
  const items = new Map<string, DesiredItem>();
  for (const [path, each] of target.desired.items) {
    if (isWithin(path, roots)) continue;
    const { item } = each;
    const isLeft = (key: string): boolean => !roots.has(entryPath(path, key));
    items.set(path, item.kind === "order" ? { ...each, item: { ...item, order: item.order.filter(isLeft) } } : each);
  }
  const links = target.desired.links.filter(({ path }) => items.has(path));
  return { ...target, desired: { ...target.desired, items, links } };
}

function yieldText({ text, schema, value, absent, relation, once, insert }: Yield, target: DiscoveryTarget): string {
  const path = withoutIdentity(text);
  if (target.isSecret(schema)) return path;
  return JSON.stringify([path, value?.kind === "plain" ? value.text : undefined, absent, relation, once, insert]);
}
