/** The transaction activities of workflow tests: the real lock table and transaction journal, in memory, with fake devices. */
import { Context } from "@temporalio/activity";
import { createLockActivities } from "../../activities/control/graph-activities.ts";
import { participantOf } from "../../server/delivery/transactions/open-transaction.ts";
import type {
  Batch,
  DeviceWrites,
  LockActivities,
  Resolution,
  StepResult,
  TransactionControl,
} from "../../contract/activities/transaction.ts";
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { DecisionValue, DeviceProgress } from "../../contract/transaction-record.ts";
import { EMPTY_LOCKS, type LockEvent, applyLockEvent, findEntry } from "../../graph/locks/lock-table.ts";
import { type Locks, createLocks } from "../../graph/locks/locks.ts";
import {
  type TransactionEvent,
  TransactionJournal,
  type TransactionTable,
  applyTransactionEvent,
  isUnresolved,
} from "../../graph/transactions/transaction-journal.ts";
import { dueSaves, transactionResult } from "../../server/delivery/transactions/transaction-result.ts";
import { memoryLog } from "./memory-log.ts";
import { type DeviceStep, type FakeDevice, partsOf, referenceTo } from "./workflow-device.ts";
import type { ListStore } from "../../graph/documents/stored-list.ts";
import { applySessionEvent } from "../../graph/transactions/session-log.ts";

interface Surroundings {
  readonly log: string[];
  readonly documents: ListStore["documents"];
  device(id: string): FakeDevice;
  isClosed(workflowId: string): Promise<boolean>;
  commit(body: string): number;
}

const DONE = { kind: "done" } as const;

export class FakeTransactions {
  readonly locks: Locks;
  readonly journal: TransactionJournal;
  readonly #world: Surroundings;
  /** Decisions about transactions that had not begun. */
  readonly #early = new Map<string, DecisionValue>();

  constructor(world: Surroundings) {
    this.#world = world;
    const lockLog = memoryLog(EMPTY_LOCKS, (before, event: LockEvent) => {
      const after = applyLockEvent(before, event);
      if (event.kind === "release" || event.kind === "reap") world.log.push(`${event.kind} ${event.request}`);
      for (const {
        request: { request },
        token,
      } of after.entries)
        if (token !== findEntry(before, request)?.token) world.log.push(`grant ${request}`);
      return after;
    });
    const transactionLog = memoryLog<TransactionTable, TransactionEvent>([], (before, event) => {
      const after = applyTransactionEvent(before, event);
      if (after !== before && event.kind === "update" && event.header?.decision)
        world.log.push(`decide ${event.transaction} ${event.header.decision}`);
      return after;
    });
    this.locks = createLocks(lockLog, () => new Date());
    this.journal = new TransactionJournal(transactionLog, memoryLog([], applySessionEvent), () => new Date());
  }

  decision(transaction: string): DecisionValue | undefined {
    return this.journal.find(transaction)?.decision ?? this.#early.get(transaction);
  }

  lockActivities(): LockActivities {
    return createLockActivities({
      store: {
        locks: this.locks,
        documents: this.#world.documents,
        transactions: this.journal,
        decide: ({ transaction, value }) => Promise.resolve(this.#early.set(transaction, value).get(transaction)!),
      },
      isClosed: (workflowId) => this.#world.isClosed(workflowId),
      reapEveryMs: 300,
    });
  }

  control(): Omit<TransactionControl, "checkBase" | "commitRevision"> {
    const { journal, locks } = this;
    return {
      beginTransaction: async ({ input, parent }) => {
        const devices = input.devices.map((target): DeviceProgress => {
          const { commitClass, health, stateFacts } = this.#world.device(target.device);
          return {
            ...target,
            commitClass,
            ...(health && { health }),
            ...stateFacts,
            reference: referenceTo(target.device),
            state: "intended",
            commits: 0,
          };
        });
        const decision = this.#early.get(input.transaction);
        await journal.open({
          ...input,
          parent,
          ...(decision && { decision }),
          devices: Object.fromEntries(devices.map((each) => [each.device, each])),
        });
        return { kind: "open", participants: devices.map(participantOf) };
      },
      refreshDevices: () => Promise.resolve(),
      commitDecision: async ({ transaction }) => {
        const { decision, body, revision } = journal.get(transaction);
        if (decision === "confirm" && body !== undefined && revision === undefined)
          await journal.update(transaction, { header: { revision: this.#world.commit(body) } });
      },
      releaseDevices: ({ transaction, devices }) =>
        locks.releaseKeys(
          transaction,
          devices.map((device) => `device/${device}`),
        ),
      concludeTransaction: async ({ transaction, abort }) => {
        await locks.release({ request: transaction });
        const all = Object.values(journal.get(transaction).devices);
        const devices = Object.fromEntries(all.map((each) => [each.device, { recorded: !isUnresolved(each) }]));
        await journal.update(transaction, { header: { concluded: true }, devices });
        const record = journal.get(transaction);
        return {
          result: transactionResult(record, abort),
          recoverable: all.some(isUnresolved),
          dueSaves: dueSaves(record),
        };
      },
      awaitRecovery: async ({ input: { transaction } }) => {
        while (journal.get(transaction).concluded !== true) await Context.current().sleep(50);
        return transactionResult(journal.get(transaction));
      },
      deviceToSave: ({ device }) => Promise.resolve(referenceTo(device)),
      recordSaving: ({ device, result }) => Promise.resolve(void this.#world.log.push(`${result.kind} ${device}`)),
    };
  }

  writes(): DeviceWrites {
    const each = <T>(
      step: DeviceStep,
      batch: Batch,
      work: (device: FakeDevice, progress: DeviceProgress) => T,
    ): Promise<T[]> =>
      Promise.all(
        batch.devices.map((id) => {
          const device = this.#world.device(id);
          this.#world.log.push(`${step} ${id}`);
          return device.run(step, () => work(device, this.journal.get(batch.transaction).devices[id]!));
        }),
      );
    return {
      preflightDevices: (batch) => each("check", batch, preflight),
      writeDevices: (batch) => each("prepare", batch, (device, progress) => this.#write(batch, device, progress)),
      verifyDevices: (batch) => each("verify", batch, () => DONE),
      recordBaselines: (batch) => each("baseline", batch, () => DONE),
      checkHealth: (batch) => each("health", batch, () => DONE),
      resolveDevices: (batch) =>
        each(this.decision(batch.transaction) === "confirm" ? "confirm" : "cancel", batch, (device, progress) =>
          this.#resolve(batch, device, progress),
        ),
      saveRunning: ({ device }) => this.#world.device(device.id).run("save", () => ({ kind: "saved" })),
    };
  }

  #write({ transaction, token }: Batch, device: FakeDevice, progress: DeviceProgress): StepResult {
    if (progress.state !== "intended") return DONE;
    if (!this.locks.holds(token, `device/${device.id}`) || this.decision(transaction) !== undefined)
      return { kind: "failed", message: "fenced" };
    const checked = preflight(device, progress);
    if (checked.kind !== "done") return checked;
    void this.journal.update(transaction, {
      devices: { [device.id]: { state: "verified", sentAt: this.#world.log.length } },
    });
    if (device.commitClass === "two-phase") device.pending = { before: device.running };
    device.running = partsOf(progress.section).wanted;
    return DONE;
  }

  #resolve({ transaction }: Batch, device: FakeDevice, { section }: DeviceProgress): Resolution {
    const { base, wanted } = partsOf(section);
    device.pending = undefined;
    if (this.decision(transaction) === "abort") device.running = base;
    const undone = device.commitClass === "two-phase" ? "rolled-back" : "compensated";
    const kind = device.running === wanted ? "applied" : undone;
    const outcome: DeviceOutcome = {
      device: device.id,
      kind,
      message: undefined,
      observation: `seen-${device.running}`,
      differences: [],
    };
    void this.journal.update(transaction, { devices: { [device.id]: { outcome } } });
    return { kind: "resolved", outcome, saveFailed: false };
  }
}

function preflight({ running }: FakeDevice, { section }: DeviceProgress): StepResult {
  return running === partsOf(section).base ? DONE : { kind: "stale", message: `found ${running}` };
}
