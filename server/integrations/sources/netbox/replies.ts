/** The fields of NetBox's objects that Tenure reads. Only these are requested. */
import { z } from "zod";

const id = z.int().positive();
const named = z.object({ name: z.string() });
const slugged = z.object({ slug: z.string() });
const choice = z.object({ value: z.string() });
const address = z.object({ address: z.string() });
const json = z.record(z.string(), z.unknown());
const deviceReference = z.object({ id, name: z.string().nullable() });
/** A circuit's termination has only `circuit`, and a provider network only `name`. */
const cableEnd = z.object({
  name: z.string().optional(),
  device: deviceReference.optional(),
  circuit: z.object({ cid: z.string() }).optional(),
});

/** NetBox's counts, here and below, include the rows that the token may not view. */
const chassisReference = z.object({ id, name: z.string(), master: z.object({ id }).nullable(), member_count: z.int() });
export type ChassisReference = z.infer<typeof chassisReference>;

export const vlanRow = z.object({ id, vid: z.int(), name: z.string() });
export type VlanRow = z.infer<typeof vlanRow>;

/** Every field must be present: an absent one would read as a deletion. */
export const deviceRow = z.object({
  id,
  name: z.string().nullable(),
  status: choice,
  site: slugged,
  role: slugged,
  device_type: slugged.extend({ manufacturer: slugged }),
  platform: slugged.nullable(),
  tenant: slugged.nullable(),
  location: slugged.extend({ id }).nullable(),
  rack: named.nullable(),
  cluster: z.object({ id }).nullable(),
  virtual_chassis: chassisReference.nullable(),
  vc_position: z.int().nullable(),
  interface_count: z.int(),
  serial: z.string(),
  primary_ip: address.nullable(),
  primary_ip4: address.nullable(),
  primary_ip6: address.nullable(),
  oob_ip: address.nullable(),
  tags: z.array(slugged),
  config_context: json.nullable(),
  custom_fields: json,
});
export type DeviceRow = z.infer<typeof deviceRow>;

export const peerRow = deviceRow.pick({ id: true, virtual_chassis: true });
export type PeerRow = z.infer<typeof peerRow>;

export const interfaceRow = z
  .object({
    id,
    device: deviceReference,
    name: z.string(),
    type: choice,
    enabled: z.boolean(),
    mgmt_only: z.boolean(),
    description: z.string(),
    mtu: z.int().nullable(),
    speed: z.int().nullable(),
    mode: choice.nullable(),
    untagged_vlan: vlanRow.nullable(),
    tagged_vlans: z.array(vlanRow),
    /** From NetBox 4.2, like its mode. */
    qinq_svlan: vlanRow.nullish(),
    lag: named.nullable(),
    parent: named.nullable(),
    vrf: named.nullable(),
    count_ipaddresses: z.int(),
    link_peers: z.array(cableEnd),
    connected_endpoints: z.array(cableEnd).nullable(),
    connected_endpoints_type: z.string().nullable(),
    connected_endpoints_reachable: z.boolean().nullable(),
    tags: z.array(slugged),
    custom_fields: json,
  })
  .refine((port) => port.mode?.value !== "q-in-q" || port.qinq_svlan !== undefined, { path: ["qinq_svlan"] });
export type InterfaceRow = z.infer<typeof interfaceRow>;

export function carriesAllVlans({ mode }: InterfaceRow): boolean {
  return mode?.value === "tagged-all";
}

/** The devices at the far ends of their cable paths. */
export function peerIds(ports: readonly InterfaceRow[]): readonly number[] {
  return [
    ...new Set(ports.flatMap((port) => port.connected_endpoints ?? []).flatMap(({ device }) => device?.id ?? [])),
  ];
}

export const addressRow = z.object({
  id,
  address: z.string(),
  status: choice,
  role: choice.nullable(),
  assigned_object: z.object({ id, device: deviceReference }),
});
export type AddressRow = z.infer<typeof addressRow>;

export function pageOf<Row extends z.ZodType>(row: Row) {
  return z.object({ count: z.int().min(0), results: z.array(row) });
}

export interface NetboxRows {
  /** Those that the filters match. */
  readonly devices: readonly DeviceRow[];
  /** All members of their virtual chassis. */
  readonly members: readonly DeviceRow[];
  /** The other devices at the ends of cable paths, and the ids of those that the token may not view. */
  readonly peers: readonly PeerRow[];
  readonly hiddenPeers: readonly number[];
  /** By the id of each device with a `tagged-all` port. Empty if the token may not view VLANs. */
  readonly availableVlans: ReadonlyMap<number, readonly VlanRow[]>;
  readonly interfaces: readonly InterfaceRow[];
  readonly addresses: readonly AddressRow[];
}
