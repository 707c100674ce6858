/**
 * Holds the write to one end of a link until the other ends are ready too. Their activities start together, but a login
 * and a read take seconds longer on one router than on another.
 */
import {
  type DeviceProgress,
  type FenceQuestion,
  MOST_IN_FIRST_WRITE,
  type TransactionRecord,
  type WriteKind,
} from "../../../contract/transaction-record.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { mayKeepWrite } from "../../inventory/transactions/device-progress.ts";

/** The waiting worker holds a session, and its read of the device grows older. */
export const OTHER_ENDS_MS = 3_000;

interface Journal {
  find(transaction: string): TransactionRecord | undefined;
}

interface Meeting {
  /** Device ids. */
  readonly ready: Set<string>;
  readonly ended: Promise<void>;
  readonly end: () => void;
}

const MEETINGS = new WeakMap<Journal, Map<string, Meeting>>();

/** It only delays: the fence decides afterwards. */
export function awaitOtherEnds(
  journal: Journal,
  { transaction, device, write }: Pick<FenceQuestion, "transaction" | "device" | "write">,
): Promise<void> {
  const record = journal.find(transaction);
  const own = record?.devices[device];
  if (record === undefined || own?.linkGroup === undefined || !isDue(record, own, write)) return Promise.resolve();
  const due = Object.values(record.devices).filter(
    (each) => each.linkGroup === own.linkGroup && isDue(record, each, write),
  );
  // One device of a larger group goes first alone, so the others cannot ask yet.
  if (due.length > MOST_IN_FIRST_WRITE && isFirstWrite(record, own)) return Promise.resolve();
  const meetings = getOrCreate(MEETINGS, journal, () => new Map<string, Meeting>());
  const key = JSON.stringify([transaction, own.linkGroup, write]);
  const { ready, ended, end } = getOrCreate(meetings, key, () => newMeeting(() => meetings.delete(key)));
  ready.add(device);
  if (due.every((each) => ready.has(each.device))) end();
  return ended;
}

/** Only first attempts wait. An undo before the decision ends a lock-out, and must not. */
function isDue({ decision }: TransactionRecord, progress: DeviceProgress, write: WriteKind): boolean {
  const { state, compensations = 0, outcome } = progress;
  if (outcome !== undefined) return false;
  if (write === "commit") return decision === undefined && state === "intended";
  return write === "undo" && decision === "abort" && compensations === 0 && mayKeepWrite(progress);
}

/** Two-phase devices have no first write: all get their commits at once. */
function isFirstWrite({ devices }: TransactionRecord, { commitClass }: DeviceProgress): boolean {
  const ofClass = Object.values(devices).filter((each) => each.commitClass === commitClass);
  return commitClass !== "two-phase" && ofClass.every(({ state }) => state === "intended");
}

function newMeeting(forget: () => void): Meeting {
  const { promise: ended, resolve } = Promise.withResolvers<undefined>();
  const end = (): void => {
    clearTimeout(timer);
    forget();
    resolve(undefined);
  };
  const timer = setTimeout(end, OTHER_ENDS_MS);
  return { ready: new Set(), ended, end };
}
