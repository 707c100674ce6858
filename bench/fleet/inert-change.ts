/** Part `inert`: a change that needs no check, on devices that could be checked, against the build that `--against` names. */
import { launcher } from "../../client/demo/run-tenure.ts";
import { type BenchOptions, type Figure, type Sample, boundedFigure, comparedFigure } from "../figure.ts";
import { interfaceName } from "../graph/network.ts";
import { inTurn } from "../measure.ts";
import type { FleetShape } from "./devices.ts";
import { withBuildOf } from "./earlier-commit.ts";
import { type FleetLab, withFleet } from "./lab.ts";

/** Of one device in one change. */
interface Requests {
  readonly logins: number;
  readonly reads: number;
}

/** Of each server. The first changes compile its code. */
const CHANGES = { warmUp: 3, measured: 10 };

export function inertChangeFigures(shape: FleetShape, { against, runs }: BenchOptions): Promise<readonly Figure[]> {
  return withBuildOf(against, async (earlier) => {
    const requests = new Map<string, Requests>();
    const costOn = (program: string) => async (): Promise<Sample> => {
      const { logins, reads, ...sample } = await withFleet({ ...shape, model: "openconfig" }, costOfChange, program);
      requests.set(program, { logins, reads });
      return sample;
    };
    const pair = await inTurn({ ours: costOn(launcher), peer: costOn(earlier) }, { runs, warmUp: "none" });
    const counts = (["logins", "reads"] as const).map((kind) =>
      boundedFigure({
        name: `${kind} for each device`,
        unit: "times",
        ours: requests.get(launcher)?.[kind] ?? Infinity,
        atMost: requests.get(earlier)?.[kind] ?? 0,
      }),
    );
    const name = `a description on ${shape.devices} devices of ${shape.leafs} leafs, against ${against}`;
    return [comparedFigure({ name, ...pair, atMost: 1 }), ...counts];
  });
}

async function costOfChange(lab: FleetLab): Promise<Sample & Requests> {
  await lab.importAll();
  await lab.timed("first changes", () => changeDescriptions(lab, CHANGES.warmUp));
  let requests: Requests = { logins: 0, reads: 0 };
  const { cpu, wall } = await lab.timed("changes", async () => {
    await changeDescriptions(lab, CHANGES.measured);
    requests = requestsOf(lab);
  });
  return { cpu: cpu / CHANGES.measured, wall: wall / CHANGES.measured, ...requests };
}

async function changeDescriptions(lab: FleetLab, count: number): Promise<void> {
  const path = `/interfaces/interface[name='${interfaceName(0)}']/config/description`;
  for (let done = 0; done < count; done += 1) {
    lab.mtu += 1;
    const opened = await lab.tenure("set", "router-*", path, `circuit ${lab.mtu}`);
    const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
    await lab.tenure("plan", "approve", plan, "--digest", digest);
  }
}

function requestsOf({ devices }: FleetLab): Requests {
  const logs = devices.map(({ simulator }) => simulator.rpcs());
  const changes = devices.length * CHANGES.measured;
  const logins = logs.reduce((sum, log) => sum + new Set(log.map(({ session }) => session)).size, 0);
  const reads = logs.flat().filter(({ operation }) => operation.startsWith("get")).length;
  return { logins: logins / changes, reads: reads / changes };
}
