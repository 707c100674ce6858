/** Looks up the host names of the devices that wait for a first match, so that their addresses can be compared. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import type { Inventory, Resolved } from "./identify-devices.ts";
import type { SourceDevice } from "./snapshot.ts";

/** The names after this time stay unresolved, so a dead DNS server does not stall the sync. */
const PATIENCE_MS = 30_000;

export async function resolveHosts(
  devices: readonly SourceDevice[],
  { bindings, records }: Inventory,
): Promise<Resolved> {
  const ids = new Set(devices.map(({ id }) => id));
  const bound = new Set(bindings.filter(({ id }) => ids.has(id)).map(({ device }) => device));
  const names = new Set(devices.flatMap(({ name, aliases = [] }) => [name, ...aliases]));
  const resolved = new Map<string, readonly string[]>();
  const end = performance.now() + PATIENCE_MS;
  for (const { id, name, host } of records) {
    if (isIP(host) !== 0 || bound.has(id) || !names.has(name) || performance.now() > end) continue;
    const addresses = (await lookup(host, { all: true }).catch(() => [])).map(({ address }) => address);
    if (addresses.length > 0) resolved.set(host, addresses);
  }
  return resolved;
}
