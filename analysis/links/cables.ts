/** The cables between managed devices, as LLDP and NetBox name them. A name that fits several devices gives no cable. */
import { type Vars, mapOf, scalarText } from "../../model/inventory/variables.ts";
import { tableIn } from "../../plan/state/tables.ts";
import type { InventoryDevice } from "../../services/inputs/inventory.ts";
import { type LinkState, neighborOf } from "./link-change.ts";

export interface CableEnd {
  /** Its id. */
  readonly device: string;
  /** LLDP may abbreviate it, or give something else than a name. */
  readonly port: string;
}

export interface Cable {
  readonly near: CableEnd;
  readonly far: CableEnd;
  /** LLDP shows it, so it works. */
  readonly isSeen: boolean;
}

/** IOS cuts the name of a neighbor to this length. */
const SHOWN_CHARACTERS = 20;

export function lldpCables(states: readonly LinkState[], all: readonly InventoryDevice[]): readonly Cable[] {
  const neighbors = states.flatMap(soleNeighbors);
  if (neighbors.length === 0) return [];
  const byHost = Map.groupBy(all, ({ name }) => hostOf(name));
  return neighbors.flatMap(({ near, name, port }) => {
    const far = only(byHost.get(hostOf(name))?.filter((each) => isSameHost(name, each.name)));
    return far === undefined ? [] : { near, far: { device: far.id, port }, isSeen: true };
  });
}

interface LldpNeighbor {
  readonly near: CableEnd;
  readonly name: string;
  readonly port: string;
}

/** A port with several neighbors leads to a device that forwards LLDP. */
function soleNeighbors({ device, tables }: LinkState): readonly LldpNeighbor[] {
  const byPort = Map.groupBy(tableIn(tables, "lldp").rows ?? [], ({ of = "" }) => of);
  return [...byPort].flatMap(([port, rows]) => {
    const row = only(rows);
    const neighbor = row && neighborOf(row);
    if (neighbor?.detail === undefined) return [];
    return { near: { device, port }, name: neighbor.name, port: neighbor.detail };
  });
}

function hostOf(name: string): string {
  return name.toLowerCase().replace(/\..*/su, "").slice(0, SHOWN_CHARACTERS);
}

/** Either name may lack the domain. */
function isSameHost(shownName: string, deviceName: string): boolean {
  const shown = shownName.toLowerCase();
  const name = deviceName.toLowerCase();
  if (shown.length === SHOWN_CHARACTERS && name.startsWith(shown)) return true;
  return shown === name || shown.startsWith(`${name}.`) || name.startsWith(`${shown}.`);
}

interface NetboxPort {
  readonly name: string;
  readonly peerDevice: string;
  readonly peerPort: string;
}

/** A sync stores them in the variables of each device. Names repeat among sites, so both ends must name each other. */
export function netboxCables(own: readonly InventoryDevice[], all: readonly InventoryDevice[]): readonly Cable[] {
  const ends = own.flatMap((device) => netboxPorts(device).map((port) => ({ device, port })));
  if (ends.length === 0) return [];
  const byName = Map.groupBy(all, netboxName);
  return ends.flatMap(({ device, port }) => {
    const leadsBack = ({ name, peerDevice, peerPort }: NetboxPort): boolean =>
      name === port.peerPort && peerPort === port.name && peerDevice === netboxName(device);
    const far = only(byName.get(port.peerDevice)?.filter((each) => netboxPorts(each).some(leadsBack)));
    if (far === undefined) return [];
    return {
      near: { device: device.id, port: port.name },
      far: { device: far.id, port: port.peerPort },
      isSeen: false,
    };
  });
}

function netboxName({ variables }: InventoryDevice): string | undefined {
  return scalarText(mapOf(variables?.["netbox_device"])["name"]);
}

function netboxPorts({ variables = {} }: InventoryDevice): readonly NetboxPort[] {
  return entriesOf(variables, "netbox_interfaces").flatMap((port) => {
    const peer = only(entriesOf(port, "peers"));
    if (peer === undefined || port["cable_path"] !== "connected" || port["mgmt_only"] === true) return [];
    return {
      name: scalarText(port["name"]) ?? "",
      peerDevice: scalarText(peer["device"]) ?? "",
      peerPort: scalarText(peer["name"]) ?? "",
    };
  });
}

function entriesOf(variables: Vars, name: string): readonly Vars[] {
  const list = variables[name];
  return Array.isArray(list) ? list.map(mapOf) : [];
}

export function only<T>(candidates: readonly T[] = []): T | undefined {
  return candidates.length === 1 ? candidates[0] : undefined;
}
