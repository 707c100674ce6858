/**
 * Puts a new document beside its siblings. It follows the document that has most in common with it, in this order of
 * importance: its devices, its tenant, its kind. Among equals, their names decide. Without a document for its device, or
 * a shared one of its kind, it gets the file that `tenure discover` would give it.
 */
import { isSelector } from "../../../model/device-selector.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import { slug } from "../../discovery/file-places.ts";
import type { InstanceDocument } from "../../documents/document-types.ts";
import type { NewDocument } from "../changes/document-change.ts";
import type { Directory } from "./directory.ts";

export interface Placed extends NewDocument {
  readonly name: string;
  /** A resource kind, or the name of a template. */
  readonly kind: string;
  readonly targets: readonly string[];
}

/** `tenure discover` gives each tenant such a file of its own. */
const TENANT_FILE = /(?:^|\/)tenants\/[^/]+$/u;

/** `tenants` is by service. */
export function placeDocument(directory: Directory, added: Placed, tenants: ReadonlyMap<string, string>): void {
  const scored = directory.instances.map((each) => ({ each, score: likeness(each, added, tenants) }));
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

/** 0 if the document is no sibling. */
function likeness(other: InstanceDocument, added: Placed, tenants: ReadonlyMap<string, string>): number {
  const targets = other.targets.map(({ name }) => name);
  const isOfKind = other.definition.name === added.kind;
  const hasDevices = targets.length === added.targets.length && targets.every((each) => added.targets.includes(each));
  const hasTenant = tenants.get(other.name) === added.tenant;
  const isSibling = isShared(added.targets)
    ? isShared(targets) && (isOfKind || (hasTenant && added.tenant !== undefined))
    : hasDevices;
  if (!isSibling || (!hasTenant && TENANT_FILE.test(other.position.source))) return 0;
  return 1 + Number(isOfKind) + 2 * Number(hasTenant) + 4 * Number(hasDevices && (isOfKind || !isShared(targets)));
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
