/**
 * Puts a new document beside its siblings. It follows the document that has most in common with it, in this order of
 * importance: its devices, its tenant, its kind. Among equals, their names decide. It joins only a file of its device,
 * its tenant or its sort of object. Otherwise it gets the file that `tenure discover` would give it.
 */
import { isSelector } from "../../../model/device-selector.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import { slug } from "../../discovery/file-places.ts";
import type { InstanceDocument } from "../../documents/document-types.ts";
import type { NewDocument } from "../changes/document-change.ts";
import { type DataMap, fieldAt, isList, textMember } from "../data/document-data.ts";
import type { Directory } from "./directory.ts";

export interface Placed extends NewDocument {
  readonly name: string;
  /** A resource kind, or the name of a template. */
  readonly kind: string;
  readonly targets: readonly string[];
  readonly data: DataMap;
}

/** `tenure discover` gives each tenant such a file of its own. */
const TENANT_FILE = /(?:^|\/)tenants\/[^/]+$/u;

/** `tenants` is by service. */
export function placeDocument(directory: Directory, added: Placed, tenants: ReadonlyMap<string, string>): void {
  const sorts = nativeSorts(added.data);
  const isOfSort = (other: InstanceDocument): boolean =>
    other.definition.name === added.kind &&
    (added.kind !== NATIVE || nativeSorts(directory.dataOf(other)).some((sort) => sorts.includes(sort)));
  const scored = directory.instances.map((each) => ({ each, score: likeness(each, added, tenants, isOfSort) }));
  const best = scored.reduce((most, { score }) => Math.max(most, score), 0);
  const siblings = scored.flatMap(({ each, score }) => (score === best && best > 0 ? each : []));
  const isOfKind = siblings[0]?.definition.name === added.kind;
  const compare = (a: string, b: string): number => compareNatural(objectName(a, added), objectName(b, added));
  const earlier = isOfKind ? siblings.filter(({ name }) => compare(name, added.name) < 0) : [];
  const sibling = earlier.sort((a, b) => compare(a.name, b.name)).at(-1) ?? siblings.at(-1);
  if (sibling === undefined) directory.addTo(discoveryRoot(directory) + added.path, added.name, added.text);
  else directory.addAfter(sibling, added.name, added.text);
}

/** Without the device at its end, which would sort `port-1-1-sw1` before `port-1-sw1`. */
function objectName(service: string, { targets: [device = ""] }: Placed): string {
  const end = `-${slug(device)}`;
  return service.endsWith(end) ? service.slice(0, -end.length) : service;
}

/** 0 if the document is no sibling. `isOfSort` may parse the document, so it is asked last. */
function likeness(
  other: InstanceDocument,
  added: Placed,
  tenants: ReadonlyMap<string, string>,
  isOfSort: (other: InstanceDocument) => boolean,
): number {
  const targets = other.targets.map(({ name }) => name);
  const hasDevices = targets.length === added.targets.length && targets.every((each) => added.targets.includes(each));
  const hasTenant = tenants.get(other.name) === added.tenant;
  const file = other.position.source;
  if (!(isShared(added.targets) ? isShared(targets) : hasDevices) || (!hasTenant && TENANT_FILE.test(file))) return 0;
  const isOfKind = other.definition.name === added.kind;
  const isItsFile = isFileOf(file, added) || (hasTenant && added.tenant !== undefined);
  if (!isItsFile && !isOfSort(other)) return 0;
  return 1 + Number(isOfKind) + 2 * Number(hasTenant) + 4 * Number(hasDevices && (isOfKind || !isShared(targets)));
}

/** The file that `tenure discover` would give it, or one with the name of its device. `sw1.2.yaml` continues `sw1.yaml`. */
function isFileOf(file: string, { path, targets }: Placed): boolean {
  const stemOf = (each: string): string => slug(each.replace(/^.*\/|(?:\.\d+)?\.\w+$/gsu, ""));
  return stemOf(file) === stemOf(path) || (!isShared(targets) && stemOf(file) === slug(targets[0] ?? ""));
}

/** The paths of its subtrees, without modules and keys. All Native documents have one kind, whatever they configure. */
function nativeSorts(data: DataMap): readonly string[] {
  const subtrees = fieldAt(data, ["spec", "subtrees"]);
  const paths = isList(subtrees) ? subtrees.map((each) => textMember(each, "path")) : [];
  return paths.map((path) => path.replace(/\[(?:'[^']*'|"[^"]*"|[^\]'"])*\]|(?<=\/)[\w.-]+:/gu, ""));
}

function isShared(targets: readonly string[]): boolean {
  return targets.length > 1 || targets.some(isSelector);
}

/** The subdirectory that an earlier discovery wrote to, with a final slash. */
function discoveryRoot({ instances }: Directory): string {
  const roots = instances.flatMap(
    ({ position }) => /^(?:.*\/)?(?=(?:devices|shared|tenants)\/[^/]+$)/su.exec(position.source)?.[0] ?? [],
  );
  return roots[0] ?? "";
}
