/** Parts `earlier` and `earlier-held`: this build against that of the commit that `--against` names. */
import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { launcher } from "../../client/demo/run-tenure.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { type BenchOptions, type Figure, type Sample, boundedFigure, comparedFigure } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { inTurn } from "../measure.ts";
import type { FleetShape } from "./devices.ts";
import { idleWithHeldChanges } from "./held.ts";
import { type FleetLab, withFleet } from "./lab.ts";

/** Of each server. The first changes compile its code. */
const CHANGES = { warmUp: 3, measured: 10 };

export function earlierChangeFigures(shape: FleetShape, { against, runs }: BenchOptions): Promise<readonly Figure[]> {
  return withBuildOf(against, async (earlier) => {
    const costOn = (program: string) => () => withFleet(shape, costOfChange, program);
    const pair = await inTurn({ ours: costOn(launcher), peer: costOn(earlier) }, { runs, warmUp: "none" });
    const name = `one leaf on ${shape.devices} devices of ${shape.leafs} leafs, against ${against}`;
    return [comparedFigure({ name, ...pair, atMost: 1.05 })];
  });
}

export function earlierHeldFigures(options: BenchOptions): Promise<readonly Figure[]> {
  return withBuildOf(options.against, async (earlier) => {
    const ours = await idleWithHeldChanges(options, launcher);
    const peer = await idleWithHeldChanges(options, earlier);
    const requests = ours.requests.reduce((sum, count) => sum + count, 0);
    return [
      comparedFigure({ name: `idle load with held changes, against ${options.against}`, ours, peer, atMost: 1 }),
      boundedFigure({ name: "device requests meanwhile", unit: "times", ours: requests, atMost: 0 }),
    ];
  });
}

/** The changes are timed together, because a server does some of the work of one after its command has ended. */
async function costOfChange(lab: FleetLab): Promise<Sample> {
  const change = async (count: number): Promise<void> => {
    for (let done = 0; done < count; done += 1) await lab.changeLeaf("all-or-nothing");
  };
  await lab.importAll();
  await change(CHANGES.warmUp);
  const { cpu, wall } = await lab.timed("changes", () => change(CHANGES.measured));
  return { cpu: cpu / CHANGES.measured, wall: wall / CHANGES.measured };
}

/** Installs and builds the commit, and gives its `bin/tenure`. Without a commit there are no figures. */
export function withBuildOf(
  commit: string | undefined,
  use: (program: string) => Promise<readonly Figure[]>,
): Promise<readonly Figure[]> {
  if (commit === undefined) return Promise.resolve([]);
  return withFolder((folder) => {
    const archive = join(folder, "source.tar");
    execFileSync("git", ["archive", "-o", archive, "--end-of-options", commit], { cwd: packageRoot });
    execFileSync("tar", ["xf", archive], { cwd: folder });
    // Set-up keeps Temporal's program there.
    symlinkSync(join(packageRoot, ".cache"), join(folder, ".cache"));
    execFileSync("npm", ["ci", "--no-audit"], { cwd: folder, stdio: ["ignore", 2, 2] });
    return use(join(folder, "bin", "tenure"));
  });
}
