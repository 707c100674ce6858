/** Existing OpenConfig configuration, written without the `config` copies of list keys. */
import { expect } from "vitest";
import type { Schema } from "../../../model/schema.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { ResourceLab, resource } from "./lab.ts";

export const MAIN = "/network-instances/network-instance[name='DEFAULT']";
export const BGP = `${MAIN}/protocols/protocol[identifier='openconfig-policy-types:BGP'][name='BGP']/bgp`;
export const PEER = `${BGP}/neighbors/neighbor[neighbor-address='10.1.1.2']`;
export const family = (version: 4 | 6): string =>
  `afi-safis/afi-safi[afi-safi-name='openconfig-bgp-types:IPV${version}_UNICAST']`;
export const port = (name: string): string => `/openconfig-interfaces:interfaces/interface[name='${name}']`;
export const switched = (name: string): string => `${port(name)}/ethernet/switched-vlan/config`;
export const policy = (name: string): Record<string, string> => ({
  [`/routing-policy/policy-definitions/policy-definition[name='${name}']/config/name`]: name,
});

export async function labWith(schema: Schema, values: Readonly<Record<string, unknown>> = {}): Promise<ResourceLab> {
  const keys = Object.keys(values).flatMap((path) =>
    [...path.matchAll(/(?:\[[\w-]+='[^']*'\])+/gu)].flatMap((entry) =>
      [...entry[0].matchAll(/([\w-]+)='([^']*)'/gu)].map(([, key, value]) => [
        `${path.slice(0, entry.index)}${entry[0]}/config/${key!}`,
        value,
      ]),
    ),
  );
  const lab = new ResourceLab(schema);
  if (keys.length > 0) await lab.configure({ ...Object.fromEntries(keys), ...values });
  return lab;
}

/** Puts a resource, checks that a second put changes nothing, and gives the configuration on one line. */
export async function ensure(lab: ResourceLab, kind: string, spec: object): Promise<string> {
  const documents = [resource(kind, kind.toLowerCase(), spec)];
  expect((await lab.put(documents)).flatMap(waitingConditions)).toEqual([]);
  const text = lab.text();
  await lab.put(documents);
  expect(lab.text(), "after a second put").toBe(text);
  return text.replaceAll(/\s+/gu, " ");
}

export async function expectNoChange(lab: ResourceLab, kind: string, spec: object): Promise<void> {
  const before = lab.text();
  await ensure(lab, kind, spec);
  expect(lab.text()).toBe(before);
}

/** The first object of a kind. */
export function first(lab: ResourceLab, kind: string): { spec: object; filters?: unknown } {
  const [found] = lab.read(kind).found.values();
  return { spec: found!.spec as object, filters: found!.filters };
}
