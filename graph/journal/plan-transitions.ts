import { PlanState } from "../../contract/plan-state.ts";

const AFTER_WAITING = [
  PlanState.held,
  PlanState.applying,
  PlanState.applied,
  PlanState.stale,
  PlanState.rejected,
  PlanState.withdrawn,
  PlanState.expired,
  PlanState.cancelled,
  PlanState.failed,
] as const;

/** Which state may follow which. A retry reopens a partial or aborted plan; recovery may end a partial one. */
const FOLLOWING: Readonly<Record<PlanState, readonly PlanState[]>> = {
  planning: [PlanState.waiting, ...AFTER_WAITING],
  waiting: AFTER_WAITING,
  held: [
    PlanState.applying,
    PlanState.stale,
    PlanState.rejected,
    PlanState.withdrawn,
    PlanState.expired,
    PlanState.cancelled,
    PlanState.failed,
  ],
  applying: [
    PlanState.applied,
    PlanState.partial,
    PlanState.aborted,
    PlanState.stale,
    PlanState.expired,
    PlanState.cancelled,
    PlanState.failed,
  ],
  partial: [PlanState.applying, PlanState.applied, PlanState.aborted],
  applied: [],
  aborted: [PlanState.applying],
  stale: [],
  rejected: [],
  withdrawn: [],
  expired: [],
  cancelled: [],
  failed: [],
};

export function mayFollow(from: PlanState, to: PlanState): boolean {
  return FOLLOWING[from].includes(to);
}

/** Whether a prune must keep an old plan. An aborted plan changed nothing, so it is not kept for a retry. */
export function mayChange(state: PlanState): boolean {
  return state !== PlanState.aborted && FOLLOWING[state].length > 0;
}
