/**
 * Bench `plan`: how fast two configurations are compared and plans are made, beside libyang's own diff and PyPI
 * `yang.ncdiff`, and how that grows with the trees, with user-ordered lists and with the fleet.
 *
 * All sides read the same two files, each by itself; reading is not timed. Ours is judged by the first compare of a fresh
 * process, which the JavaScript engine sees for the first time; `warm` is for the process that stays, as a worker does.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  type Bench,
  type BenchOptions,
  type Figure,
  type Sample,
  boundedFigure,
  comparedFigure,
  growthFigure,
  median,
  medianSample,
  missingFigure,
  warmOf,
} from "./figure.ts";
import { withFolder } from "./folder.ts";
import { type WorkReport, inTurn, repetitionsFor, runReporting, runWork } from "./measure.ts";
import { benchModules } from "./model/modules.ts";
import { buildLibyangDiff } from "./plan/build-libyang-diff.ts";
import { directoryFigures } from "./plan/directory.ts";
import { discoveryFigures } from "./plan/discovery.ts";
import { linkFigures } from "./plan/links.ts";
import { CHANGES, type ListOrder, type TreePair, networkPair, rulePair } from "./plan/pair.ts";
import { resourceFigures } from "./plan/resources.ts";

const WORK = "plan/work.ts";
const FLEET = "plan/fleet.ts";
const NCDIFF = fileURLToPath(new URL("plan/ncdiff.py", import.meta.url));
const TREE_SIZES = [1000, 10_000, 100_000, 1_000_000];
const LIST_SIZES = [1000, 10_000, 100_000];
/** The greatest that libyang orders in bearable time: its cost grows with the square. */
const PEER_LIST_SIZE = 10_000;
const FLEETS = [10, 100, 1000];
/** Plans of one process, each for another device. */
const PLANS = 10;

export const planBench: Bench = {
  name: "plan",
  about: "comparison against libyang and yang.ncdiff; planning; growth with tree, list and fleet size",
  sizes: { leafs: 100_000, items: 200_000 },
  parts: {
    compare: compareFigures,
    ncdiff: ncdiffFigures,
    "user-order": userOrderFigures,
    growth: growthFigures,
    fleet: fleetFigures,
    links: linkFigures,
    resources: resourceFigures,
    discovery: discoveryFigures,
    directory: directoryFigures,
  },
};

async function compareFigures({ leafs, runs }: BenchOptions): Promise<readonly Figure[]> {
  const name = `${String(CHANGES)} changes found, against libyang`;
  return withFolder(async (folder) => {
    const pair = writePair(folder, networkPair(leafs));
    const warm = warmOf((await ours("compare", pair, repetitionsFor(pair.size))).samples);
    const built = await buildLibyangDiff(folder);
    if (built.kind === "missing") {
      const warmFigure = boundedFigure({ name: `${name}, warm`, unit: "s", ours: warm.cpu, wall: warm.wall });
      return [missingFigure(name, built.reason, "ratio at most 4"), warmFigure];
    }
    await requireSameChanges(built.program, pair);
    const sides = { ours: () => cold(pair), peer: () => libyang(built.program, pair) };
    const { ours: first, peer } = await inTurn(sides, { runs });
    const note = `two parsed trees of ${String(pair.size)} leafs; plan/compare/compare.ts against lyd_diff_siblings`;
    return [
      comparedFigure({ name, ours: first, peer, atMost: 4, note }),
      comparedFigure({ name: `${name}, warm`, ours: warm, peer }),
    ];
  });
}

async function ncdiffFigures({ leafs, runs, ncdiff, missing }: BenchOptions): Promise<readonly Figure[]> {
  const name = `${String(CHANGES)} changes found, against yang.ncdiff`;
  if (ncdiff === undefined)
    return [missingFigure(name, missing ?? "yang.ncdiff is not installed", "ratio at most 0.1")];
  return withFolder(async (folder) => {
    const pair = writePair(folder, networkPair(leafs));
    const edit = join(folder, "edit.xml");
    const peer = async (): Promise<Sample> => {
      return onlySample(await runReporting(ncdiff, [NCDIFF, pair.observed, pair.desired, edit, ...benchModules]));
    };
    await peer();
    const { operations } = (await ours("left-after", pair, 1, edit)).facts;
    if (operations !== 0) throw new Error(`${String(operations)} changes are left after the edit of yang.ncdiff`);
    // It takes so long that its noise does not matter.
    const sides = await inTurn({ ours: () => cold(pair), peer }, { runs: Math.min(runs, 2), warmUp: "none" });
    const note = `two parsed trees of ${String(pair.size)} leafs; its edit-config against Tenure's operations`;
    return [comparedFigure({ name, ...sides, atMost: 0.1, note })];
  });
}

async function userOrderFigures(): Promise<readonly Figure[]> {
  const note = "largest increase in cost per entry with list length; n log n gives 1.7, quadratic growth 100";
  return withFolder(async (folder) => {
    const figures: Figure[] = [];
    for (const order of ["reversed", "shuffled"] as const) {
      const costs = new Map<number, number>();
      for (const size of LIST_SIZES) costs.set(size, (await warmOrder(folder, size, order)).cpu / size);
      figures.push(growthFigure({ name: `user-ordered list, ${order}`, costs, atMost: 3, note }));
    }
    const built = await buildLibyangDiff(folder);
    if (built.kind === "missing") return figures;
    const name = `${String(PEER_LIST_SIZE)} entries reversed, warm, against libyang`;
    const warm = await warmOrder(folder, PEER_LIST_SIZE, "reversed");
    const peer = await libyang(built.program, writePair(folder, rulePair(PEER_LIST_SIZE, "reversed")));
    return [...figures, comparedFigure({ name, ours: warm, peer })];
  });
}

async function warmOrder(folder: string, size: number, order: ListOrder): Promise<Sample> {
  const { samples, facts } = await ours("compare", writePair(folder, rulePair(size, order)), repetitionsFor(size));
  const moves = Number(facts["operations"]);
  // One entry of a reversed list stays, and of a shuffled one some do.
  if (order === "reversed" ? moves !== size - 1 : moves >= size - 1 || moves < size / 2) {
    throw new Error(`${String(moves)} moves for ${String(size)} entries ${order}`);
  }
  return warmOf(samples);
}

async function growthFigures({ leafs }: BenchOptions): Promise<readonly Figure[]> {
  return withFolder(async (folder) => {
    const costs = new Map<number, number>();
    for (const size of [...new Set([...TREE_SIZES, leafs])].sort((a, b) => a - b)) {
      const pair = writePair(folder, networkPair(size));
      const { samples } = await ours("compare", pair, repetitionsFor(size));
      costs.set(size, warmOf(samples).cpu / pair.size);
    }
    const note = "largest increase in cost per leaf with tree size, for the same changes";
    return [growthFigure({ name: "growth of a compare", costs, atMost: 2, note })];
  });
}

async function fleetFigures({ items, runs }: BenchOptions): Promise<readonly Figure[]> {
  // The service of a device needs five interfaces of ten items.
  const size = Math.max(50, Math.round(items / Math.max(...FLEETS)));
  return withFolder(async (temporary) => {
    const fleets = FLEETS.map((devices) => ({
      devices,
      folder: join(temporary, String(devices)),
      made: [] as WorkReport[],
    }));
    for (const { devices, folder } of fleets) await runWork(FLEET, ["fill", folder, String(devices), String(size)]);
    for (let run = 0; run < runs; run += 1) {
      for (const { devices, folder, made } of fleets) {
        made.push(await runWork(FLEET, ["plan", folder, ...[devices, size, PLANS, run * PLANS].map(String)]));
      }
    }
    const costs = new Map(
      fleets.map(({ devices, made }) => [devices, median(made.map((one) => warmOf(one.samples).cpu))]),
    );
    const note = `increase in cost with the number of devices, each with ${String(size)} items and one service`;
    const steps = (["proposal", "goals", "section", "record"] as const).map((step) => {
      const each = fleets.map(({ made }) => median(made.map(({ facts }) => Number(facts[step]))));
      return `${step} ${each.map((cpu) => (cpu * 1000).toFixed(0)).join(", ")}`;
    });
    return [
      growthFigure({
        name: `plan of ${String(CHANGES)} changes`,
        costs,
        atMost: 2,
        note: `${note}; ms per step: ${steps.join("; ")}`,
      }),
    ];
  });
}

/* ---- both sides ---- */

/** Files of a pair. */
interface PairFiles {
  readonly observed: string;
  readonly desired: string;
  readonly size: number;
}

function writePair(folder: string, pair: TreePair): PairFiles {
  const files = { observed: join(folder, "observed.xml"), desired: join(folder, "desired.xml"), size: pair.size };
  writeFileSync(files.observed, pair.observed);
  writeFileSync(files.desired, pair.desired);
  return files;
}

function ours(work: string, pair: PairFiles, repetitions: number, ...args: readonly string[]): Promise<WorkReport> {
  const all = [work, String(repetitions), pair.observed, pair.desired, ...args];
  return runWork(WORK, all, { nodeOptions: ["--expose-gc"] });
}

async function cold(pair: PairFiles): Promise<Sample> {
  return onlySample(await ours("compare", pair, 1));
}

async function libyang(program: string, pair: PairFiles): Promise<Sample> {
  return medianSample((await libyangReport(program, pair)).samples);
}

function libyangReport(program: string, pair: PairFiles): Promise<WorkReport> {
  return runReporting(program, ["5", pair.observed, pair.desired, ...benchModules]);
}

/** A compare that overlooks something would be the fastest. */
async function requireSameChanges(program: string, pair: PairFiles): Promise<void> {
  const [our, peer] = [(await ours("changes", pair, 1)).facts, (await libyangReport(program, pair)).facts].map(
    ({ changes }) => String(changes).split("; ").sort(),
  );
  if (our?.length !== CHANGES || our.join("\n") !== peer?.join("\n")) {
    throw new Error(`the changes differ.\nTenure:\n${String(our?.join("\n"))}\nlibyang:\n${String(peer?.join("\n"))}`);
  }
}

function onlySample({ samples }: WorkReport): Sample {
  const [sample] = samples;
  if (sample === undefined) throw new Error("a benchmark process reported no result");
  return sample;
}
