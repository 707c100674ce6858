/**
 * A check between a change and its undrain compares with the drained device, because a drain takes routes away on purpose:
 *
 *     [first read], drain, wait, [drained read], mtu, check (with the drained read), undrain, check (with the first read)
 */
import type { Step } from "../documents/procedure-terms.ts";
import { isUndo } from "./steps.ts";

/** In place of the index of a drain that an earlier procedure made. */
export const INHERITED_DRAIN = -1;

/** The index of the last drain that is in effect at this step. Undefined if none is. */
export function drainAt(steps: readonly Step[], index: number): number | undefined {
  const later = steps.slice(index + 1).filter((step) => step.kind === "change");
  const drains = later.filter(isUndo).map(({ reverts }) => reverts ?? INHERITED_DRAIN);
  const open = drains.filter((drain) => drain < index);
  return open.length === 0 ? undefined : Math.max(...open);
}

/** The index of the change before which this check's drained read is taken. Undefined if it has none. */
export function drainedReadOf(steps: readonly Step[], check: number): number | undefined {
  const drain = steps[check]?.kind === "check" ? drainAt(steps, check) : undefined;
  if (drain === undefined) return undefined;
  const change = steps.findIndex(({ kind }, index) => kind === "change" && index > drain && index < check);
  return change === -1 ? undefined : change;
}
