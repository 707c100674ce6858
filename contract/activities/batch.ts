/** Several calls of one activity, delivered as one Temporal activity. */

export interface BatchRequest {
  readonly activity: string;
  /** `name`, such as `plan r1`, identifies a failed call in Temporal's UI. */
  readonly calls: readonly {
    readonly id: number;
    readonly name?: string | undefined;
    readonly args: readonly unknown[];
  }[];
}

export interface CallFailure {
  readonly type: string;
  readonly message: string;
  readonly nonRetryable: boolean;
  readonly details: unknown[];
}

export type CallResult =
  { readonly id: number; readonly value?: unknown } | { readonly id: number; readonly failure: CallFailure };

/** Carries results to the workflow while other calls of the batch are still running. */
export const BATCH_RESULTS_SIGNAL = "batchResults";

export interface BatchActivities {
  /** Runs the calls concurrently. Returns the results that it has not signalled. */
  runBatch(request: BatchRequest): Promise<readonly CallResult[]>;
}
