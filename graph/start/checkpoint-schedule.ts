/**
 * When the graph database needs a checkpoint. Until then, LadybugDB keeps about 30 KiB for each column that a transaction
 * updated, and the next update walks all those versions. So small transactions count, although they add little to the log.
 */

/** Of the buffer pool. Folding a log of baselines fails for lack of memory at twice this share. */
const LOG_SHARE = 1 / 16;
/** Of the buffer pool, for the versions of updated columns. */
const VERSIONS_SHARE = 1 / 2;

/** Estimates for a transaction that changes a plan's state or a condition. */
const TRANSACTION = { memoryBytes: 128 * 1024, logBytes: 512 } as const;
const MIN_TRANSACTIONS = 500;

export interface GraphSizes {
  readonly logBytes: number;
  readonly fileBytes: number;
}

export class CheckpointSchedule {
  readonly #poolBytes: number;
  readonly #maxLogBytes: number;
  #transactions: number;

  /** Opening the database repeated the transactions in `replayedBytes` of log. */
  constructor(poolBytes: number, replayedBytes: number, maxLogBytes: number = poolBytes * LOG_SHARE) {
    this.#poolBytes = poolBytes;
    this.#maxLogBytes = maxLogBytes;
    this.#transactions = Math.floor(replayedBytes / TRANSACTION.logBytes);
  }

  /** Call it after each transaction. The count starts again when a checkpoint is due. */
  count({ logBytes, fileBytes }: GraphSizes): "due" | "not-due" {
    this.#transactions += 1;
    if (logBytes <= this.#maxLogBytes && this.#transactions < this.#maxTransactions(fileBytes)) return "not-due";
    this.#transactions = 0;
    return "due";
  }

  /** A checkpoint copies the file, so it waits until it frees as many bytes as it copies. */
  #maxTransactions(fileBytes: number): number {
    const versionBytes = Math.min(fileBytes, this.#poolBytes * VERSIONS_SHARE);
    return Math.max(MIN_TRANSACTIONS, versionBytes / TRANSACTION.memoryBytes);
  }
}
