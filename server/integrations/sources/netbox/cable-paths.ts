/** The fields of an interface that say where its cable leads. */
import type { Variables } from "../../../../model/device-metadata.ts";
import { type Vars, definedOf } from "../../../../model/inventory/variables.ts";
import { type Unit, unitName } from "./chassis.ts";
import type { InterfaceRow, PeerRow } from "./replies.ts";

/** The name of each member's chassis, by the member's id. */
export type ChassisNames = ReadonlyMap<number, string>;

/** A chassis outside the source has no lead. Its own name, unlike its master's, stays when the master changes. */
export function chassisNames(units: readonly Unit[], devices: readonly PeerRow[]): ChassisNames {
  const names = new Map(devices.flatMap(({ id, virtual_chassis: chassis }) => (chassis ? [[id, chassis.name]] : [])));
  for (const unit of units)
    for (const { id } of unit.members) {
      if (unit.chassis === undefined) names.delete(id);
      else names.set(id, unitName(unit) ?? "");
    }
  return names;
}

export function pathFields(port: InterfaceRow, chassis: ChassisNames): Vars {
  const ends = port.connected_endpoints ?? [];
  const peers = ends.flatMap(({ device, name = "" }): readonly Variables[] => {
    if (device === undefined) return [];
    const [own, whole] = [device.name ?? "", chassis.get(device.id)];
    return [definedOf({ device: whole ?? own, name, member: whole === undefined ? undefined : own })];
  });
  if (port.link_peers.length === 0) return { peers };
  return {
    peers,
    link_peers: port.link_peers.flatMap(({ device, name = "" }) =>
      device ? [{ device: device.name ?? "", name }] : [],
    ),
    cable_path: ends.length === 0 ? "incomplete" : port.connected_endpoints_reachable ? "connected" : "inactive",
    circuit: [...port.link_peers, ...ends].find(({ circuit }) => circuit)?.circuit?.cid,
    provider_network: port.connected_endpoints_type === "circuits.providernetwork" ? ends[0]?.name : undefined,
  };
}
