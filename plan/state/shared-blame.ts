/**
 * Whether a lost prefix is the change's doing, judged from all devices that the check reads. One device cannot tell: a
 * changed neighbor may only have passed on a withdrawal, and each first read is from another moment.
 *
 *     ISP --- e1 (changed) --- c1      P is lost on c1. It is unrelated if the ISP has withdrawn it from e1, or if e1 never
 *                                      had it. It is the change's doing if e1 still has it, or has stopped originating it.
 *     c1 (changed) --- c2 --- ...      c1 learned P from c2, and both have lost it. The cause lies beyond c2.
 */
import { isDefaultRoute } from "./predict-leaks.ts";
import type { PrefixName } from "./prefix-names.ts";
import { isPeerAmong, isSamePort } from "./reach.ts";
import type { StateRead } from "./state-read.ts";
import type { PrefixGroup, StateRow } from "./tables.ts";
import { isLocalSource } from "./totals.ts";
import { isEmptied } from "./unrelated-losses.ts";

export interface WatchedDevice {
  readonly before: StateRead;
  readonly after: StateRead;
  /** The addresses of its managed neighbors. */
  readonly managedPeers: readonly string[];
  /** Absent for a device that the transaction only reads. */
  readonly change?: DeviceChange | undefined;
}

export interface DeviceChange {
  /** Its ends of the links to managed devices. */
  readonly linkPorts: readonly string[];
  /** The addresses of its changed neighbors. */
  readonly changedPeers: readonly string[];
  /** The sessions that it could reset, as in its reach. */
  readonly cuts?: readonly string[] | undefined;
  readonly mayReject: (session: string, prefix: string) => boolean;
  /** Its configuration may advertise the prefix without a route, as for an aggregate. */
  readonly mayOriginate: (prefix: string) => boolean;
}

/**
 * `withdrawn`: an external peer has taken it away. `passed on`: the device lost it because a managed neighbor did.
 * `cut off`: its session has ended, which is harmless if another device had the prefix until it was withdrawn.
 */
type Part = "cause" | "cut off" | "passed on" | "withdrawn" | "none";

export function isUnrelated(name: PrefixName, devices: readonly WatchedDevice[]): boolean {
  const parts = new Set(devices.flatMap((device) => partsOf(name, device)));
  if (parts.has("cause") || (parts.has("cut off") && !parts.has("withdrawn"))) return false;
  const isGone = devices.every(({ after }) => after.pathsTo(name)?.length === 0);
  return isGone || !(parts.has("passed on") || parts.has("cut off"));
}

function partsOf(name: PrefixName, device: WatchedDevice): Part | readonly Part[] {
  const { before, after, change } = device;
  const had = before.pathsTo(name);
  if (had === undefined || after.pathsTo(name)?.length !== 0) return change === undefined ? "none" : "cause";
  const suppliers = before.received(name).filter(({ key }) => before.has("bgp-received", key, name.prefix) !== false);
  if (had.length + suppliers.length === 0) return change && maySupply(name.prefix, before, change) ? "cause" : "none";
  const interior = had.filter(({ protocol }) => protocol !== "bgp");
  if (interior.length + suppliers.length === 0) return change && before.mayImport() ? "cause" : "none";
  return [
    ...interior.map((path) => partOfPath(path, change)),
    ...suppliers.map((row) => partOfSupplier(row, name.prefix, device)),
  ];
}

/** Without a route in the VRF of the loss. A neighbor may have another name for that VRF. */
function maySupply(prefix: string, before: StateRead, change: DeviceChange): boolean {
  const hasElsewhere = before
    .totals("routes")
    .keys()
    .some((key) => before.has("routes", key, prefix) === true);
  return hasElsewhere || isDefaultRoute(prefix) || change.mayOriginate(prefix);
}

function partOfPath({ protocol = "", port = "" }: PrefixGroup, change: DeviceChange | undefined): Part {
  if (isLocalSource(protocol)) return "cause";
  if (change === undefined) return "none";
  return change.linkPorts.some((link) => isSamePort(port, link)) ? "passed on" : "cause";
}

function partOfSupplier(
  { key, of: session = "" }: StateRow,
  prefix: string,
  { after, change, managedPeers }: WatchedDevice,
): Part {
  if (!after.isUp("bgp", session)) return "cut off";
  if (after.has("bgp-received", key, prefix) !== false) return "cause";
  const isManaged = isPeerAmong(managedPeers, session);
  if (isPeerAmong(change?.changedPeers ?? [], session) || change?.mayReject(session, prefix))
    return isManaged ? "passed on" : "cause";
  if (isManaged || after.row("bgp", session)?.internal) return "none";
  return isEmptied(after, change?.cuts ?? [], { key, of: session }) ? "cut off" : "withdrawn";
}
