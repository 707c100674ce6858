/** The server serves the console, so their releases differ only in a page that stayed open during an upgrade. */
import { useSyncExternalStore } from "react";

let first: string | undefined;
let mismatch: string | undefined;
const listeners = new Set<() => void>();

export function noteServerVersion(version: string | null): void {
  if (version === null) return;
  first ??= version;
  mismatch =
    version === first
      ? undefined
      : `This page is from Tenure ${first} and the server is now ${version}, so it may not show everything. Reload it.`;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useVersionMismatch(): string | undefined {
  return useSyncExternalStore(subscribe, () => mismatch);
}
