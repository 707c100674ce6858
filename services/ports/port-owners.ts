/** The services that state a port, and the one whose document an edit of the port changes. */
import { getOrCreate } from "../../model/grouped.ts";
import { parentPathText } from "../../model/path.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import type { PresentService } from "../discovery/owners.ts";
import type { DiscoveryTarget } from "../discovery/trials.ts";
import { INTERFACE, type Port, portName } from "./read-ports.ts";

export interface PortOwner {
  readonly service: string;
  /** `interface` and `native` are documents of these kinds. */
  readonly kind: "interface" | "native" | "template";
}

/** By port name. A LAG, ACL or OSPF document may own a node of a port, but has none of its fields, so it is no owner. */
export function portOwners(
  ports: readonly Port[],
  { services, desired }: DiscoveryTarget,
): ReadonlyMap<string, readonly PortOwner[]> {
  const owners = new Map<string, PortOwner[]>();
  const add = (port: string, owner: PortOwner): void => {
    const known = getOrCreate(owners, port, (): PortOwner[] => []);
    if (!known.some(({ service }) => service === owner.service)) known.push(owner);
  };
  const byNodes = new Map<string, PortOwner>();
  for (const service of services) {
    const owner = ownerOf(service);
    if (owner === undefined) continue;
    for (const { kind, name } of service.resources) if (kind === INTERFACE) add(portName(name), owner);
    if (owner.kind !== "interface") byNodes.set(service.name, owner);
  }
  const entries = new Map(ports.flatMap(({ name, nodes }) => nodes.slice(0, 1).map((path) => [path, name] as const)));
  for (const { service, relation, implied, path } of desired.links) {
    const owner = relation === "owns" && !implied ? byNodes.get(service) : undefined;
    const port = owner && innermost(entries, path);
    if (owner !== undefined && port !== undefined) add(port, owner);
  }
  return owners;
}

function ownerOf({ name: service, isResource, resources: [first] }: PresentService): PortOwner | undefined {
  if (!isResource) return { service, kind: "template" };
  if (first?.kind === INTERFACE) return { service, kind: "interface" };
  return first?.kind === NATIVE ? { service, kind: "native" } : undefined;
}

function innermost(entries: ReadonlyMap<string, string>, path: string): string | undefined {
  for (let at = path; at !== "/"; at = parentPathText(at)) if (entries.has(at)) return entries.get(at);
  return undefined;
}

/** Undefined for a port that gets a new document. */
export function documentOwner(owners: readonly PortOwner[]): string | undefined {
  return owners.find(({ kind }) => kind === "interface")?.service;
}

/** Why no edit can change the port's one document, or give it a first one. */
export function editObstacle({ unread }: Port, owners: readonly PortOwner[]): string | undefined {
  if (unread !== undefined) return `it cannot be read as an Interface: ${unread}`;
  const documents = owners.filter(({ kind }) => kind === "interface").map(({ service }) => service);
  if (documents.length > 1) return `it has several Interface documents: ${documents.join(", ")}`;
  const [other] = owners;
  if (documents.length === 1 || other === undefined) return undefined;
  return `it belongs to service ${other.service}, ${other.kind === "template" ? "of a template" : "a Native document"}`;
}
