/** The work that no discovery can avoid: one pass of its final documents through each stage of the proof. */
import { join } from "node:path";
import { build } from "esbuild";
import { type Figure, type Sample, comparedFigure, medianSample } from "../figure.ts";
import { runReporting } from "../measure.ts";

/** In the order of the samples of discovery-floor-work.ts. */
const STAGES = ["one parse", "one compile", "one trial put", "one compile and put on an empty device"];

export async function floorFigures(vlans: number, runs: number, imported: Sample): Promise<readonly Figure[]> {
  const { samples } = await runReporting(process.execPath, [await bundledWork(), String(vlans), String(runs)]);
  return STAGES.map((stage, index) => {
    const ours = medianSample(samples.filter((_, at) => at % STAGES.length === index));
    return comparedFigure({ name: `its documents alone: ${stage}, against that import`, ours, peer: imported });
  });
}

/** The server runs a bundle too. Under tsx, each closure would cost a call that sets its name. */
async function bundledWork(): Promise<string> {
  // As deep as this file, because the work finds its modules by a relative path.
  const outfile = join(import.meta.dirname, "..", "..", ".cache", "bench", "discovery-floor-work.mjs");
  const entryPoints = [join(import.meta.dirname, "discovery-floor-work.ts")];
  await build({ entryPoints, outfile, bundle: true, packages: "external", platform: "node", format: "esm" });
  return outfile;
}
