/** The resources that a device's configuration has. */
import { getOrCreate } from "../model/grouped.ts";
import { KINDS, capabilitiesOf } from "./families.ts";
import type { Found, ModelFamily, ReadRequest, Reading, Unread } from "./family.ts";
import { ConfigNode } from "./mapping/config-node.ts";
import { type Mapping, newMapping } from "./mapping/mapping.ts";
import { portView } from "./mapping/port-view.ts";
import type { StatusSubject } from "./status.ts";

export type DeviceConfig = Pick<Mapping, "schema" | "desired" | "bridgeIds">;

export type { Reading };

export function readResources(
  kind: string,
  family: ModelFamily,
  { names, ...device }: DeviceConfig & Pick<ReadRequest, "names">,
  providerConfig: unknown = {},
): Reading {
  const root = new ConfigNode(newMapping(device, true));
  const found = new Map<string, Found>();
  const unread: Unread[] = [];
  for (const each of capabilitiesOf(family).get(kind)?.read({ root, providerConfig, names }) ?? []) {
    if ("reason" in each) unread.push(each);
    else if (!found.has(resourceKey(kind, each.spec))) found.set(resourceKey(kind, each.spec), each);
    else unread.push({ ...subjectOf(kind, each.spec), nodes: each.nodes, reason: "the device has two of that name" });
  }
  return { found, unread };
}

/** Identifies an object among those of its kind. A VRF has one BGP process, whatever its AS number. */
export function resourceKey(kind: string, spec: unknown): string {
  return subjectKey(kind, subjectOf(kind, spec));
}

export function subjectKey(kind: string, { name, vrf = "" }: StatusSubject): string {
  return `${vrf} ${kind === "BGP" ? "" : kind === "Interface" ? name.replace(/\.0$/u, "") : name}`;
}

export function subjectOf(kind: string, spec: unknown): StatusSubject {
  const known = KINDS.get(kind);
  if (known === undefined) throw new RangeError(`unknown kind ${kind}`);
  return known.identify(spec);
}

/** Without `spec` if the family does not understand the object. */
export function objectIn(reading: Reading, kind: string, spec: unknown): ReturnType<typeof subjectIn> {
  return subjectIn(reading, kind, subjectOf(kind, spec));
}

export function subjectIn(
  { found, unread }: Reading,
  kind: string,
  subject: StatusSubject,
): (Partial<Found> & Partial<Unread>) | undefined {
  const key = subjectKey(kind, subject);
  return found.get(key) ?? unread.find((each) => subjectKey(kind, each) === key);
}

export type ResourceReader = (kind: string, providerConfig: unknown) => Reading;

/** For a configuration that does not change. With `wanted`, it may leave out other objects. */
export function cachedReader(
  family: ModelFamily,
  device: DeviceConfig,
  wanted?: readonly (StatusSubject & { readonly kind: string })[],
): ResourceReader {
  const readings = new Map<string, Reading>();
  return (kind, providerConfig) => {
    const key = JSON.stringify([kind, providerConfig]);
    return getOrCreate(readings, key, () => {
      const ports = capabilitiesOf(family).get(kind)?.ports;
      const names = wanted?.flatMap((each) => (each.kind === kind ? each.name : []));
      const desired = ports !== undefined && names ? portView(device.desired, ports, names) : device.desired;
      return readResources(kind, family, { ...device, desired, names: names && new Set(names) }, providerConfig);
    });
  };
}
