/** Reads one subject on many devices at a revision, without holding the event loop or a whole fleet in memory. */
import { itemsOf } from "../../../codec/items.ts";
import { schemaPathOf } from "../../../model/path.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import type { UnmanagedNode } from "../../../model/unmanaged.ts";
import { inTurns } from "../../../runtime/in-turns.ts";
import type { ProviderConfig } from "../../../services/documents/document-types.ts";
import type { StateValue } from "../../../services/compile/condition.ts";
import { nodeReader } from "../../../analysis/query/node-reader.ts";
import { covers, unionOf } from "../../../analysis/query/schema-paths.ts";
import type {
  Answer,
  DeviceData,
  Gap,
  NodeReader,
  QueryModel,
  SchemaPaths,
  Subject,
  Unanswerable,
  LinesSubject,
} from "../../../analysis/query/subject.ts";
import { withUnreadLines } from "../../../analysis/query/unread-lines.ts";
import { providerConfigs } from "../changes/provider-configs.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { skippedInDesired } from "../../inventory/devices/skipped-reads.ts";
import { secretTestFor } from "../../inventory/secrets/secret-test.ts";
import type { Fleet, FleetDevice } from "./fleet-at.ts";
import { workingOn } from "../../../model/error-subject.ts";
import type { Steps } from "../../../model/steps.ts";

export interface DeviceAnswer extends Answer {
  readonly device: FleetDevice;
  /** False if the device cannot answer at all; its one gap says why. */
  readonly isRead: boolean;
}

export interface ScanOptions {
  /** Nodes whose value fails this test may be left out, which saves most of the reading. Must be pure. */
  readonly mayMatch?: ((value: StateValue) => boolean) | undefined;
  /** May throw to end the scan. */
  readonly afterPause?: () => void;
  /** Default: `readersOf(fleet, subject)`. */
  readonly readers?: Readers;
}

export type Readers = ReadonlyMap<QueryModel, NodeReader | Unanswerable>;

/** Readers take desired items. Answers about running configuration do not show these fields. */
const NO_HISTORY = { setBy: { kind: "import" }, since: 0, retained: false } as const;

const FIRST_BATCH = 8;
const MAX_BATCH = 500;
const ITEMS_A_BATCH = 100_000;

export function readersOf({ devices }: Fleet, subject: Subject | LinesSubject): Readers {
  const models = new Set(devices.flatMap(({ model }) => model ?? []));
  return new Map([...models].map((model) => [model, nodeReader(subject, model)]));
}

/**
 * One answer for each device, in the fleet's order. The columns of a resource kind are learned from the first devices,
 * which are read whole. So is any later device whose reading consults another column.
 */
export async function* scanFleet(
  store: GraphStore,
  fleet: Fleet,
  subject: Subject | LinesSubject,
  { mayMatch, afterPause, readers = readersOf(fleet, subject) }: ScanOptions = {},
): AsyncGenerator<DeviceAnswer> {
  const { revision, devices } = fleet;
  const narrowed = new Map<NodeReader, NodeReader>();
  const readerOf = ({ model }: FleetDevice): NodeReader | Gap => {
    const reader = (model && readers.get(model)) ?? notImported(revision);
    if (!("read" in reader)) return { reason: reader.reason, message: reader.message };
    return getOrCreate(narrowed, reader, () => (mayMatch && reader.narrowed?.(mayMatch)) ?? reader);
  };
  const configs = "kind" in subject ? await configsAt(store, revision) : undefined;
  if (fleet.isRunning) {
    for (const device of devices) {
      const providerConfig = configs?.get(device.record.providerConfigRef ?? "")?.spec;
      const secretTest = await secretTestFor(store, device.record.id, [subject]);
      yield await readRunning(device, readerOf(device), { subject, providerConfig, secretTest, afterPause });
    }
    return;
  }
  const learned = new Map<NodeReader, SchemaPaths>();
  for (let start = 0, size = FIRST_BATCH; start < devices.length;) {
    const batch = devices.slice(start, start + size);
    const known = new Map(learned);
    const pathsOf = (reader: NodeReader): SchemaPaths => known.get(reader) ?? reader.schemaPaths;
    const columns = await readColumns(store, batch, { readerOf, pathsOf }, revision);
    for (const device of batch) {
      const { id, providerConfigRef = "" } = device.record;
      const reader = readerOf(device);
      if (!("read" in reader)) {
        yield { device, isRead: false, nodes: [], gaps: [reader] };
        continue;
      }
      const unmanaged: readonly UnmanagedNode[] | undefined = (await deviceScope(store, id))?.unmanaged;
      const providerConfig = configs?.get(providerConfigRef)?.spec;
      const secretTest = await secretTestFor(store, id, [subject]);
      const read = (items: DeviceData["items"] = []): Promise<Answer> =>
        readOn(device, reader.read({ items, unmanaged, providerConfig, secretTest }), afterPause);
      const paths = pathsOf(reader);
      let answer = paths === "all" ? undefined : await read(columns.get(id));
      if (answer === undefined || !covers(paths, answer.dependsOn ?? paths)) {
        answer = await read((await store.desiredDevice(id, { revision }))?.items);
        if (answer.dependsOn !== undefined)
          learned.set(reader, unionOf([learned.get(reader) ?? new Set(), answer.dependsOn]));
      }
      const skipped = await skippedInDesired(store, device.record, device.model, revision);
      const consulted = answer.dependsOn ?? reader.schemaPaths;
      yield { device, isRead: true, ...withUnreadLines(answer, skipped, subject, consulted) };
    }
    start += batch.length;
    const read = [...columns.values()].reduce((sum, items) => sum + items.length, 1);
    // The size of columns that were just learned is not known yet.
    const most = learned.size > known.size ? FIRST_BATCH : Math.min(MAX_BATCH, size * 8);
    size = Math.min(most, Math.ceil((batch.length * ITEMS_A_BATCH) / read));
  }
}

interface RunningScan extends Pick<DeviceData, "providerConfig" | "secretTest"> {
  readonly subject: Subject | LinesSubject;
  readonly afterPause: (() => void) | undefined;
}

/** A version has no columns, so it is read whole. */
async function readRunning(
  device: FleetDevice,
  reader: NodeReader | Gap,
  { subject, afterPause, ...given }: RunningScan,
): Promise<DeviceAnswer> {
  const unread = (gap: Gap): DeviceAnswer => ({ device, isRead: false, nodes: [], gaps: [gap] });
  const data = await device.running?.load();
  if (data === undefined) throw new RangeError(`no running configuration of ${device.record.name}`);
  if (!("tree" in data)) return unread(data);
  if (!("read" in reader)) return unread(reader);
  const { schemaPaths } = reader;
  const items = itemsOf(data.tree)
    .filter(({ path }) => schemaPaths === "all" || schemaPaths.has(schemaPathOf(path)))
    .map((item) => ({ item, ...NO_HISTORY }));
  const answer = await readOn(device, reader.read({ ...given, items, unmanaged: data.scope?.unmanaged }), afterPause);
  const known = withUnreadLines(answer, data.skipped, subject, answer.dependsOn ?? schemaPaths);
  return { device, isRead: true, ...known, gaps: [...known.gaps, ...data.gaps] };
}

function readOn({ record }: FleetDevice, steps: Steps<Answer>, afterPause: (() => void) | undefined): Promise<Answer> {
  return workingOn({ devices: [record.name] }, () => inTurns(steps, afterPause));
}

type Items = Extract<DeviceData["items"], readonly unknown[]>;

interface Reading {
  readonly readerOf: (device: FleetDevice) => NodeReader | Gap;
  readonly pathsOf: (reader: NodeReader) => SchemaPaths;
}

async function readColumns(
  store: GraphStore,
  batch: readonly FleetDevice[],
  { readerOf, pathsOf }: Reading,
  revision: number,
): Promise<ReadonlyMap<string, Items>> {
  const byReader = new Map<NodeReader | Gap, string[]>();
  for (const device of batch) appendTo(byReader, readerOf(device), device.record.id);
  const found = new Map<string, Items>();
  for (const [reader, devices] of byReader) {
    if (!("read" in reader)) continue;
    const paths = pathsOf(reader);
    if (paths === "all") continue;
    const query = { devices, schemaPaths: [...paths], acceptValue: reader.acceptValue };
    for (const [device, items] of await store.itemsAt(query, { revision })) found.set(device, items);
  }
  return found;
}

function configsAt(store: GraphStore, revision: number): Promise<ReadonlyMap<string, ProviderConfig>> {
  return providerConfigs({ documents: store.documents, definitions: () => store.definitions({ revision }) });
}

export function notImported(revision: number): Gap {
  return { reason: "not-imported", message: `no desired configuration at revision ${String(revision)}: not imported` };
}
