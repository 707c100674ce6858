/** The losses of acknowledged data. A log of its own, so that a loss is known before the journal and the graph are open. */
import { join } from "node:path";
import type { DataPaths } from "../../runtime/paths.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";
import { StoreError } from "../store-error.ts";

export interface Loss {
  /** Epoch milliseconds. No device write was authorised after it. */
  readonly noticed: number;
  /** What is known to be lost, for people. */
  readonly evidence: readonly string[];
  /** Restoring a backup accepts the loss. The next server completes that. */
  readonly restoredBy?: string | undefined;
  /** The restore asked to keep the personal tokens. */
  readonly keepsTokens?: true | undefined;
  /** After a restore, the server does nothing by itself until an admin resumes it: the original may still be running. */
  readonly isPaused?: boolean | undefined;
  readonly audited?: true;
  /** Epoch milliseconds. */
  readonly accepted?: number;
  /** The newest journal record then. */
  readonly acceptedAfter?: number;
  /** The plans that were open. */
  readonly plans?: readonly string[];
  /** Epoch milliseconds at which all devices are still to be checked for drift. */
  readonly checksDue?: readonly number[];
}

interface Latest {
  readonly loss?: Loss;
}

export const ACCEPT_COMMAND = "tenure store accept-loss";
const MAX_EVIDENCE = 100;

export class LossLog {
  readonly #log: FoldedLog<Latest, Latest>;

  private constructor(log: FoldedLog<Latest, Latest>) {
    this.#log = log;
  }

  static async open({ locks }: DataPaths, files: FileOperations): Promise<LossLog> {
    const options = { path: join(locks, "losses.jsonl"), name: "log of data losses", files, lazy: true };
    return new LossLog(await openFoldedLog<Latest, Latest>({ ...options, empty: {}, apply: (_, next) => next }));
  }

  get latest(): Loss | undefined {
    return this.#log.table.loss;
  }

  get unaccepted(): Loss | undefined {
    return this.latest?.accepted === undefined ? this.latest : undefined;
  }

  get isPaused(): boolean {
    return this.latest?.isPaused === true;
  }

  /** Error: `data-lost`. */
  requireNone(): void {
    if (this.unaccepted !== undefined)
      throw new StoreError("data-lost", "Tenure has lost stored data, and refuses changes until the loss is accepted");
  }

  /** Begins a loss, or adds to the unaccepted one. `renewed`: the store went back again, perhaps past an acceptance. */
  async notice(
    found: readonly string[],
    renewed?: Pick<Loss, "noticed" | "restoredBy" | "keepsTokens" | "isPaused">,
  ): Promise<void> {
    await this.#log.record(({ loss }) => {
      const open = loss?.accepted === undefined ? loss : undefined;
      const evidence = [...new Set([...(open?.evidence ?? []), ...found])].slice(0, MAX_EVIDENCE);
      const isPaused = renewed?.isPaused ?? loss?.isPaused;
      return { loss: { noticed: Date.now(), ...open, ...renewed, evidence, isPaused } };
    });
  }

  /** A loss that is known and accepted does not begin again when another server's graph shows it. */
  readonly addLostRecords = async (evidence: readonly string[], isKnown: boolean): Promise<void> => {
    if (!isKnown) await this.notice(evidence, { noticed: Date.now() });
    else if (this.unaccepted !== undefined) await this.notice(evidence);
  };

  async update(changes: Partial<Loss>): Promise<void> {
    await this.#log.record(({ loss }) => loss && { loss: { ...loss, ...changes } });
  }

  close(): Promise<void> {
    return this.#log.close();
  }
}

/** For a process that has the claim, but no open store. */
export async function noticeLoss(
  paths: DataPaths,
  files: FileOperations,
  evidence: readonly string[],
  { restoredBy, keepsTokens, isPaused }: Pick<Loss, "restoredBy" | "keepsTokens" | "isPaused"> = {},
): Promise<void> {
  const log = await LossLog.open(paths, files);
  await log.notice(evidence, { noticed: Date.now(), restoredBy, keepsTokens, isPaused }).finally(() => log.close());
}
