/** The table of a device's ports: desired state, and where the last read of the device differs. Contacts no device. */
import type { DevicePorts, PortSettings, PortView } from "../../../contract/api/ports/routes.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { treeView } from "../../../resources/mapping/tree-view.ts";
import { readPorts, sourceOf } from "../../../services/ports/read-ports.ts";
import type { CacheKind } from "../../base/caches.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { FleetDevice } from "../queries/fleet-at.ts";
import { runningDevice } from "../queries/running-fleet.ts";
import { desiredPorts, portDevice, portsStamp, settingsOf } from "./desired-ports.ts";

type Compared = Pick<DevicePorts, "ports" | "doubts">;

const COMPARED: CacheKind<Compared> = { name: "compared-ports", bytes: ({ ports }) => 600 * ports.length };

export async function devicePorts(context: ServerContext, device: string): Promise<DevicePorts> {
  const record = await findDevice(context.store, device);
  const stamp = await portsStamp(context, record);
  const desired = await desiredPorts(context, record);
  if (desired.unavailable !== undefined) return { ...desired, doubts: [] };
  const read = await runningDevice(context, record);
  const compared = await context.caches.load(COMPARED, stamp + (read.running?.stamp ?? ""), () =>
    withRunning(context, record, desired.ports, read),
  );
  return { ...compared, vlans: desired.vlans, readAt: read.running?.read.readAt };
}

async function withRunning(
  context: ServerContext,
  record: DeviceRecord,
  desired: readonly PortView[],
  { running, model }: FleetDevice,
): Promise<Compared> {
  const data = await running?.load();
  const device = await portDevice(context, record);
  if (data === undefined || !("tree" in data) || device === undefined || model === undefined)
    return { ports: desired, doubts: [data !== undefined && "message" in data ? data.message : "it was not read"] };
  const source = sourceOf({ ...device, target: { ...device.target, schema: model.schema } }, treeView(data.tree));
  const found = new Map(readPorts(source).map((port) => [port.name, settingsOf(port)]));
  const known = new Set(desired.map(({ name }) => name));
  const added = [...found].flatMap(([name, settings]) => (known.has(name) ? [] : onlyOnDevice(name, settings)));
  const ports = [...desired.map((port) => withDifference(port, found.get(port.name))), ...added];
  return { ports: sortNaturally(ports, ({ name }) => name), doubts: data.gaps.map(({ message }) => message) };
}

function withDifference(port: PortView, running: PortSettings | undefined): PortView {
  return JSON.stringify(running) === JSON.stringify(port.desired) ? port : { ...port, differs: true, running };
}

function onlyOnDevice(name: string, running: PortSettings): PortView {
  return { name, differs: true, running, owners: [], obstacle: "it is not in desired state", digest: "" };
}
