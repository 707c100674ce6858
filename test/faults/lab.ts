/** One Tenure server that many cells share. */
import type { PlanSummary, StartedRun } from "../../contract/api.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import type { WorldOptions } from "../support/pipeline-world.ts";
import type { Cell, Scenario } from "./cell.ts";
import { LEAF_CHANGE, MODULES, leafService, linkXml } from "./changes.ts";
import { type DeviceKind, TWO_PHASE, WRITABLE_RUNNING } from "./device-kinds.ts";
import { Trial } from "./trial.ts";

/** Stretches the confirm window and the time-outs on a slow or busy machine. */
const SLOWDOWN = Number(process.env["TENURE_FAULTS_SLOWDOWN"] ?? 1);
const REPLACE = ' xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="replace"';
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
    return new Lab(await startSite({ ...options, transaction, config: { locks: { reapEvery: 2 } } }));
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
    const { scenario } = cell;
    const kinds = [cell.kind, scenario.aborts ? WRITABLE_RUNNING : TWO_PHASE] as const;
    // Direct devices are written in the order of their names.
    const devices = await Promise.all([
      this.#add(`${name}-a`, kinds[0], scenario),
      this.#add(`${name}-b`, kinds[1], { change: scenario.change }),
    ]);
    await this.site.importOf(...devices.map((device) => device.name));
    return new Trial({ site: this.site, cell, kinds, devices, plan: await this.#planChange(name, cell, devices) });
  }

  async #add(
    name: string,
    kind: DeviceKind,
    { quirks = [], change, faults = [] }: Partial<Scenario>,
  ): Promise<Simulator> {
    const { site } = this;
    const initialConfigXml = linkXml(change?.after ?? LEAF_CHANGE.before);
    const device = await site.start(name, { ...kind.simulator, modules: MODULES, quirks, initialConfigXml });
    const waits = !kind.features.includes("locks") || faults.some(({ action }) => action.kind === "lose-reply");
    const settings = {
      name,
      credentials: site.credentials,
      ...kind.settings(device),
      ...(waits ? { timeouts: { request: 5 * SLOWDOWN } } : {}),
    };
    await site.run(await site.api.post<StartedRun>("/devices", settings));
    return device;
  }

  #planChange(
    name: string,
    { policy, scenario: { change } }: Cell,
    devices: readonly Simulator[],
  ): Promise<PlanSummary> {
    const names = devices.map((device) => device.name);
    if (change === undefined) return this.site.put(leafService(name, names), { policy });
    for (const device of devices) device.edit(linkXml(change.before, REPLACE));
    return this.site.createPlan({ devices: names, direction: "enforce", policy });
  }
}
