/**
 * The configured ports that cables connect. The members of a LAG count as the LAG.
 *
 *   r1 Gi0/1 - r2 Et1                                  r1 GigabitEthernet0/1 - r2 Ethernet1
 *   r1 Gi0/1 - r2 Et1 and r1 Gi0/2 - r2 Et2, in LAGs   r1 Port-channel1 - r2 Port-Channel1
 *   r1 Gi0/1 - r2 Et1 in LLDP, but r2 Et2 in NetBox    none
 */
import { groupBy } from "../../model/grouped.ts";
import { isSameInterface } from "../../plan/state/expected-state.ts";
import { type Cable, type CableEnd, only } from "./cables.ts";
import { type LinkedDevice, type PortFacts, allPorts } from "./facts.ts";

export interface CabledPort {
  readonly device: LinkedDevice;
  readonly port: PortFacts;
  /** The name of the port, or of the member of the LAG, that has the cable. */
  readonly physical: string;
}

export interface CabledPorts {
  readonly near: CabledPort;
  readonly far: CabledPort;
  readonly isSeen: boolean;
}

export function isManagementPort(name: string): boolean {
  return /^(?:mgmt|management|fxp)/iu.test(name);
}

/** Each pair appears once from each end. */
export function cabledPorts(cables: readonly Cable[], devices: readonly LinkedDevice[]): readonly CabledPorts[] {
  const byId = new Map(devices.map((each) => [each.device, each]));
  const pairs = cables.flatMap((cable): readonly CabledPorts[] => {
    const near = configuredPort(cable.near, byId);
    const far = configuredPort(cable.far, byId);
    if (near === undefined || far === undefined || near.device === far.device) return [];
    return [
      { near, far, isSeen: cable.isSeen },
      { near: far, far: near, isSeen: cable.isSeen },
    ];
  });
  const byPlug = Map.groupBy(pairs, ({ near }) => plugKey(near));
  const hasOneFarEnd = (end: CabledPort): boolean =>
    new Set(byPlug.get(plugKey(end))?.map(({ far }) => plugKey(far))).size === 1;
  const certain = pairs.filter(({ near, far }) => hasOneFarEnd(near) && hasOneFarEnd(far));
  return groupBy(certain, ({ near, far }) => `${portKey(near)} ${portKey(far)}`).map((same) => ({
    ...same[0],
    isSeen: same.some(({ isSeen }) => isSeen),
  }));
}

function configuredPort(end: CableEnd, devices: ReadonlyMap<string, LinkedDevice>): CabledPort | undefined {
  const device = devices.get(end.device);
  if (device === undefined) return undefined;
  const ports = allPorts(device.facts);
  const members = ports.flatMap((port) => (port.members ?? []).map((physical) => ({ device, port, physical })));
  const plain = ports.map((port) => ({ device, port, physical: port.name }));
  const isMeant = ({ physical }: CabledPort): boolean => isSameInterface(end.port, physical);
  const found = only(members.some(isMeant) ? members.filter(isMeant) : plain.filter(isMeant));
  // The switch of a management network would be the neighbor of every device.
  return found === undefined || isManagementPort(found.physical) ? undefined : found;
}

function plugKey({ device, physical }: CabledPort): string {
  return `${device.device} ${physical}`;
}

function portKey({ device, port }: CabledPort): string {
  return `${device.device} ${port.name}`;
}
