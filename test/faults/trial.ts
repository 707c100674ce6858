/** One run of a cell, from approval to verdict. */
import assert from "node:assert/strict";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { eventually } from "../support/eventually.ts";
import { type Cell, cellName, rejects } from "./cell.ts";
import { LEAF_CHANGE } from "./changes.ts";
import type { DeviceKind } from "./device-kinds.ts";
import {
  type DeviceEvidence,
  type Evidence,
  FOREIGN_DRAFT,
  describeDevice,
  violations,
  deviceRecords,
} from "./invariants.ts";

interface Progress extends Pick<PlanDetail, "revision" | "outcomes"> {
  readonly hasEnded: boolean;
}

/** What a trial needs of a server with a planned change. */
export interface Tenure {
  approve(): Promise<unknown>;
  progress(): Promise<Progress>;
  device(name: string): Promise<Pick<DeviceEvidence, "inSync" | "desired"> & { readonly commitClass: unknown }>;
}

export interface TrialSetup {
  readonly tenure: Tenure;
  readonly cell: Cell;
  readonly plan: string;
  /** The subject, then the neighbour. */
  readonly devices: readonly [Simulator, Simulator];
  readonly kinds: readonly [DeviceKind, DeviceKind];
}

const RESOLVED = ["applied", "not-applied", "rolled-back", "compensated"];

export class Trial {
  readonly setup: TrialSetup;
  readonly subject: Simulator;
  readonly neighbour: Simulator;
  #hadDraft = false;
  #interrupted = false;

  constructor(setup: TrialSetup) {
    this.setup = setup;
    [this.subject, this.neighbour] = setup.devices;
  }

  async run(): Promise<Evidence> {
    await this.approve();
    const problems: string[] = [];
    await this.setup.cell.scenario.afterApproval?.(this).catch((error: unknown) => problems.push(String(error)));
    const evidence = await this.verify();
    this.#require(problems, evidence);
    return evidence;
  }

  async approve(): Promise<void> {
    const { tenure, cell, devices } = this.setup;
    const { faults = [], aborts, neighbourFaults = [rejects("write")], beforeApproval } = cell.scenario;
    for (const device of devices) {
      await eventually("the end of the planning session", () => device.sessions().length === 0 || undefined);
      assert.deepEqual(device.edits(), [], "invariant 3: an edit before the approval");
      device.clearRpcs();
    }
    this.subject.setFaults(faults);
    if (aborts) this.neighbour.setFaults(neighbourFaults);
    beforeApproval?.(this);
    this.#hadDraft = JSON.stringify([faults, this.subject.configXml("candidate")]).includes(FOREIGN_DRAFT);
    await tenure.approve();
  }

  /** Waits until the subject holds a request. */
  async held(): Promise<void> {
    await eventually(
      `the held request (${cellName(this.setup.cell)})`,
      () => this.subject.heldBy("hold") > 0 || undefined,
    );
  }

  release(): void {
    this.subject.releaseFault("hold");
  }

  /** Releases the request after a fault of Tenure itself, which may also abort the neighbour's own transaction. */
  releaseAfterInterruption(): void {
    this.#interrupted = true;
    this.release();
  }

  /** Checks the invariants when the plan ends, and again once recovery has resolved any unknown outcome. */
  async verify(): Promise<Evidence> {
    const { cell } = this.setup;
    let evidence = await this.#evidenceWhen("the end of the plan", ({ hasEnded }) => hasEnded);
    if (!cell.scenario.outcomes?.includes("unknown") && !evidence.devices.every(({ outcome }) => isKnown(outcome))) {
      evidence = await this.#evidenceWhen(
        "recovery",
        ({ outcomes }) => outcomes.length === 2 && outcomes.every(isKnown),
      );
    }
    if (!cell.scenario.invariantsOnly) this.#require([...unmetExpectations(cell, evidence)], evidence);
    return evidence;
  }

  async #evidenceWhen(what: string, reached: (plan: Progress) => boolean): Promise<Evidence> {
    const { tenure, cell } = this.setup;
    const problems: string[] = [];
    const ask = async (): Promise<Progress | undefined> => [await tenure.progress()].find(reached);
    const detail = await eventually(what, ask, { pauseMs: 1000 }).catch((error: unknown) => {
      problems.push(String(error));
      return tenure.progress();
    });
    const oneTransaction = cell.policy === "all-or-nothing";
    const devices = await Promise.all([this.#deviceEvidence(0, detail), this.#deviceEvidence(1, detail)]);
    const confirmed = detail.revision !== undefined || detail.outcomes.some(({ kind }) => kind === "applied");
    const recovering = this.#interrupted && !devices.every(({ outcome }) => isKnown(outcome));
    const decided = oneTransaction ? confirmed && !recovering : !this.#interrupted;
    const evidence = { change: cell.scenario.change ?? LEAF_CHANGE, oneTransaction, decided, devices };
    this.#require([...problems, ...violations(evidence)], evidence);
    return evidence;
  }

  async #deviceEvidence(index: 0 | 1, { outcomes }: Progress): Promise<DeviceEvidence> {
    const { tenure, cell, devices, kinds } = this.setup;
    const device = devices[index];
    const { name } = device;
    const isSubject = device === this.subject;
    const { commitClass, inSync, desired } = await tenure.device(name);
    assert.equal(commitClass, kinds[index].commitClass);
    // Recovery may have resolved the device since the plan was read.
    const isOutdated = inSync && !outcomes.every(isKnown);
    const latest = isOutdated ? (await tenure.progress()).outcomes : outcomes;
    return {
      name,
      kind: kinds[index],
      healthy: !isSubject && !cell.scenario.aborts,
      lockedOut: isSubject && cell.scenario.locksOut === true,
      hasSideEffects: isSubject && cell.scenario.hasSideEffects,
      foreign: isSubject ? cell.scenario.foreign : undefined,
      failsCheck: isSubject && cell.scenario.checks !== undefined && !cell.scenario.passesChecks,
      hadDraft: isSubject && this.#hadDraft,
      outcome: latest.find((outcome) => outcome.name === name),
      inSync,
      desired,
      ...deviceRecords(device),
    };
  }

  #require(problems: readonly string[], { devices }: Evidence): void {
    if (problems.length === 0) return;
    assert.fail([problems.join("; "), `in ${cellName(this.setup.cell)}`, ...devices.map(describeDevice)].join("\n"));
  }
}

function isKnown(outcome: DeviceEvidence["outcome"]): boolean {
  return outcome !== undefined && outcome.kind !== "unknown";
}

/** What the scenario requires beyond the invariants, which a transaction that never writes would also meet. */
function* unmetExpectations({ scenario }: Cell, { devices }: Evidence): Iterable<string> {
  const { outcomes = RESOLVED, reports, neverReports, keeps, faults = [] } = scenario;
  const { outcome, running, requests } = devices[0]!;
  if (!outcomes.includes(outcome?.kind ?? "unknown")) yield `${outcome?.kind}, expected ${outcomes.join(" or ")}`;
  if (reports !== undefined && !reports.test(JSON.stringify(outcome))) yield `the outcome does not report ${reports}`;
  if (neverReports?.test(JSON.stringify(outcome))) yield `the outcome reports ${neverReports}`;
  if (keeps !== undefined && !running.includes(keeps)) yield `${keeps} was overwritten`;
  const drops = faults.some(({ action }) => ["drop-session", "lose-reply", "reboot"].includes(action.kind));
  if (drops && !scenario.locksOut && !requests.some((request) => request.outcome === "dropped"))
    yield "the fault never fired";
  for (const device of devices) {
    if (device.candidateModified && !device.hadDraft) yield `${device.name}: an edit was left in the candidate`;
    const isWarned = /saved/iu.test(String(device.outcome?.warnings));
    const mustBeSaved = device.outcome?.kind === "applied" && device.kind.features.includes("save");
    if (mustBeSaved && !device.saved && !isWarned) yield `${device.name}: not saved, without a warning`;
  }
}
