import { setTimeout } from "node:timers/promises";
import type { Steps } from "../model/steps.ts";

const TURN_MS = 200;
/** A request such as the fence needs several turns of the event loop, so one `setImmediate` is not enough. */
const PAUSE_MS = 10;

/** Pauses between steps once the work has held the event loop for a while. Short work is never interrupted. */
export async function inTurns<T>(steps: Steps<T>): Promise<T> {
  for (let began = performance.now(); ; ) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (performance.now() - began < TURN_MS) continue;
    await setTimeout(PAUSE_MS);
    began = performance.now();
  }
}
