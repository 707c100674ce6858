/**
 * Replays the journal without holding all items in memory. A device's items and links depend on no other device, so the
 * first pass builds the other tables and sets each device's writes aside; they are then replayed one device at a time.
 */
import type { Change, EdgeName, NodeName } from "../apply/change.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { type ImageSource, imageBaseOf } from "../history/journal-image.ts";
import { loadSnapshot } from "../history/load-snapshot.ts";
import type { JournalRecord } from "../journal/record.ts";
import type { StoredBody } from "../journal/stored-body.ts";
import { type GraphImage, createImage } from "./image.ts";
import { bodyOf, writeSetOfBody } from "./replay.ts";
import type { SpillFile } from "./spill-file.ts";
import { appendTo, grouped } from "../../model/grouped.ts";

export const DEVICE_NODES: readonly NodeName[] = ["Item", "Version", "Baseline", "BaselinePart"];
export const DEVICE_EDGES: readonly EdgeName[] = ["deviceVersion", "owns", "dependsOn"];
const DEVICE_TABLES: ReadonlySet<string> = new Set([...DEVICE_NODES, ...DEVICE_EDGES]);

/** An image takes further devices until it has this many rows, so that small devices still load in bulk. */
const IMAGE_ROWS = 20_000;

type RevisionRecord = Extract<JournalRecord, { readonly kind: "revision" }>;

/** A device's part of the snapshot or of a revision. Without `body`, the revision writes no other device. */
type DevicePart =
  { readonly changes: readonly Change[] } | { readonly record: RevisionRecord; readonly body?: StoredBody };
type DeviceHistory = (() => Promise<DevicePart>)[];

export interface PartitionedJournal {
  readonly records: number;
  /** All tables but `DEVICE_NODES` and `DEVICE_EDGES`. */
  readonly shared: GraphImage;
  /** Those tables, for a few devices at a time. */
  readonly devices: AsyncIterable<GraphImage>;
}

export async function partitionJournal(
  { journal, documents }: ImageSource,
  spill: SpillFile,
): Promise<PartitionedJournal> {
  const { base, last } = journal;
  const shared = createImage(documents, base && imageBaseOf(base.snapshot.body));
  const histories = new Map<string, DeviceHistory>();
  const setAside = async (device: string, part: DevicePart): Promise<void> => {
    appendTo(histories, device, await spill.put(part));
  };
  if (base !== undefined)
    await loadSnapshot(base.snapshot.body, documents, async (changes, device) => {
      shared.apply(changes.filter((change) => !isOfDevice(change)));
      if (device !== undefined) await setAside(device, { changes: changes.filter(isOfDevice) });
    });
  let records = 0;
  for await (const record of journal.read((base?.prune.body.last ?? 0) + 1)) {
    if (record.n > last.n) break;
    const body = await bodyOf(record, documents);
    const { changes } = await writeSetOfBody({ record, body: body && sharedPart(body) }, documents, shared.readPrior);
    shared.apply(changes.filter((change) => !isOfDevice(change)));
    if (record.kind === "revision" && body !== undefined)
      for (const [device, part] of deviceParts(record, body)) await setAside(device, part);
    records += 1;
  }
  return { records, shared, devices: deviceImages(histories.values(), documents) };
}

function isOfDevice(change: Change): boolean {
  return DEVICE_TABLES.has("node" in change ? change.node : change.edge);
}

/** One link of each service stays, because a link creates the row of a service that has none. */
function sharedPart(body: StoredBody): StoredBody {
  const devices = body.devices.map((writes) => ({
    ...writes,
    put: [],
    remove: [],
    removeLinks: [],
    putLinks: [...new Map(writes.putLinks.map((link) => [link.service, link])).values()],
  }));
  return { ...body, devices };
}

function* deviceParts(record: RevisionRecord, body: StoredBody): Iterable<readonly [string, DevicePart]> {
  const [writes, evidence] = [byDevice(body.devices), byDevice(body.evidence)];
  const devices = new Set([...writes.keys(), ...evidence.keys()]);
  const basis = { devices: [], services: [], definitions: [] };
  const empty = { format: body.format, services: [], definitions: [], statuses: [], basis };
  for (const device of devices) {
    const own = { ...empty, devices: writes.get(device) ?? [], evidence: evidence.get(device) ?? [] };
    yield [
      device,
      devices.size === 1
        ? { record }
        : { record: { ...record, body: { ...record.body, devices: [device] } }, body: own },
    ];
  }
}

function byDevice<T extends { readonly device: string }>(entries: readonly T[]): ReadonlyMap<string, readonly T[]> {
  return grouped(entries, ({ device }) => device);
}

async function* deviceImages(histories: Iterable<DeviceHistory>, documents: DocumentStore): AsyncIterable<GraphImage> {
  let image = createImage(documents);
  for (const history of histories) {
    for (const read of history) image.apply(await changesOf(await read(), image, documents));
    if (image.nodes("Item").length + image.nodes("Version").length + image.nodes("BaselinePart").length < IMAGE_ROWS)
      continue;
    yield image;
    image = createImage(documents);
  }
  yield image;
}

async function changesOf(part: DevicePart, image: GraphImage, documents: DocumentStore): Promise<readonly Change[]> {
  if ("changes" in part) return part.changes;
  const body = part.body ?? (await bodyOf(part.record, documents));
  return (await writeSetOfBody({ record: part.record, body }, documents, image.readPrior)).changes.filter(isOfDevice);
}
