/** Time and memory of a graph rebuild, for two journals of which one is five times as large. */
import { canonicalJson } from "../../graph/canonical-json.ts";
import { openDocumentStore } from "../../graph/documents/document-store.ts";
import { realFiles } from "../../graph/disk/files.ts";
import { openJournal } from "../../graph/journal/journal.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { type BenchOptions, type Figure, boundedFigure, growthFigure, medianSample } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { MODULE_SET, OBSERVATION, deviceItems, deviceRecord } from "../graph/network.ts";
import { runWork } from "../measure.ts";

const DEVICE_ITEMS = 2_500;

interface Rebuild {
  readonly items: number;
  readonly cpu: number;
  readonly megabytes: number;
}

export async function rebuildFigures({ items }: BenchOptions): Promise<readonly Figure[]> {
  const devices = Math.ceil(items / 5 / DEVICE_ITEMS);
  const [small, large] = [await rebuild(devices), await rebuild(5 * devices)];
  const costs = new Map([small, large].map((each) => [each.items, each.cpu / each.items]));
  return [
    growthFigure({ name: "graph rebuild: cost per item", costs, atMost: 1.3, note: "CPU time" }),
    boundedFigure({
      name: `graph rebuild: peak memory, ${large.items} items against ${small.items}`,
      unit: "times",
      ours: large.megabytes / small.megabytes,
      atMost: 1.5,
      note: `${large.megabytes.toFixed(0)} MB against ${small.megabytes.toFixed(0)} MB`,
    }),
  ];
}

function rebuild(devices: number): Promise<Rebuild> {
  return withFolder(async (folder) => {
    await writeJournal(folder, devices);
    const { samples, facts } = await runWork("fleet/rebuild-work.ts", [folder]);
    if (facts["items"] !== DEVICE_ITEMS) throw new Error("the rebuilt graph lacks items");
    return { items: devices * DEVICE_ITEMS, cpu: medianSample(samples).cpu, megabytes: Number(facts["megabytes"]) };
  });
}

/** One import for each device. Written directly, because going through the graph takes longer than the rebuild. */
export async function writeJournal(folder: string, devices: number): Promise<void> {
  const paths = dataPaths(folder);
  const documents = await openDocumentStore(paths.documents, realFiles);
  const journal = await openJournal({ folder: paths.journal, files: realFiles, clock: () => new Date() });
  const template = importBody("DEVICE");
  for (let revision = 1; revision <= devices; revision += 1) {
    const device = deviceRecord(revision);
    const body = await documents.put(template.replace("DEVICE", device.id).replaceAll("customer ", `${device.name} `));
    const common = { actor: "bench", key: device.id };
    const cause = { kind: "import", submission: device.id, observation: OBSERVATION } as const;
    await journal.appendAll([
      { kind: "device", body: { ...common, device } },
      { kind: "revision", body: { ...common, revision, cause, body, devices: [device.id] } },
    ]);
  }
  await journal.close();
}

function importBody(device: string): string {
  const put = deviceItems(DEVICE_ITEMS).map((item) => ({ item, setBy: { kind: "import" }, retained: false }));
  return canonicalJson({
    format: "tenure-revision/1",
    devices: [{ device, moduleSet: MODULE_SET, put, remove: [], putLinks: [], removeLinks: [] }],
    services: [],
    definitions: [],
    statuses: [],
    evidence: [],
    basis: { devices: [], services: [], definitions: [] },
  });
}
