/** Usage (by soak.ts): work.ts FOLDER PLANS DEVICES. Prints the figures as JSON. */
import { type Figure, boundedFigure, median } from "../../figure.ts";
import { LOGIN } from "../devices.ts";
import { withFleet } from "../lab.ts";
import { type Soak, changePassword, pruneInReserve, runLowOnSpace, runOutOfSpace, storePassword } from "./bad-days.ts";
import { SoakPlans } from "./plans.ts";
import { PrivateDisk } from "./private-disk.ts";

const LEAFS = 100;
const MEASURES = {
  cpuMs: { label: "CPU for each plan", unit: "ms", atMost: 1.15 },
  residentMb: { label: "memory", unit: "MB", atMost: 1.1 },
} as const;

/** Of the server's process, over a run of plans. */
type Usage = Readonly<Record<keyof typeof MEASURES, number>>;

interface Growth {
  readonly early: Usage;
  readonly late: Usage;
}

/** Three lives of the server. The events come between the measured plans, so that none frees memory among them. */
async function runSoak(soak: Soak, count: number): Promise<readonly Figure[]> {
  const { lab, plans } = soak;
  const credentials = await storePassword(soak);
  for (const { name } of plans.devices) await lab.tenure("device", "set", name, "--credentials", credentials);
  await lab.importAll();
  await lab.tenure("watch", "start", "--all", "--every", "1m");
  const first = await measureLife(soak, count / 2);
  await changePassword(soak);
  await runLowOnSpace(soak);
  const second = await measureLife(soak, count / 4);
  await runOutOfSpace(soak);
  await pruneInReserve(soak);
  await lab.restart();
  const third = await measureLife(soak, count / 4);
  await lab.checkDrift();
  await lab.tenure("admin", "check");
  const { alerts = [], openPlans } = await plans.api.call("GET /v1/status");
  plans.expect(alerts.length + openPlans.length === 0, "no alert or open plan is left");
  return [
    countFigure(`false outcomes in ${plans.count} plans on ${plans.devices.length} devices`, plans.falseOutcomes),
    countFigure("unexpected plan states, checks and alerts", plans.surprises),
    ...[first, second, third].flatMap((life, index) => [
      lateOverEarly("residentMb", `life ${index + 1}`, life),
      lateOverEarly("cpuMs", `life ${index + 1}`, life),
    ]),
    lateOverEarly("cpuMs", "up to the prune", { early: first.early, late: second.late }),
  ];
}

/** Compares the last fifth of the plans with the second. The first warms the process up. */
async function measureLife(soak: Soak, count: number): Promise<Growth> {
  const fifth = Math.round(count / 5);
  await measurePlans(soak, fifth);
  const early = await measurePlans(soak, fifth);
  await measurePlans(soak, 2 * fifth);
  return { early, late: await measurePlans(soak, fifth) };
}

async function measurePlans({ lab, plans }: Soak, count: number): Promise<Usage> {
  const before = lab.worker().cpu;
  const resident: number[] = [];
  await lab.timed(`plans ${plans.count + 1} to ${plans.count + count}`, async () => {
    while (resident.length < count) {
      await plans.routine();
      resident.push(lab.worker().residentMb);
    }
  });
  return { cpuMs: (1000 * (lab.worker().cpu - before)) / count, residentMb: median(resident) };
}

function lateOverEarly(measure: keyof Usage, span: string, { early, late }: Growth): Figure {
  const { label, unit, atMost } = MEASURES[measure];
  return boundedFigure({
    name: `server's ${label}, late over early, ${span}`,
    unit: "times",
    ours: late[measure] / early[measure],
    atMost,
    note: `${early[measure].toFixed(0)} ${unit}, then ${late[measure].toFixed(0)} ${unit}`,
  });
}

function countFigure(name: string, findings: readonly string[]): Figure {
  const note = findings.slice(0, 5).join("; ");
  return boundedFigure({ name, unit: "times", ours: findings.length, atMost: 0, ...(note !== "" && { note }) });
}

const [folder = "", planCount, deviceCount] = process.argv.slice(2);
const disk = new PrivateDisk(folder);
process.env["TMPDIR"] = folder;
const user = { name: LOGIN.username, password: LOGIN.password };
const figures = await withFleet({ devices: Number(deviceCount), leafs: LEAFS, users: [user] }, (lab) =>
  runSoak({ lab, disk, user, plans: new SoakPlans(lab) }, Number(planCount)),
);
process.stdout.write(JSON.stringify(figures));
