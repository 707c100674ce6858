import type { ServiceStatus } from "./desired-state.ts";

interface ShownService {
  readonly status: Pick<ServiceStatus, "kind">;
  readonly waiting?: readonly unknown[] | undefined;
  readonly outdated?: readonly unknown[] | undefined;
  readonly paused?: string | undefined;
}

/** The words for a service's state. A waiting service requires nothing yet, so it is not called consistent. */
export function serviceStates({ status, waiting = [], outdated = [], paused }: ShownService): readonly string[] {
  return [
    ...(status.kind === "inconsistent" || waiting.length === 0 ? [status.kind] : []),
    ...(waiting.length > 0 ? ["waiting"] : []),
    ...(outdated.length > 0 ? ["outdated"] : []),
    ...(paused === "paused" ? ["paused"] : []),
  ];
}
