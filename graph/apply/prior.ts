import type { NodeVersion } from "../baseline/column.ts";
import { type NodeStore, newestOfDevice, newestOfPaths } from "../baseline/node-store.ts";
import { threshold } from "../baseline/threshold.ts";
import type { JournalRecord } from "../journal/record.ts";
import { type StoredBody, type StoredWrites, putsOf, writeCount } from "../journal/stored-body.ts";
import { WHOLE_DEVICE, conditionId, itemId } from "./forms.ts";
import type { ServiceForm } from "./forms.ts";

/** The part of the graph that one record's write set depends on, by id or name. */
export interface PriorKeys {
  readonly devices: readonly string[];
  /** Items that have a row however large the write is: of module sets, links and evidence. */
  readonly items: readonly string[];
  readonly writes: readonly StoredWrites[];
  readonly services: readonly string[];
  readonly definitions: readonly string[];
  readonly conditions: readonly string[];
}

export interface PriorNodes {
  /** The write becomes a baseline. `versions` then has all nodes of the device, not only the written ones. */
  readonly isLarge: boolean;
  /** The newest version, by path. */
  readonly versions: ReadonlyMap<string, NodeVersion>;
}
export interface PriorService {
  readonly current: { readonly version: string; readonly form: ServiceForm } | undefined;
}

/** What stands there; what is absent from a map does not exist. */
export interface Prior {
  readonly devices: ReadonlySet<string>;
  /** By id: the revision in which its newest `Version` row began; 0 if it has none. */
  readonly items: ReadonlyMap<string, number>;
  /** By device. */
  readonly nodes: ReadonlyMap<string, PriorNodes>;
  readonly services: ReadonlyMap<string, PriorService>;
  /** By name: id of the current row. */
  readonly definitions: ReadonlyMap<string, string>;
  readonly conditions: ReadonlySet<string>;
}

/** Reads the part named by `keys`, from the graph or from the image of a rebuild. */
export type ReadPrior = (keys: PriorKeys) => Promise<Prior>;

export async function readPriorNodes(store: NodeStore, keys: PriorKeys): Promise<Pick<Prior, "items" | "nodes">> {
  const writes = await Promise.all(
    keys.writes.map(async (write) => {
      const { device, remove } = write;
      const isLarge = threshold.needsBaseline(writeCount(write), store.baselines.at(device)?.nodes ?? 0);
      const paths = isLarge ? [] : [...(await putsOf(write)).map(({ item }) => item.path), ...remove];
      return { device, isLarge, paths };
    }),
  );
  const written = writes.flatMap(({ device, paths }) => paths.map((path) => itemId(device, path)));
  const rows = await store.newestRows([...new Set([...keys.items, ...written])]);
  const nodes = new Map<string, PriorNodes>();
  for (const write of writes) {
    const { device, isLarge } = write;
    const versions = isLarge ? await newestOfDevice(store, device) : await newestOfPaths(store, write, rows);
    nodes.set(device, { isLarge, versions: new Map(versions.map((version) => [version.path, version])) });
  }
  return { nodes, items: new Map([...rows].map(([id, row]) => [id, Number(row?.["valid_from"] ?? 0)])) };
}

const NOTHING: PriorKeys = { devices: [], items: [], writes: [], services: [], definitions: [], conditions: [] };

/** What must be known before the record can be turned into rows. `body` is given for revisions. */
export function priorKeysOf(record: JournalRecord, body: StoredBody | undefined): PriorKeys {
  switch (record.kind) {
    case "device":
      return { ...NOTHING, devices: [record.body.device.id] };
    case "condition":
      return { ...NOTHING, conditions: [conditionId(record.body.subject, record.body.type)] };
    case "revision":
      return body === undefined ? NOTHING : keysOfBody(body);
    case "plan":
    case "change":
    case "approval":
    case "refusal":
    case "decision":
    case "outcome":
    case "snapshot":
    case "prune":
      return NOTHING;
  }
}

function keysOfBody(body: StoredBody): PriorKeys {
  const items = new Set<string>();
  const services = new Set<string>();
  for (const writes of body.devices) {
    if (writes.moduleSet !== undefined) items.add(itemId(writes.device, WHOLE_DEVICE));
    for (const link of [...writes.putLinks, ...writes.removeLinks]) {
      items.add(itemId(writes.device, link.path));
      services.add(link.service);
    }
  }
  for (const evidence of body.evidence) items.add(itemId(evidence.device, evidence.path));
  for (const service of body.services) services.add(service.name);
  for (const status of body.statuses) services.add(status.service);
  return {
    devices: body.devices.map((writes) => writes.device),
    items: [...items],
    writes: body.devices,
    services: [...services],
    definitions: [
      ...new Set([...body.definitions.map((definition) => definition.name), ...(body.removedDefinitions ?? [])]),
    ],
    conditions: [],
  };
}
