/** The settings that a worker in another process takes from the Tenure server. */
export interface WorkerSettings {
  readonly version: string;
  readonly namespace: string;
  /** See temporal-scope.ts. */
  readonly scope: string;
  /** Absent: all. */
  readonly providers?: readonly string[] | undefined;
  /** Id of the key that encrypts new secrets. */
  readonly secretKey: string;
}

export const WORKER_SETTINGS_PATH = "/internal/v1/worker-settings";
