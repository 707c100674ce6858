/**
 * The world that workflows see in their tests: devices that keep one text as configuration, and an owner that keeps
 * plans, decisions and locks in memory. Both follow the contract by themselves; a test scripts single answers (refuse,
 * lose the reply, revert) and reads what happened from the log. Locks are the real table and the real activities.
 */
import { ApplicationFailure } from "@temporalio/common";
import { CompleteAsyncError } from "@temporalio/activity";
import type { DeviceActivities, GraphActivities } from "../../contract/activities.ts";
import type { LockActivities } from "../../contract/activities/transaction.ts";
import { FailureType } from "../../contract/failure.ts";
import type { PlanState } from "../../contract/plan-state.ts";
import { mayFollow } from "../../graph/journal/plan-transitions.ts";
import { type DeviceStep, FakeDevice, referenceTo, sectionOf } from "./workflow-device.ts";
import { FakeTransactions } from "./workflow-transactions.ts";
import { fleetActivities, memoryDocuments } from "./workflow-fleet.ts";
import { type WaitScript, waitActivities } from "./workflow-waits.ts";
import { headOf, isStored } from "../../contract/list.ts";
import type { DecisionValue } from "../../contract/transaction-record.ts";

/** Ends an attempt without an answer: the server notices only by its time-out. */
export function neverAnswer(): never {
  throw new CompleteAsyncError();
}

/** A reply that was lost after the session had begun to write. */
export function loseReply(): never {
  throw ApplicationFailure.nonRetryable("the session was lost", FailureType.outcomeUnknown);
}

export interface PlanRecord {
  readonly digest: string;
  readonly state: PlanState;
  readonly states: readonly PlanState[];
  readonly approvals: number;
  readonly refusals: readonly string[];
  readonly reason: string | undefined;
  readonly body: string | undefined;
}

export class World {
  readonly #devices = new Map<string, FakeDevice>();
  readonly #smallPlans = new Map<string, readonly string[]>();
  readonly #plans = new Map<string, PlanRecord>();
  readonly documents = memoryDocuments();
  readonly transactions = new FakeTransactions(this);
  #revision = 0;
  /** `prepare alpha-r1`, `decide alpha confirm`, ...: in the order in which it happened. */
  readonly log: string[] = [];
  readonly staleBases = new Set<string>();
  /** What an approval is refused with, by plan. */
  readonly approvalRefusals = new Map<string, string>();
  /** How many people have to approve, by plan; one where it is not here. */
  readonly approvalsNeeded = new Map<string, number>();
  /** What the record of an approval waits for, by plan. */
  readonly approvalGates = new Map<string, Promise<void>>();
  /** By plan. */
  readonly waits = new Map<string, WaitScript>();
  /** Is the workflow closed? The owner asks Temporal; set by the test environment. */
  isClosed: (workflowId: string) => Promise<boolean> = () => Promise.resolve(false);

  device(id: string): FakeDevice {
    const device = this.#devices.get(id) ?? new FakeDevice(id);
    this.#devices.set(id, device);
    return device;
  }

  plan(id: string): PlanRecord {
    const plan = this.#plans.get(id);
    if (plan === undefined) throw new Error(`no plan ${id}`);
    return plan;
  }

  hasPlan(id: string): boolean {
    return this.#plans.has(id);
  }

  decision(transaction: string): DecisionValue | undefined {
    return this.transactions.decision(transaction);
  }

  /** Entries of the log about one scenario, without its name. */
  logOf(scenario: string): readonly string[] {
    return this.log.filter((line) => line.includes(scenario)).map((line) => line.replaceAll(`${scenario}-`, ""));
  }

  locked(): readonly string[] {
    const { holders, waiters } = this.transactions.locks.list();
    return [
      ...holders.map(({ request }) => `${request.request} holds`),
      ...waiters.map(({ request }) => `${request.request} waits`),
    ];
  }

  lockActivities(): LockActivities {
    return this.transactions.lockActivities();
  }

  commit(body: string | undefined): number {
    this.log.push(`commit ${body}`);
    return ++this.#revision;
  }

  graphActivities(): GraphActivities {
    const devicesOf = (plan: string) => [...this.#devices.values()].filter(({ id }) => id.startsWith(`${plan}-`));
    const fleet = fleetActivities(this, devicesOf, {
      planned: (plan) => this.#smallPlans.get(plan),
      record: (transaction) => this.transactions.journal.find(transaction),
    });
    return {
      ...fleet,
      ...waitActivities(this.waits, fleet),
      discoverNext: ({ devices, outcomes }) =>
        Promise.resolve(
          devices.slice(0, outcomes.length + 1).map((device) => ({ device, findings: `found-${device}` })),
        ),
      computePull: ({ request }) => Promise.resolve({ files: `pulled-${request}` }),
      requireUnpaused: () => Promise.resolve(),
      recordDevice: ({ device }) => Promise.resolve(void this.log.push(`record ${device.id}`)),
      deviceReference: ({ device }) => Promise.resolve(referenceTo(device)),
      // A submission names its devices: `alpha-r1,alpha-r2`.
      compileProposal: ({ submissionId, submission }) => {
        if (submission.kind !== "put")
          throw ApplicationFailure.nonRetryable(`nothing to ${submission.kind}`, FailureType.refused);
        const devices = submission.document.split(",");
        return Promise.resolve({
          proposal: `proposal-${submissionId}`,
          body: `body-${submissionId}`,
          devices,
          services: [`service-${submissionId}`],
          definitions: [],
          empty: false,
        });
      },
      planTarget: ({ device, proposal }) =>
        Promise.resolve({
          device: referenceTo(device),
          goalBefore: "goal",
          goalAfter: proposal === undefined ? "goal" : "goal-after",
          wish: proposal,
          proposal,
          revision: this.#revision,
        }),
      importObservation: ({ device, observation }) => {
        this.log.push(`import ${device} ${observation}`);
        return Promise.resolve({
          kind: "imported",
          device,
          revision: ++this.#revision,
          items: 1,
          changed: 1,
          removed: 0,
          retyped: 0,
          unfit: 0,
          affectedServices: [],
          evidence: 0,
          report: "report",
        });
      },
      compileAccept: ({ plan, devices }) =>
        Promise.resolve({
          proposal: `proposal-${plan}`,
          body: `body-${plan}`,
          devices: devices.map((each) => each.device),
          services: [],
          definitions: [],
          empty: false,
        }),
      storePlan: ({ plan, sections, body, unreachable }) => {
        const digest = `digest-${plan}`;
        const operations = headOf(sections).reduce((sum, each) => sum + each.operations, 0);
        if (!isStored(sections))
          this.#smallPlans.set(
            plan,
            sections.map(({ device }) => device),
          );
        const nothingToDo = operations === 0 && body === undefined;
        const state = nothingToDo ? "applied" : "waiting";
        this.#plans.set(plan, { digest, state, states: [state], approvals: 0, refusals: [], reason: undefined, body });
        const needed = this.approvalsNeeded.get(plan);
        return Promise.resolve({
          ...{ digest, operations, nothingToDo, unreachable: unreachable.length },
          ...(needed === undefined ? {} : { approvals: `${needed} approvals` }),
        });
      },
      storeHostPlan: ({ plan }) => {
        const digest = `digest-${plan}`;
        this.#plans.set(plan, {
          ...{ digest, state: "waiting", states: ["waiting"], approvals: 0, refusals: [] },
          ...{ reason: undefined, body: undefined },
        });
        return Promise.resolve({ digest, operations: 1, nothingToDo: false, unreachable: 0 });
      },
      exportHostGoal: ({ plan }) => {
        this.log.push(`export ${plan}`);
        return Promise.resolve(
          this.staleBases.has(plan) ? { kind: "stale", reason: "another one is exported" } : { kind: "exported" },
        );
      },
      journalApproval: async ({ plan, approve }) => {
        await this.approvalGates.get(plan);
        const record = this.plan(plan);
        const refusal = this.approvalRefusals.get(plan);
        if (refusal !== undefined) {
          this.#plans.set(plan, { ...record, refusals: [...record.refusals, refusal] });
          return { kind: "refused", code: refusal, message: refusal };
        }
        const approvals = record.approvals + 1;
        this.#plans.set(plan, { ...record, approvals });
        const needed = this.approvalsNeeded.get(plan) ?? 1;
        if (approvals < needed) return { kind: "counted", progress: `${approvals} of ${needed} approvals` };
        const held = this.waits.get(plan)?.held;
        const state = approve.hold === "hold" || held !== undefined ? "held" : "applying";
        this.#enter(plan, state, undefined);
        return { kind: "approved", state, ...held };
      },
      journalRefusal: ({ plan, code }) => {
        const record = this.plan(plan);
        this.#plans.set(plan, { ...record, refusals: [...record.refusals, code] });
        return Promise.resolve();
      },
      recordPlanState: ({ plan, state, reason }) => {
        this.#enter(plan, state, reason);
        return Promise.resolve();
      },
      ...this.transactions.control(),
      checkBase: ({ plan }) =>
        Promise.resolve(
          this.staleBases.has(plan) ? { kind: "stale", reasons: ["a value below changed"] } : { kind: "valid" },
        ),
      commitRevision: ({ body }) => Promise.resolve({ kind: "committed", revision: this.commit(body) }),
      recordFailedImport: ({ device }) => Promise.resolve(void this.log.push(`import of ${device} failed`)),
      recordReach: ({ device, failure }) =>
        Promise.resolve(void this.log.push(`reach ${device} ${failure?.code ?? "yes"}`)),
      recordSyncState: ({ device, inSync }) => Promise.resolve(void this.log.push(`sync ${device} ${inSync}`)),
    };
  }

  #enter(plan: string, state: PlanState, reason: string | undefined): void {
    const record = this.#plans.get(plan);
    if (record === undefined || record.state === state) return;
    if (!mayFollow(record.state, state))
      throw ApplicationFailure.nonRetryable(`${record.state} -> ${state}`, FailureType.internal);
    this.#plans.set(plan, { ...record, state, states: [...record.states, state], reason });
  }

  deviceActivities(): DeviceActivities {
    const on = <T>(step: DeviceStep, id: string, work: (device: FakeDevice) => T): Promise<T> => {
      const device = this.device(id);
      this.log.push(`${step} ${id}`);
      return device.run(step, () => work(device));
    };
    return {
      contactDevice: ({ device }) =>
        on("contact", device.id, () => ({
          device: { ...device, moduleSet: "modules" },
          profile: "default",
          modules: 3,
        })),
      observeDevice: ({ device }) =>
        on("observe", device.id, ({ running }) => ({ observation: `seen-${running}`, content: running })),
      planDevice: ({ target, direction }) =>
        on("plan", target.device.id, ({ running }) => {
          const wanted = direction === "accept" ? running : "after";
          return {
            section: sectionOf(running, wanted),
            operations: running === wanted ? 0 : 1,
            observation: `seen-${running}`,
          };
        }),
      readDeviceState: ({ device }) => on("observe", device.id, ({ running }) => `state-${running}`),
      checkDriftOf: ({ target }) =>
        on("drift", target.device.id, ({ running, id }) =>
          running === "before"
            ? { kind: "in-sync", device: id, revision: target.revision }
            : {
                kind: "drift",
                device: id,
                revision: target.revision,
                operations: 1,
                section: sectionOf(running, "before"),
              },
        ),
      probeDevice: ({ device }) => on("contact", device.id, () => ({ report: "report" })),
      ...this.transactions.writes(),
    };
  }
}
