/** A procedure that drains, changes and undrains: its cost against single plans, and its histories with `each`. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { StatusView } from "../../contract/api/system/views.ts";
import { type Figure, type Sample, boundedFigure, comparedFigure, medianSample } from "../figure.ts";
import { interfaceName } from "../graph/network.ts";
import type { FleetShape } from "./devices.ts";
import { type HistorySize, historySizes } from "./histories.ts";
import { type FleetLab, withFleet } from "./lab.ts";

const ALL = "router-*";
const PORT = `/interfaces/interface[name='${interfaceName(0)}']`;
const DRAIN = { path: `${PORT}/description`, value: "drained" };
const MTU = `${PORT}/mtu`;
/** A workflow continues as new at a tenth of Temporal's limits, which are 51,200 events and 50 MB. */
const LIMITS = { events: 6400, megabytes: 6.25 };

type Created = Pick<PlanSummary, "plan" | "digest">;

/** The CPU time of the commands is left out: the single plans need many more, and each starts a process. */
export function procedureFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  return withFleet(shape, async (lab) => {
    await lab.importAll();
    const turns: Record<"procedure" | "previews" | "plans", Sample>[] = [];
    while (turns.length <= runs) turns.push({ procedure: await wholeProcedure(lab), ...(await singlePlans(lab)) });
    const measured = turns.slice(1);
    const ours = medianSample(measured.map(({ procedure }) => procedure));
    return [
      comparedFigure({
        name: `a procedure of 3 changes on ${shape.devices} devices, against its steps as single previews and plans`,
        ours,
        peer: medianSample(measured.map(({ previews, plans }) => total([previews, plans]))),
        atMost: 1.3,
        note: "server, worker and Temporal. The peer makes 6 plans that it does not apply, and applies 3 others",
      }),
      comparedFigure({
        name: "the same, against the 3 applied plans alone",
        ours,
        peer: medianSample(measured.map(({ plans }) => plans)),
      }),
    ];
  });
}

async function wholeProcedure(lab: FleetLab): Promise<Sample> {
  const file = await writeProcedure(lab, ALL, {});
  const sample = await lab.timedServer("procedure", async () =>
    approve(lab, await create(lab, "plan", "create", "--procedure", file)),
  );
  checkDevices(lab);
  return sample;
}

/** For each step: a plan as its preview, the plan that is applied, and a plan of its revert as the preview of its way back. */
async function singlePlans(lab: FleetLab): Promise<Record<"previews" | "plans", Sample>> {
  const previews: Sample[] = [];
  const plans: Sample[] = [];
  const preview = async (...words: readonly string[]): Promise<void> => {
    let plan = "";
    previews.push(await lab.timedServer("preview", async () => ({ plan } = await create(lab, ...words))));
    await lab.tenure("plan", "cancel", plan);
  };
  const step = async (...words: readonly string[]): Promise<string> => {
    await preview(...words);
    let plan = "";
    plans.push(await lab.timedServer("step", async () => (plan = await approve(lab, await create(lab, ...words)))));
    await preview("plan", "revert", plan);
    return plan;
  };
  lab.mtu += 1;
  const drain = await step("set", ALL, DRAIN.path, DRAIN.value);
  await step("set", ALL, MTU, String(lab.mtu));
  await step("plan", "revert", drain);
  checkDevices(lab);
  return { previews: total(previews), plans: total(plans) };
}

/** One run, because it takes minutes. */
export function eachFigures(shape: FleetShape): Promise<readonly Figure[]> {
  return withFleet(shape, async (lab) => {
    await lab.importAll();
    // The simulated devices have no operational state to compare.
    const file = await writeProcedure(lab, undefined, { each: ALL, checkEach: false });
    let created: Created = { plan: "", digest: "" };
    const planning = await lab.timed("preview", async () => {
      created = await create(lab, "plan", "create", "--procedure", file);
    });
    const running = await lab.timed("run", () => approve(lab, created));
    checkDevices(lab);
    const { health } = JSON.parse(await lab.tenure("status")) as StatusView;
    const sizes = await historySizes(health.temporal.address, created.plan);
    const timeFigure = (name: string, { cpu, wall }: Sample): Figure =>
      boundedFigure({ name, unit: "s", ours: cpu, wall });
    return [
      ...historyFigures(sizes),
      timeFigure(`plan create of each over ${shape.devices} devices`, planning),
      timeFigure("its run", running),
    ];
  });
}

function historyFigures(sizes: readonly HistorySize[]): readonly Figure[] {
  const byWorkflow = [...new Set(sizes.map(({ workflow }) => workflow))].sort().map((workflow) => {
    const runs = sizes.filter((each) => each.workflow === workflow);
    return `${workflow}: ${runs.length} runs, up to ${largest(runs, "events")} events and ${largest(runs, "bytes")} bytes`;
  });
  return [
    boundedFigure({
      name: "longest history of a workflow run",
      unit: "events",
      ours: largest(sizes, "events"),
      atMost: LIMITS.events,
      note: byWorkflow.join("; "),
    }),
    boundedFigure({
      name: "largest history of a workflow run",
      unit: "MB",
      ours: largest(sizes, "bytes") / 2 ** 20,
      atMost: LIMITS.megabytes,
    }),
  ];
}

function largest(sizes: readonly HistorySize[], field: "events" | "bytes"): number {
  if (sizes.length === 0) throw new Error("Temporal lists no workflow of the procedure");
  return Math.max(...sizes.map((each) => each[field]));
}

/** It sets a new MTU. */
async function writeProcedure(lab: FleetLab, device: string | undefined, fields: object): Promise<string> {
  lab.mtu += 1;
  const steps = [
    { name: "drain", set: { device, ...DRAIN } },
    { name: "mtu", set: { device, path: MTU, value: lab.mtu } },
    { revert: "drain" },
  ];
  const file = join(lab.folder, "procedure.yaml");
  await writeFile(file, JSON.stringify({ kind: "procedure", name: "mtu", ...fields, steps }));
  return file;
}

async function create(lab: FleetLab, ...words: readonly string[]): Promise<Created> {
  return JSON.parse(await lab.tenure(...words)) as Created;
}

/** Returns the plan's id once it is applied. */
async function approve(lab: FleetLab, { plan, digest }: Created): Promise<string> {
  await lab.tenure("plan", "approve", plan, "--digest", digest);
  return plan;
}

function checkDevices({ devices, mtu }: FleetLab): void {
  for (const { simulator } of devices) {
    const running = simulator.configXml("running");
    if (simulator.state().pending !== undefined || !running.includes(`>${mtu}<`) || running.includes(DRAIN.value))
      throw new Error(`${simulator.name} does not have the change, or is still drained`);
  }
}

function total(samples: readonly Sample[]): Sample {
  return samples.reduce((sum, { wall, cpu }) => ({ wall: sum.wall + wall, cpu: sum.cpu + cpu }));
}
