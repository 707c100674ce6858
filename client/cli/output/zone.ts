/** The zone in which the running command shows times. Several commands can run in one process. */
import { AsyncLocalStorage } from "node:async_hooks";
import { DEFAULT_ZONE } from "../../../plan/text/time-text.ts";

const zones = new AsyncLocalStorage<() => string>();

export function withZone<T>(zone: () => string, command: () => T): T {
  return zones.run(zone, command);
}

export function shownZone(): string {
  return zones.getStore()?.() ?? DEFAULT_ZONE;
}
