/** Counts the values that the discovered documents give an empty device, and names the others. */
import { withoutIdentity } from "../../codec/cli/line-identity.ts";
import type { Item } from "../../model/item.ts";
import { isWithin, listPathText, parentPathText, pathsAndAncestors } from "../../model/path.ts";
import { isWritten } from "../../resources/mapping/is-written.ts";
import type { DesiredDevice, ServiceLink } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { optionalValuesEqual } from "../ownership/draft/device-draft.ts";
import { configValues, hasDefaultValue } from "./config-values.ts";
import { type RestNode, type RestReason, type Share, subjectText } from "./findings.ts";
import type { Proof } from "./prove.ts";
import type { Rebuilt, Start } from "./rebuild.ts";
import type { PresentObject } from "./resource-candidates.ts";
import { pathsDownTo } from "./rest-areas.ts";
import { type MissingValue, restNodes } from "./rest-nodes.ts";
import type { StoredDocuments } from "./stored-documents.ts";
import type { ValueSurvey } from "./survey.ts";
import type { ProofOptions } from "./trials.ts";

export interface Documents extends Proof {
  /** With or without a document. */
  readonly objects: readonly PresentObject[];
  /** Those of `proved` that no file gets, although no service is known to state the same values. */
  readonly displaced: Proof["proved"];
  /** The existing services whose values count as `inFiles`. Default: none. */
  readonly isInFiles?: (service: string) => boolean;
}

export interface StartOptions extends ProofOptions {
  /** Without them, no existing service can be put. */
  readonly stored?: StoredDocuments | undefined;
}

/**
 * The documents of the existing services are put too, because an adopted resource only depends on many nodes that it
 * would create. The empty device starts with lines such as `version`, and with the nodes of any service that cannot be put.
 */
export async function startOf(survey: ValueSurvey, options: StartOptions): Promise<Start> {
  const { target, heldBy, withheld } = survey;
  const { items, links } = target.desired;
  const stored = (await options.stored?.trialsOn(target, options)) ?? [];
  const names = new Set(stored.map(({ name }) => name));
  const kept = links.filter((link) => !names.has(link.service) && hasItsValue(link, items));
  const serviceNodes = pathsAndAncestors([...heldBy(kept)]);
  const isBuiltIn = (path: string): boolean => parentPathText(path) === "/" && withheld(path)?.reason === "reserved";
  return { stored, items: new Map([...items].filter(([path]) => serviceNodes.has(path) || isBuiltIn(path))) };
}

/** False if the node was overridden or deleted. */
function hasItsValue({ path, value }: ServiceLink, items: DesiredDevice["items"]): boolean {
  const item = items.get(path)?.item;
  return item !== undefined && (value === undefined || optionalValuesEqual(value, itemValue(item)));
}

export function shareOf(documents: Documents, rebuilt: Rebuilt, survey: ValueSurvey): Share {
  const { target, withheld, schemaOf } = survey;
  const { isInFiles = () => false } = documents;
  const rebuiltItems = new Map(rebuilt.items.map((item) => [item.path, item]));

  const values = [...survey.values.values()].filter(({ path }) => withheld(path)?.reason !== "reserved");
  const unwritten = unwrittenNodes(documents);
  const secrets = referencedSecrets(rebuilt, target.desired);
  const isRebuilt = (item: Item): boolean => isSame(item, rebuiltItems.get(item.path)) || isWithin(item.path, secrets);
  const missing = new Set(values.filter((item) => unwritten.has(item.path) || !isRebuilt(item)));
  const ofFiles = nodesOfServices(isInFiles, rebuilt, target.desired);
  const ofOthers = nodesOfServices((service) => !isInFiles(service), rebuilt, target.desired);
  const owned = values.filter((item) => !missing.has(item) && ofOthers.has(item.path) && !ofFiles.has(item.path));
  const held = pathsAndAncestors(values.flatMap((item) => (missing.has(item) ? [] : item.path)));
  const rest = restNodes([...missing].map(causeFinder({ documents, survey, rebuilt, rebuiltItems, unwritten })), held);
  const named = new Set(rest.map(({ path }) => path));
  // The content of an unmanaged node is not read, so the node counts once.
  const unread = [...new Set(target.unmanaged)].filter((path) => !named.has(path));

  const present = pathsAndAncestors([...target.desired.items.keys()].map(withoutIdentity));
  const added = [...configValues(rebuilt.items, schemaOf).values()]
    .filter((item) => !present.has(withoutIdentity(item.path)) && !hasDefaultValue(item, schemaOf(item.path)))
    .map(({ path }) => path);
  return {
    values: values.length + unread.length,
    inFiles: values.length - owned.length - missing.size,
    owned: owned.length,
    rest: [...rest, ...unread.map((path): RestNode => ({ path, reason: "unmanaged", values: 1 }))],
    added,
  };
}

/** The nodes that these services own on the device, or write on the empty one. */
function nodesOfServices(
  isWanted: (service: string) => boolean,
  { stored }: Rebuilt,
  { links }: DesiredDevice,
): ReadonlySet<string> {
  const owned = links.filter((link) => isWanted(link.service) && isWritten(link));
  const written = [...stored].flatMap(([service, { yields }]) => (isWanted(service) ? yields.filter(isWritten) : []));
  return pathsAndAncestors([...owned.map(({ path }) => path), ...written.map(({ text }) => text)]);
}

/** The secrets that services give by a reference other than `existing`. For a CLI line, that is its whole entry. */
function referencedSecrets({ stored }: Rebuilt, { items, links }: DesiredDevice): ReadonlySet<string> {
  const paths = links
    .filter((link) => link.value?.kind === "sealed" && isWritten(link) && hasItsValue(link, items))
    .filter(({ service }) => stored.get(service)?.failure === undefined)
    .map(({ path }) => path);
  return new Set(paths.map((path) => (withoutIdentity(path) === path ? path : parentPathText(path))));
}

/** The nodes that only the displaced documents state. The rebuild includes those, because others may wait for them. */
function unwrittenNodes({ proved, displaced }: Documents): ReadonlySet<string> {
  const nodes = new Set<string>();
  for (const document of displaced) {
    const subtrees = new Set(document.nodes);
    for (const each of document.stated) if (isWritten(each) || isWithin(each.text, subtrees)) nodes.add(each.text);
  }
  const others = nodes.size === 0 ? [] : proved.filter((each) => !displaced.includes(each));
  for (const { text } of others.flatMap(({ stated }) => stated.filter(isWritten))) nodes.delete(text);
  return nodes;
}

/** No secret is resolved, so none is the same. */
function isSame(item: Item, rebuilt: Item | undefined): boolean {
  if (rebuilt === undefined) return false;
  const value = itemValue(item);
  const other = itemValue(rebuilt);
  return value === undefined || (value.kind === "plain" && other?.kind === "plain" && value.text === other.text);
}

interface Comparison {
  readonly documents: Documents;
  readonly survey: ValueSurvey;
  readonly rebuilt: Rebuilt;
  readonly rebuiltItems: ReadonlyMap<string, Item>;
  readonly unwritten: ReadonlySet<string>;
}

function causeFinder({
  documents,
  survey,
  rebuilt,
  rebuiltItems,
  unwritten,
}: Comparison): (missing: Item) => MissingValue {
  const failures = new Map<string, string | undefined>();
  for (const document of documents.proved)
    for (const { text, relation } of document.stated)
      if (relation === "owns") failures.set(text, failures.get(text) ?? rebuilt.failures.get(document));
  for (const { path, relation, service } of survey.target.desired.links)
    if (relation === "owns") failures.set(path, failures.get(path) ?? rebuilt.stored.get(service)?.failure);
  const hasDocument = documentedSubtrees(documents);

  const reasonOf = (item: Item): RestReason => {
    const node = survey.schemaOf(item.path);
    if (node !== undefined && survey.target.isSecret(node)) return "secret";
    if (unwritten.has(item.path)) return "no-document";
    if (failures.get(item.path) !== undefined) return "refused";
    if (rebuiltItems.has(item.path)) return "differs";
    if (hasDefaultValue(item, node)) return "default";
    if (failures.has(item.path)) return "differs";
    const object = pathsDownTo(item.path)
      .filter((step) => hasDocument.has(step))
      .at(-1);
    return object !== undefined && hasDocument.get(object) === true ? "no-field" : "no-document";
  };
  return (item) => {
    const withheld = survey.withheld(item.path);
    if (withheld !== undefined)
      return { path: withheld.root, reason: withheld.reason === "secret" ? "secret" : "unmanaged" };
    const reason = reasonOf(item);
    const path = item.kind === "leaf-list-entry" ? listPathText(item.path) : item.path;
    return { path, reason, ...(reason === "refused" && { message: failures.get(item.path) }) };
  };
}

/** For each subtree of an object: whether the object has a document or a service. */
function documentedSubtrees({ objects, skipped }: Documents): ReadonlyMap<string, boolean> {
  const lacking = new Set(skipped.filter(({ reason }) => reason !== "owned").map(subjectText));
  return new Map(objects.flatMap((each) => each.nodes.map(({ text }) => [text, !lacking.has(subjectText(each))])));
}
