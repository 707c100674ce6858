/**
 * The journal of open transactions: the decision and the state of each device. It is a log of its own, so that deciding
 * and confirming never wait for the graph database. Decisions and outcomes are copied to the main journal.
 */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import type { DecideRequest } from "../../contract/activities/transaction.ts";
import type {
  Claim,
  DeviceJob,
  DecisionValue,
  DeviceProgress,
  FenceRefusal,
  JobAnswer,
  LockSession,
  SessionReport,
  TransactionHeader,
  TransactionRecord,
} from "../../contract/transaction-record.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";
import { StoreError } from "../store-error.ts";
import { type SessionEvent, type SessionLog, type SessionTable, applySessionEvent } from "./session-log.ts";

export type TransactionTable = readonly TransactionRecord[];

export interface TransactionUpdate {
  readonly header?: Partial<TransactionHeader>;
  /** By device id. */
  readonly devices?: Readonly<Record<string, Partial<DeviceProgress>>>;
}

export type TransactionEvent =
  | { readonly kind: "open"; readonly record: TransactionRecord }
  | { readonly kind: "replace"; readonly transaction: string; readonly record: TransactionRecord }
  | ({ readonly kind: "update"; readonly transaction: string } & TransactionUpdate)
  | { readonly kind: "close"; readonly transaction: string };

export function applyTransactionEvent(table: TransactionTable, event: TransactionEvent): TransactionTable {
  if (event.kind === "open") return find(table, event.record.transaction) ? table : [...table, event.record];
  const record = find(table, event.transaction);
  if (record === undefined) return table;
  if (event.kind === "close") return table.filter((other) => other !== record);
  if (event.kind === "replace") return table.map((other) => (other === record ? event.record : other));
  const devices = { ...record.devices };
  for (const [device, changes] of Object.entries(event.devices ?? {})) {
    const progress = devices[device];
    if (progress !== undefined) devices[device] = { ...progress, ...changes };
  }
  const next = [...table];
  next[table.lastIndexOf(record)] = { ...record, ...event.header, devices };
  return next;
}

/** Concluded transactions wait for the end of their plan; those in progress are the last ones. */
function find(table: TransactionTable, transaction: string): TransactionRecord | undefined {
  for (let at = table.length - 1; at >= 0; at -= 1) if (table[at]?.transaction === transaction) return table[at];
  return undefined;
}

/** A commit was sent, and the device is not known to hold either the planned or its previous configuration. */
export function isUnresolved({ state, outcome, blocked }: DeviceProgress): boolean {
  return state !== "intended" && (outcome === undefined || blocked === "conflict");
}

function jobOf(header: TransactionHeader, progress: DeviceProgress, now: number): Omit<DeviceJob, "superseded"> {
  const { plan, unrelated, timing, decision } = header;
  const { state, sentAt = now, activeAt = sentAt, rollbackBy = now } = progress;
  const timerLeftMs = state === "sent" || state === "verified" ? Math.max(0, rollbackBy - now) : 0;
  const sinceSentMs = now - Math.max(sentAt, activeAt);
  return { plan, unrelated, timing, ...(decision && { decision }), progress, sinceSentMs, timerLeftMs };
}

export interface OpenDevice {
  readonly record: TransactionRecord;
  readonly progress: DeviceProgress;
}

/** Derives a device's next state from its present one and the time, or refuses. */
export type Transition = (device: OpenDevice, now: number) => Partial<DeviceProgress> | FenceRefusal;

const SUPERSEDED: FenceRefusal = { code: "superseded", message: "a later attempt took over the device" };

export class TransactionJournal {
  readonly #log: FoldedLog<TransactionTable, TransactionEvent>;
  readonly #sessions: SessionLog;
  readonly #clock: () => Date;
  /** The latest claim by transaction and device. Not durable: a restart ends every claim. */
  readonly #claims = new Map<string, Map<string, string>>();

  constructor(log: FoldedLog<TransactionTable, TransactionEvent>, sessions: SessionLog, clock: () => Date) {
    this.#log = log;
    this.#sessions = sessions;
    this.#clock = clock;
  }

  now(): number {
    return this.#clock().getTime();
  }

  list(): TransactionTable {
    return this.#log.table;
  }

  find(transaction: string): TransactionRecord | undefined {
    return find(this.#log.table, transaction);
  }

  /** Error: `wrong-state`. */
  get(transaction: string): TransactionRecord {
    const record = this.find(transaction);
    if (record !== undefined) return record;
    throw new StoreError("wrong-state", `transaction ${transaction} is not open`, { transaction });
  }

  /** The transaction that wrote to this device and has not resolved it. */
  unresolved(device: string): OpenDevice | undefined {
    for (const record of this.#log.table) {
      const progress = record.devices[device];
      if (progress !== undefined && isUnresolved(progress)) return { record, progress };
    }
    return undefined;
  }

  /** A repeat changes nothing. */
  async open(record: Omit<TransactionRecord, "openedAt">): Promise<void> {
    await this.#log.record(() => ({ kind: "open", record: { ...record, openedAt: this.now() } }));
  }

  async update(transaction: string, update: TransactionUpdate): Promise<void> {
    await this.#log.record(() => ({ kind: "update", transaction, ...update }));
  }

  /** Compare-and-set; a confirm after its deadline is an abort. Undefined: the transaction is not open. */
  async decide({ transaction, value, deadline }: DecideRequest): Promise<DecisionValue | undefined> {
    const after = await this.#log.record((table) => {
      if (find(table, transaction)?.decision !== undefined) return undefined;
      const isLate = value === "confirm" && deadline !== undefined && this.now() > deadline;
      return {
        kind: "update",
        transaction,
        header: isLate ? { decision: "abort", missedDeadline: deadline } : { decision: value },
      };
    });
    return find(after, transaction)?.decision;
  }

  /** Gives a worker its turn at a device. From here on, a worker with an earlier claim is refused. */
  async claim(transaction: string, device: string): Promise<JobAnswer & Pick<Claim, "claim">> {
    const claim = randomUUID();
    if (this.find(transaction) !== undefined)
      this.#claims.set(transaction, (this.#claims.get(transaction) ?? new Map<string, string>()).set(device, claim));
    return { claim, ...(await this.advance({ transaction, device, claim }, () => ({}))) };
  }

  /** Applies a transition for the holder of the latest claim, atomically with respect to the decision. */
  async advance({ transaction, device, claim }: Claim, transition: Transition): Promise<JobAnswer> {
    let answer: JobAnswer = { refusal: SUPERSEDED };
    await this.#log.record((table) => {
      const record = find(table, transaction);
      const progress = record?.devices[device];
      if (record === undefined || progress === undefined) return undefined;
      if (!this.#isLatest({ transaction, device, claim })) return undefined;
      const changes = transition({ record, progress }, this.now());
      if ("code" in changes) {
        answer = { refusal: changes };
        return undefined;
      }
      const job = jobOf(record, { ...progress, ...changes }, this.now());
      answer = { job: { ...job, superseded: this.#superseded(device) } };
      return Object.keys(changes).length === 0
        ? undefined
        : { kind: "update", transaction, devices: { [device]: changes } };
    });
    return answer;
  }

  /** Also ends the claims on its devices. */
  async replace(record: TransactionRecord): Promise<void> {
    this.#claims.delete(record.transaction);
    await this.#log.record(() => ({ kind: "replace", transaction: record.transaction, record }));
  }

  sessions(): SessionTable {
    return this.#sessions.table;
  }

  async recordSessions({ transaction, device, claim }: Claim, report: SessionReport): Promise<void> {
    await this.#sessions.record(() => ({ transaction, device, claim, ...report }));
  }

  #isLatest({ transaction, device, claim }: Claim): boolean {
    return this.#claims.get(transaction)?.get(device) === claim;
  }

  #superseded(device: string): readonly LockSession[] {
    return this.#sessions.table
      .filter((entry) => entry.device === device)
      .filter((entry) => !this.#isLatest(entry) || this.find(entry.transaction)?.devices[device]?.recorded === true)
      .map(({ session }) => session);
  }

  async forget(transaction: string): Promise<void> {
    await this.#log.record(() => ({ kind: "close", transaction }));
    this.#claims.delete(transaction);
  }

  async close(): Promise<void> {
    await Promise.all([this.#log.close(), this.#sessions.close()]);
  }
}

export async function openTransactionJournal(options: {
  readonly folder: string;
  readonly files: FileOperations;
  readonly clock: () => Date;
  readonly confirm?: () => Promise<void>;
}): Promise<TransactionJournal> {
  const sessions = await openFoldedLog<SessionTable, SessionEvent>({
    path: join(options.folder, "sessions.jsonl"),
    name: "session log",
    files: options.files,
    lazy: true,
    empty: [],
    apply: applySessionEvent,
  });
  const log = await openFoldedLog<TransactionTable, TransactionEvent>({
    path: join(options.folder, "transactions.jsonl"),
    name: "transaction journal",
    files: options.files,
    confirm: options.confirm,
    empty: [],
    apply: applyTransactionEvent,
  });
  return new TransactionJournal(log, sessions, options.clock);
}
