/** The share of a state report in the CPU time of an apply. */
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { type Figure, type Sample, comparedFigure } from "../figure.ts";
import { inTurn } from "../measure.ts";
import type { FleetShape } from "./devices.ts";
import { type FleetLab, withFleet } from "./lab.ts";

const REPORT = ["--no-check", "--report-state", "--check-delay", "0s"];

export function stateReportFigures(shape: FleetShape, runs: number): Promise<readonly Figure[]> {
  return withFleet({ ...shape, model: "openconfig" }, async (lab) => {
    await lab.importAll();
    const applying = async (flags: readonly string[]): Promise<Sample> => {
      const { wall, cpu, planning, plan } = await lab.changeLeaf("all-or-nothing", flags);
      if (flags === REPORT) await requireReports(lab, plan);
      return { wall: wall - planning.wall, cpu: cpu - planning.cpu };
    };
    const pair = await inTurn({ ours: () => applying(REPORT), peer: () => applying(["--no-check"]) }, { runs });
    const name = `an apply on ${shape.devices} devices of ${shape.leafs} leafs with a state report, against one without`;
    return [comparedFigure({ name, ...pair, atMost: 1.25 })];
  });
}

/** A report gives up at its time limit, and would then look cheap. */
async function requireReports(lab: FleetLab, plan: string): Promise<void> {
  const { outcomes } = JSON.parse(await lab.tenure("plan", "show", plan)) as PlanDetail;
  const reported = outcomes.filter(({ state = [] }) => state.some(({ compared }) => compared.includes("interfaces")));
  if (reported.length < lab.devices.length)
    throw new Error(`plan ${plan} compared the state of only ${reported.length} of ${lab.devices.length} devices`);
}
