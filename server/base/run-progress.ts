/** The progress of a run whose step works in the process that serves the API. By the id of the run, without its kind. */
import type { DevicesRead } from "../../contract/workflows/read-progress.ts";
import type { CacheContext, CacheKind } from "./caches.ts";

const PROGRESS: CacheKind<DevicesRead> = { name: "run-progress", bytes: () => 200 };

export function noteProgress({ caches }: CacheContext, submission: string, progress: DevicesRead): void {
  caches.set(PROGRESS, submission, progress);
}

export function notedProgress({ caches }: CacheContext, submission: string): DevicesRead | undefined {
  return caches.get(PROGRESS, submission);
}
