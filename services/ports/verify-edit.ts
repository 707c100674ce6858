/** Compares the proposal of a port edit with what was asked for. It judges the result, whatever the documents say. */
import type { InterfaceSpec } from "../../resources/kinds/interface.ts";
import { trunkOf } from "../../resources/mapping/trunk-vlans.ts";
import { changedNodes } from "../ownership/changed-nodes.ts";
import { shownPath } from "../pull/public-text.ts";
import { written } from "../put/memory/state-after.ts";
import type { ProposedPut } from "../put/put.ts";
import { waitingConditions } from "../resources/conditions.ts";
import { reasonsIn } from "../status.ts";
import { linkedNode } from "../ownership/link-index.ts";
import { type PortField, differingFields, vlanIds } from "./port-changes.ts";
import { type Port, type PortDevice, desiredSource, readPorts } from "./read-ports.ts";

export interface Fault {
  /** Set if it is an edited port that does not end up as asked. */
  readonly port?: string;
  readonly message: string;
}

const LABELS: Readonly<Record<PortField, string>> = {
  description: "description",
  enabled: "state",
  mtu: "MTU",
  ipv4: "IPv4 addresses",
  ipv6: "IPv6 addresses",
  vrf: "VRF",
  vlan: "VLAN tag",
  switchport: "VLANs",
  anycastGateway: "anycast gateway",
};

/** `wanted` is by port. Every other port must stay as it is. */
export async function editFaults(
  put: ProposedPut,
  wanted: ReadonlyMap<string, InterfaceSpec>,
  device: PortDevice,
): Promise<readonly Fault[]> {
  const waits = put.proposal.body.services.flatMap((each) => (each.kind === "put" ? waitingConditions(each) : []));
  const own = waits.filter((each) => each.device === device.target.id);
  if (own.length > 0) return own.map(({ message }) => ({ message }));
  const others = (await changedDevices(put)).filter((id) => id !== device.target.id);
  const names = others.map((id) => put.state.devices.get(id)?.name ?? id);
  return [
    ...names.map((name) => ({ message: `the edit would also change ${name}` })),
    ...brokenServices(put),
    ...portFaults(put, wanted, device),
  ];
}

/** The ids of the devices whose configuration the put changes. */
export async function changedDevices({ compiled, state, proposal }: ProposedPut): Promise<readonly string[]> {
  const schemas = await compiled.context.present.schemasOf(state);
  return proposal.body.devices.flatMap((writes) => {
    const desired = state.devices.get(writes.device);
    const schema = schemas.get(writes.device);
    return desired && schema && changedNodes(desired, schema, writes).length === 0 ? [] : writes.device;
  });
}

function brokenServices({ state, proposal }: ProposedPut): readonly Fault[] {
  const all = [...state.services.values()].flatMap(({ status }) => reasonsIn(status));
  const known = new Set(all.map(linkedNode));
  return proposal.body.statuses.flatMap(({ service, status }) => {
    const reason = reasonsIn(status).find((each) => !known.has(linkedNode(each)));
    return reason ? { message: `the edit would break service ${service}, at ${shownPath(reason.path)}` } : [];
  });
}

function portFaults(
  { state, proposal }: ProposedPut,
  wanted: ReadonlyMap<string, InterfaceSpec>,
  device: PortDevice,
): readonly Fault[] {
  const desired = state.devices.get(device.target.id) ?? device.target.desired;
  const writes = proposal.body.devices.find((each) => each.device === desired.device);
  const next = writes === undefined ? desired : written(desired, writes, state.revision + 1);
  const after = new Map(readPorts(desiredSource(device, next)).map((port) => [port.name, port.spec]));
  return readPorts(desiredSource(device, desired)).flatMap((port): Fault | [] => {
    const { name, spec } = port;
    const asked = wanted.get(name);
    const result = after.get(name);
    if (spec === undefined) return [];
    const message = portFault(port, spec, asked, result);
    return message === undefined ? [] : { message, ...(asked && { port: name }) };
  });
}

function portFault(
  { name, followsLag }: Port,
  before: InterfaceSpec,
  asked: InterfaceSpec | undefined,
  after: InterfaceSpec | undefined,
): string | undefined {
  if (after === undefined) return `after the edit, ${name} could no longer be read as an Interface`;
  const fields = differingFields(withConsequences(asked ?? before, before, after), after);
  const [field] = fields.filter((each) => each !== "switchport" || !followsLag);
  if (field === undefined) return undefined;
  const isAsked = asked !== undefined && differingFields(before, asked).includes(field);
  if (isAsked) return `${name} would not get the requested ${LABELS[field]}`;
  return `the edit would also change the ${LABELS[field]} of ${name}`;
}

/** A new native VLAN joins its trunk. A port that changes its mode keeps its own MTU, which the kind then reads differently. */
function withConsequences(asked: InterfaceSpec, before: InterfaceSpec, after: InterfaceSpec): InterfaceSpec {
  const mtu = asked.switchport?.mode === before.switchport?.mode ? asked.mtu : after.mtu;
  const trunk = trunkOf(asked);
  const native = trunk?.nativeVlan;
  const isNew = native !== undefined && native !== trunkOf(before)?.nativeVlan;
  if (trunk === undefined || !isNew || !vlanIds(trunkOf(after)).includes(native)) return { ...asked, mtu };
  const vlans = [...new Set([...vlanIds(trunk), native])].sort((a, b) => a - b);
  return { ...asked, mtu, switchport: { ...trunk, vlans } };
}
