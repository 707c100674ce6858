/** One Tenure server that many cells share. */
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { StartedRun, StartedSubmission } from "../../contract/api/common.ts";
import { FINAL_PLAN_STATES } from "../../contract/plan-state.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import type { WorldOptions } from "../support/pipeline-world.ts";
import { type Cell, type Scenario, kindsOf, timeoutsOf } from "./cell.ts";
import { MODULES, planRequest } from "./changes.ts";
import type { DeviceKind } from "./device-kinds.ts";
import { type Tenure, Trial } from "./trial.ts";

/** Stretches the confirm window and the time-outs on a slow or busy machine. */
const SLOWDOWN = Number(process.env["TENURE_FAULTS_SLOWDOWN"] ?? 1);
/** Cells are planned only this many at a time, so a busy server starts fewer and running ones keep their deadlines. */
const LANES = 3;

export class Lab {
  readonly site: Site;
  readonly #lanes: Promise<unknown>[] = [];
  #cells = 0;

  constructor(site: Site) {
    this.site = site;
  }

  static async start(windowSeconds: number, options: Pick<WorldOptions, "temporalStorage"> = {}): Promise<Lab> {
    const transaction = { confirmWindow: windowSeconds * SLOWDOWN, heartbeatTimeout: 8 * SLOWDOWN };
    return new Lab(
      await startSite({ engine: "temporal", ...options, transaction, config: { locks: { reapEvery: 2 } } }),
    );
  }

  /** Adds and imports the devices of a cell and plans its change. */
  plan(cell: Cell): Promise<Trial> {
    this.#cells += 1;
    const [name, lane] = [`c${this.#cells}`, this.#cells % LANES];
    const trial = Promise.allSettled([this.#lanes[lane]]).then(() => this.#prepare(name, cell));
    this.#lanes[lane] = trial;
    return trial;
  }

  async #prepare(name: string, cell: Cell): Promise<Trial> {
    const { site } = this;
    const kinds = kindsOf(cell);
    // Direct devices are written in the order of their names.
    const names = [`${name}-a`, `${name}-b`] as const;
    const { imported, drift, route, body } = planRequest(name, cell, names);
    const devices = await Promise.all([
      this.#add(names[0], kinds[0], imported, cell.scenario),
      this.#add(names[1], kinds[1], imported, {}),
    ]);
    await site.importOf(...names);
    for (const device of devices) device.edit(drift);
    const plan = await site.planOf(await site.api.post<StartedSubmission>(route, body));
    return new Trial({ tenure: tenureOf(site, plan), cell, kinds, devices, plan: plan.plan });
  }

  async #add(name: string, kind: DeviceKind, config: string, scenario: Partial<Scenario>): Promise<Simulator> {
    const { site } = this;
    const { quirks = [] } = scenario;
    const device = await site.start(name, { ...kind.simulator, modules: MODULES, quirks, initialConfigXml: config });
    const settings = {
      name,
      credentials: site.credentials,
      ...kind.settings(device),
      ...timeoutsOf(kind, scenario, SLOWDOWN),
    };
    await site.run(await site.api.post<StartedRun>("/devices", settings));
    return device;
  }
}

function tenureOf(site: Site, plan: PlanSummary): Tenure {
  return {
    approve: () => site.approve(plan),
    async progress() {
      const { state, revision, outcomes } = await site.plan(plan.plan);
      return { hasEnded: FINAL_PLAN_STATES.has(state), revision, outcomes };
    },
    async device(name) {
      const { commitClass, sync } = await site.show(name);
      const desired = await site.api.getText(`/devices/${name}/config`, { as: "xml" });
      return { commitClass, inSync: sync.kind === "in-sync", desired };
    },
  };
}
