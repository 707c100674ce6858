import { setTimeout } from "node:timers/promises";
import type { Steps } from "../model/steps.ts";

const TURN_MS = 200;
/** A request such as the fence needs several turns of the event loop, so one `setImmediate` is not enough. */
const PAUSE_MS = 10;
const LONGEST_PAUSE_MS = 50;
const BREATH_MS = 20;

export type RunSteps = <T>(steps: Steps<T>) => Promise<T>;

/** Pauses between steps once the work has held the event loop for a while. Short work is never interrupted. */
export function inTurns<T>(steps: Steps<T>): Promise<T> {
  return sharedTurns(TURN_MS, PAUSE_MS)(steps);
}

/** For work in many pieces, which together must not hold the event loop. `afterPause` may throw to end it. */
export function sharedTurns(turnMs: number, pauseMs: number, afterPause?: () => void): RunSteps {
  let began = performance.now();
  return async (steps) => {
    for (let stepBegan = performance.now(); ; ) {
      const step = steps.next();
      const now = performance.now();
      if (now - began >= turnMs && (step.done !== true || now - stepBegan >= turnMs)) {
        await setTimeout(pauseAfter(now - stepBegan, pauseMs));
        afterPause?.();
        began = performance.now();
      }
      if (step.done === true) return step.value;
      stepBegan = Math.max(now, began);
    }
  };
}

/** For pure code that takes a `breathe` function. */
export function breather(): () => Promise<void> {
  let began = performance.now();
  return async () => {
    const held = performance.now() - began;
    if (held < BREATH_MS) return;
    await setTimeout(pauseAfter(held, 1));
    began = performance.now();
  };
}

/** More requests wait after a long step. */
function pauseAfter(heldMs: number, leastMs: number): number {
  return Math.max(leastMs, Math.min(heldMs / 10, LONGEST_PAUSE_MS));
}
