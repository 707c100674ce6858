import type { DeviceProgress, TransactionRecord } from "../../contract/transaction-record.ts";
import { DEFAULT_TIMING } from "../../contract/workflows/transaction.ts";
import { deviceRecord, planRecord } from "./graph-bodies.ts";

/** Transaction p1 of plan p1, on device d1. */
export function transactionRecord(progress: Partial<DeviceProgress> = {}): Omit<TransactionRecord, "openedAt"> {
  return {
    transaction: "p1",
    plan: "p1",
    digest: planRecord("p1").digest,
    parent: "plan/p1",
    actor: "t",
    direction: "change",
    body: undefined,
    unrelated: "refuse",
    timing: DEFAULT_TIMING,
    devices: {
      d1: {
        device: "d1",
        section: "s",
        operations: 1,
        reference: deviceRecord("d1"),
        commitClass: "two-phase",
        state: "intended",
        commits: 0,
        ...progress,
      },
    },
  };
}
