import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { RequestError, notFound, badRequest } from "../../base/request-error.ts";
import { checkSelectorCost, isSelector, selectDevices, namesIn } from "../../../model/device-selector.ts";

/** By id or present name; removed devices are not found. Error 404 `unknown-device`. */
export async function findDevice(store: GraphStore, idOrName: string): Promise<DeviceRecord> {
  const device = await store.device(idOrName);
  if (device !== undefined && device.state !== "removed") return device;
  throw unknownDevice(idOrName);
}

/**
 * Resolves an id or a name for `revision`. The device that has the name now wins if it had configuration then.
 * Otherwise it is the only device that had configuration then and was since renamed or removed.
 * Errors: 404 `unknown-device`, 409 `ambiguous-device` with their ids.
 */
export async function findDeviceAt(store: GraphStore, idOrName: string, revision: number): Promise<DeviceRecord> {
  const present = await store.device(idOrName);
  if (present?.id === idOrName) return present;
  if (present !== undefined && (await hadConfiguration(store, present, revision))) return present;
  const earlier: DeviceRecord[] = [];
  for (const device of await store.everyDevice()) {
    const isNamed =
      device.formerNames?.includes(idOrName) === true || (device.state === "removed" && device.name === idOrName);
    if (isNamed && (await hadConfiguration(store, device, revision))) earlier.push(device);
  }
  const [only, ...more] = earlier;
  if (only === undefined) {
    if (present !== undefined) return present;
    throw unknownDevice(idOrName);
  }
  if (more.length === 0) return only;
  throw new RequestError(409, {
    code: "ambiguous-device",
    message: `several devices have had the name ${idOrName}`,
    remedy: `use a device id: ${earlier.map((device) => device.id).join(", ")}`,
  });
}

/** One version of the whole device for each module set, so this reads a handful of rows. */
async function hadConfiguration(store: GraphStore, device: DeviceRecord, revision: number): Promise<boolean> {
  return (await store.moduleSets(device.id)).some(({ from }) => from <= revision);
}

function unknownDevice(idOrName: string): RequestError {
  const remedy = isSelector(idOrName) ? "name one device; this takes no list or selector" : "tenure device list";
  return notFound("unknown-device", `there is no device ${idOrName}`, remedy);
}

/** The devices that ids, names and selectors identify, once each, or all managed and paused ones when none is named. */
export async function findDevices(
  store: GraphStore,
  names: readonly string[] | undefined,
): Promise<readonly DeviceRecord[]> {
  const all = await store.devices();
  if (names === undefined || names.length === 0) {
    if (all.length > 0) return all;
    throw notFound(
      "no-devices",
      "no devices have been added",
      "add one: tenure device add NAME --address HOST:PORT --credentials REF",
    );
  }
  const cost = checkSelectorCost(names, all.length);
  if (cost.kind === "error") throw badRequest(cost.diagnostics[0]?.message ?? "", cost.diagnostics);
  const known = new Map(all.flatMap((device) => [[device.name, device] as const, [device.id, device] as const]));
  const found = new Set<DeviceRecord>();
  for (const name of names.flatMap(namesIn)) {
    const devices = isSelector(name) ? selected(name, all) : known.get(name);
    if (devices === undefined) throw unknownDevice(name);
    for (const device of [devices].flat()) found.add(device);
  }
  return [...found];
}

export function listDevices(
  store: GraphStore,
  { selector }: { readonly selector?: string | undefined },
): Promise<readonly DeviceRecord[]> {
  return selector === undefined ? store.devices() : findDevices(store, [selector]);
}

export function selected(selector: string, devices: readonly DeviceRecord[]): readonly DeviceRecord[] {
  const result = selectDevices(selector, devices);
  if (result.kind === "ok") return result.value;
  const { diagnostics } = result;
  const { code, message = "" } = diagnostics[0] ?? {};
  throw code === "selector-empty"
    ? new RequestError(404, { code, message, diagnostics })
    : badRequest(message, diagnostics);
}
