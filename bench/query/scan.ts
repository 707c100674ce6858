/** Part `scan`: the few interfaces with an unusual MTU, searches, and how long a query holds the event loop. */
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { fleetQuery, searchQuery } from "../../contract/api/queries/requests.ts";
import { openStore } from "../../graph/store.ts";
import { queryPages } from "../../server/intent/queries/query-pages.ts";
import { search } from "../../server/intent/queries/search.ts";
import { serverContext } from "../../server/inventory/server-context.ts";
import { createRegistry } from "../../worker/providers.ts";
import { startClock } from "../clock.ts";
import { type BenchOptions, type Figure, type Sample, boundedFigure, comparedFigure, medianSample } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { inTurn, runReporting } from "../measure.ts";
import { type FleetFolders, writeFleet } from "./fleet.ts";

const PEER = fileURLToPath(new URL("peer.py", import.meta.url));
const UNUSUAL_MTU = { selector: "*", path: "/interfaces/interface/mtu", where: "value != 1500", limit: 5000 };
/** Builds every entry of the selected devices. */
const WHOLE_ENTRIES = { path: "/interfaces/interface", where: "value.mtu != value.ipv4.mtu" };

/** An address, a prefix and a word that every device has. */
const SEARCHES = ["10.0.0.7", "10.0.0.8/30", "customer 49"];

const MAX_STALL_SECONDS = 0.1;

export function scanFigures({ devices = 1000, leafs, runs }: BenchOptions): Promise<readonly Figure[]> {
  return withFolder(async (folder) => {
    const size = `${String(devices)} devices of ${String(leafs)} leafs`;
    return measure(await writeFleet(folder, devices, leafs), size, runs);
  });
}

async function measure(folders: FleetFolders, size: string, runs: number): Promise<readonly Figure[]> {
  const store = await openStore({ dataFolder: folders.store });
  try {
    const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
    const pageOf = queryPages(context);
    const answers = new Set<unknown>();
    const ours = async (): Promise<Sample> => {
      const elapsed = startClock();
      const { rows } = await pageOf(fleetQuery.parse(UNUSUAL_MTU));
      const found = rows.map(({ device, path, text }) => `${device} ${path.split("'")[1] ?? ""} ${text}`);
      answers.add(found.sort().join());
      return elapsed();
    };
    const peer = async (): Promise<Sample> => {
      const { samples, facts } = await runReporting("python3", [PEER, folders.files]);
      answers.add(facts["found"]);
      return medianSample(samples);
    };
    await store.currentRevision();
    const first = await ours();
    const sides = await inTurn({ ours, peer }, { runs });
    if (answers.size !== 1 || answers.has("")) throw new Error("the query and the script found different interfaces");
    const light = await watched(ours);
    const selector = (await store.devices()).length < 200 ? "router-1*" : "router-1*0";
    const heavy = await watched(() => pageOf(fleetQuery.parse({ ...WHOLE_ENTRIES, selector })));
    const stall = { unit: "s", atMost: MAX_STALL_SECONDS } as const;
    const searches: Figure[] = [];
    for (const text of SEARCHES) {
      const find = () =>
        watched(async () => {
          const { total, devices } = await search(context, searchQuery.parse({ text }));
          if (total < devices) throw new Error(`the search for ${text} missed devices`);
        });
      const cold = await find();
      const pair = await inTurn({ ours: find, peer }, { runs });
      searches.push(
        comparedFigure({ name: `search for ${text}`, ...pair, atMost: 1 }),
        comparedFigure({ name: `the first search for ${text}`, ours: cold, peer: pair.peer }),
        boundedFigure({ name: `longest event loop delay in the search for ${text}`, ...stall, ours: cold.stall }),
      );
    }
    return [
      comparedFigure({ name: `unusual MTUs on ${size}`, ...sides, atMost: 0.2, note: "peer: Python's json module" }),
      comparedFigure({ name: "the first such query after a start", ours: first, peer: sides.peer }),
      boundedFigure({ name: "longest event loop delay in that query", ...stall, ours: light.stall }),
      boundedFigure({ name: `whole entries on ${selector}`, unit: "s", ours: heavy.cpu, wall: heavy.wall }),
      boundedFigure({ name: "longest event loop delay in that query of entries", ...stall, ours: heavy.stall }),
      ...searches,
    ];
  } finally {
    await store.close();
  }
}

async function watched(work: () => Promise<unknown>): Promise<Sample & { readonly stall: number }> {
  const delays = monitorEventLoopDelay({ resolution: 1 });
  delays.enable();
  // The monitor measures between two of its own timers.
  await setTimeout(5);
  const elapsed = startClock();
  await work();
  const sample = elapsed();
  await setTimeout(5);
  delays.disable();
  return { ...sample, stall: delays.max / 1e9 };
}
