/** Part `held`: approved changes that wait for their window or for the end of a freeze. */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { createApiClient } from "../../client/api-client.ts";
import type { ApiClient } from "../../contract/api/client.ts";
import type { ApprovePlanRequest } from "../../contract/api/plans/requests.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { inWindows } from "../../workflows/in-windows.ts";
import { type BenchOptions, type Figure, type Sample, boundedFigure, comparedFigure } from "../figure.ts";
import { deviceName, interfaceName } from "../graph/network.ts";
import { type FleetLab, withFleet } from "./lab.ts";
import { MODELS } from "./models.ts";

/** The server looks at every approved plan at least every 30 s. */
const WAIT_MS = 35_000;
const SUBMITTERS = 4;
const FIFTHS = 5;

type Terms = Pick<ApprovePlanRequest, "at" | "change">;

const SCHEDULED: Terms = { at: "2092-01-01T00:00Z", change: true };
const ON_FROZEN_DEVICES: readonly Terms[] = [{ change: true }, SCHEDULED];
/** No calendar covers it, so it can be changed while the others are frozen. */
const OPEN_DEVICE = deviceName(1);

const DEFINITION = `kind: definition
name: port
version: "1"
parameters: { type: object, properties: { port: { type: string } } }
rules:
  - path: /interfaces/interface[name='\${params.port}']/mtu
    value: 2000
`;

interface Run {
  readonly lab: FleetLab;
  readonly api: ApiClient;
  readonly plans: number;
}

export function heldFigures(options: BenchOptions): Promise<readonly Figure[]> {
  return withFrozenFleet(options, async (run) => [await holdChanges(run), ...(await waitFigures(run))]);
}

/** The cost of a wait with all changes held, on the build with this `bin/tenure`. */
export function idleWithHeldChanges(options: BenchOptions, program: string): Promise<CountedSample> {
  const measure = async (run: Run): Promise<CountedSample> => {
    await holdChanges(run);
    // The work for the last approvals is not idle load.
    await pause(WAIT_MS);
    return counted(run.lab, "wait", () => pause(4 * WAIT_MS));
  };
  return withFrozenFleet(options, measure, program);
}

function withFrozenFleet<T>(options: BenchOptions, use: (run: Run) => Promise<T>, program?: string): Promise<T> {
  const { plans = 1000, devices = Math.ceil(plans / 10) } = options;
  if (devices < 2 || plans < FIFTHS) throw new RangeError("needs at least 2 devices and 5 plans; try --plans 20");
  // One port for each plan, and one for the unrelated change.
  const leafs = (Math.ceil(plans / devices) + 1) * MODELS.plain.leafs;
  const freeze = async (lab: FleetLab): Promise<T> => {
    await lab.importAll();
    const api = createApiClient({ dataFolder: join(lab.folder, "data"), actor: "bench" });
    await approve(api, `${DEFINITION}---\n${freezeUntil(lab, "2090-01-01T00:00")}`, "applied");
    return use({ lab, api, plans });
  };
  return withFleet({ devices, leafs }, freeze, program);
}

async function holdChanges({ lab, api, plans }: Run): Promise<Figure> {
  const indexes = Array.from({ length: plans }, (_, index) => index);
  const hold = (index: number): Promise<void> => {
    const device = deviceName((index % lab.devices.length) + 1);
    const port = Math.floor(index / lab.devices.length) + 1;
    const terms = device === OPEN_DEVICE ? SCHEDULED : ON_FROZEN_DEVICES[index % ON_FROZEN_DEVICES.length];
    return approve(api, portService(device, port), "held", terms);
  };
  const holdFifth = async (fifth: number): Promise<Sample> => {
    const part = indexes.filter((index) => Math.floor((index * FIFTHS) / plans) + 1 === fifth);
    const { cpu, wall } = await lab.timed(`hold ${part.length} changes`, () => inWindows(part, SUBMITTERS, hold));
    return { cpu: cpu / part.length, wall: wall / part.length };
  };
  await holdFifth(1);
  const second = await holdFifth(2);
  await holdFifth(3);
  await holdFifth(4);
  const last = await holdFifth(5);
  const name = `planning and approving one of the last fifth of ${plans} held changes, against the second fifth`;
  return comparedFigure({ name, ours: last, peer: second, atMost: 1.5 });
}

async function waitFigures(run: Run): Promise<readonly Figure[]> {
  const { lab, api, plans } = run;
  const idle = await counted(lab, "wait", () => pause(WAIT_MS));
  const woken = await counted(lab, "longer freeze", async () => {
    await approve(api, freezeUntil(lab, "2091-01-01T00:00"), "applied");
    await pause(WAIT_MS);
    await untilAllHeld(run);
  });
  const unrelated = await counted(lab, "unrelated apply", async () => {
    await approve(api, portService(OPEN_DEVICE, 0), "applied");
    await untilAllHeld(run);
  });
  const requests = (name: string, counts: readonly number[]): Figure =>
    boundedFigure({ name, unit: "times", ours: counts.reduce((sum, count) => sum + count, 0), atMost: 0 });
  const cost = (name: string, { cpu, wall }: Sample): Figure => boundedFigure({ name, unit: "s", ours: cpu, wall });
  return [
    requests(`device requests while ${plans} held changes wait`, idle.requests),
    cost("CPU time of that wait", idle),
    requests("device requests after a change of their calendar", woken.requests),
    cost("CPU time of that change and wait", woken),
    requests("requests to the other devices after an unrelated apply on one", unrelated.requests.slice(1)),
    cost("CPU time until the changes of that device are held again", unrelated),
  ];
}

interface CountedSample extends Sample {
  /** For each device. */
  readonly requests: readonly number[];
}

async function counted(lab: FleetLab, name: string, work: () => Promise<unknown>): Promise<CountedSample> {
  let requests: readonly number[] = [];
  const sample = await lab.timed(name, async () => {
    await work();
    requests = lab.devices.map(({ simulator }) => simulator.rpcs().length);
  });
  return { ...sample, requests };
}

/** A stale plan does not count: Tenure must replace it, and carry its approval over. */
async function untilAllHeld({ api, plans }: Run): Promise<void> {
  for (let round = 1; ; round += 1) {
    const { openPlans, holders } = await api.call("GET /v1/status");
    const held = openPlans.filter(({ state, staleBecause }) => state === "held" && staleBecause === undefined).length;
    if (held === plans && openPlans.length === plans && holders.length === 0) return;
    if (round === 30)
      throw new Error(`${held} of ${openPlans.length} open plans are held, with ${holders.length} locks`);
    await pause(10_000);
  }
}

function freezeUntil({ devices }: FleetLab, to: string): string {
  const frozen = devices.map(({ simulator }) => simulator.name).filter((name) => name !== OPEN_DEVICE);
  const freezes = [{ from: "2000-01-01T00:00", to, reason: "benchmark" }];
  return JSON.stringify({ kind: "calendar", name: "core", devices: frozen, zone: "Europe/Berlin", freezes });
}

function portService(device: string, port: number): string {
  return JSON.stringify({
    kind: "service",
    name: `${device}-port-${port}`,
    definition: "port",
    version: "1",
    parameters: { port: interfaceName(port) },
    targets: [device],
  });
}

async function approve(api: ApiClient, text: string, expected: "applied" | "held", terms: Terms = {}): Promise<void> {
  const { plan, digest } = await planOf(api, text);
  const params = { plan };
  let { state } = await api.call("POST /v1/plans/:plan/approve", { params, body: { digest, ...terms } });
  for (let round = 0; state === "applying" && round < 12; round += 1)
    ({ state } = await api.call("GET /v1/plans/:plan/progress", { params, query: { after: state, wait: 10 } }));
  if (state !== expected) throw new Error(`plan ${plan} is ${state}, not ${expected}`);
}

async function planOf(api: ApiClient, text: string): Promise<PlanSummary> {
  const files = [{ name: "change.yaml", text }];
  const { submission } = await api.call("POST /v1/services", { body: { mode: "plan", files } });
  for (let round = 0; round < 12; round += 1) {
    const view = await api.call("GET /v1/submissions/:submission", { params: { submission }, query: { wait: 10 } });
    if (view.kind === "planned") return view.plan;
    if (view.kind !== "running") throw new Error(`no plan was made: ${JSON.stringify(view)}`);
  }
  throw new Error(`submission ${submission} has no plan after two minutes`);
}
