/** A pull of one change among the documents of an adopted fleet, against the put that adopted them. */
import { join } from "node:path";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { type Figure, type Sample, comparedFigure, medianSample } from "../figure.ts";
import { interfaceName } from "../graph/network.ts";
import type { FleetShape } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";

interface Files {
  readonly files: readonly { readonly services?: readonly unknown[] }[];
}

export function pullFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  return withFleet(shape, async (lab) => {
    const directory = join(lab.folder, "network");
    await lab.importAll();
    const { files } = JSON.parse(await lab.tenure("discover", "*", "--out", directory)) as Files;
    const documents = files.flatMap(({ services = [] }) => services).length;
    const put = await lab.timed("put", () => apply(lab, "service", "put", directory, "--adopt"));
    const pulls: Sample[] = [];
    while (pulls.length < runs) pulls.push(await pullOne(lab, directory, `run ${pulls.length}`));
    const name = `a pull of one change among ${documents} documents, against their put`;
    return [comparedFigure({ name, ours: medianSample(pulls), peer: put, atMost: 1 })];
  });
}

async function pullOne(lab: FleetLab, directory: string, description: string): Promise<Sample> {
  const path = `/interfaces/interface[name='${interfaceName(0)}']/config/description`;
  await apply(lab, "set", lab.devices[0]?.simulator.name ?? "", path, description);
  const sample = await lab.timed("pull", async () => {
    const { files } = JSON.parse(await lab.tenure("pull", directory)) as Files;
    if (files.length !== 1) throw new Error(`the pull changed ${files.length} files`);
  });
  await apply(lab, "service", "put", directory);
  return sample;
}

async function apply(lab: FleetLab, ...words: readonly string[]): Promise<void> {
  const { plan, digest } = JSON.parse(await lab.tenure(...words)) as PlanSummary;
  await lab.tenure("plan", "approve", plan, "--digest", digest);
}
