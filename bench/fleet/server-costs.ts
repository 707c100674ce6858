/** The server's CPU time and heap for each device, without Temporal or connections. */
import { type Figure, boundedFigure } from "../figure.ts";
import { withFolder } from "../folder.ts";
import { type WorkReport, runWork } from "../measure.ts";
import type { FleetShape } from "./devices.ts";

export async function serverFigures(shape: FleetShape): Promise<readonly Figure[]> {
  const fewer = Math.floor(shape.devices / 2);
  const small = await measure({ ...shape, devices: fewer });
  const { heap, heapWithoutTrees, ...times } = await measure(shape);
  const perLeaf = (addedMb: number): number => (addedMb * 2 ** 20) / (shape.devices - fewer) / shape.leafs;
  return [
    ...Object.entries(times).map(([name, ours]) =>
      boundedFigure({ name: `CPU time for each device: ${name}`, unit: "s", ours: Number(ours) }),
    ),
    boundedFigure({
      name: `heap that a service change and a rollback hold for each further device of ${shape.leafs} leafs`,
      unit: "bytes/leaf",
      ours: perLeaf(Number(heap) - Number(small["heap"])),
      atMost: 100,
      note: `${Number(small["heap"]).toFixed(0)} MB at ${fewer} devices, ${Number(heap).toFixed(0)} MB at ${shape.devices}`,
    }),
    boundedFigure({
      name: "the same without the cache of parsed configurations, which has a size limit",
      unit: "bytes/leaf",
      ours: perLeaf(Number(heapWithoutTrees) - Number(small["heapWithoutTrees"])),
    }),
  ];
}

/** The changes run in a new process, so that what the imports cached does not count. */
function measure({ devices, leafs }: FleetShape): Promise<WorkReport["facts"]> {
  return withFolder(async (folder) => {
    const run = (part: string): Promise<WorkReport> =>
      runWork("fleet/server-work.ts", [folder, String(devices), String(leafs), part], { nodeOptions: ["--expose-gc"] });
    return { ...(await run("import")).facts, ...(await run("change")).facts };
  });
}
