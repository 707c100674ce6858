/** What a server step needs from the activity that runs it. */
export interface StepRuntime {
  /** The same for every attempt of one activity. */
  activityId(): string;
  heartbeat(details: object): void;
  /** Rejects if the activity is cancelled. */
  sleep(ms: number): Promise<void>;
}

/** How often a step that waits for the store looks again. */
export const POLL_MS = 200;
