import type { ServiceStatus } from "./desired-state.ts";

interface ShownService {
  readonly status: Pick<ServiceStatus, "kind">;
  readonly waiting?: readonly unknown[] | undefined;
  readonly outdated?: readonly unknown[] | undefined;
  readonly empty?: boolean | undefined;
  readonly paused?: string | undefined;
}

/** The words for a service's state. A waiting or empty service requires nothing, so it is not called consistent. */
export function serviceStates({ status, waiting = [], outdated = [], empty, paused }: ShownService): readonly string[] {
  return [
    ...(status.kind === "inconsistent" || (waiting.length === 0 && empty !== true) ? [status.kind] : []),
    ...(empty === true ? ["empty"] : []),
    ...(waiting.length > 0 ? ["waiting"] : []),
    ...(outdated.length > 0 ? ["outdated"] : []),
    ...(paused === "paused" ? ["paused"] : []),
  ];
}
