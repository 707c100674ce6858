/**
 * Pauses long work, so that requests and heartbeats continue. All loops of a thread share one clock: many short loops in a
 * row hold the event loop as much as a long one does.
 */
import { scheduler } from "node:timers/promises";
import { isMainThread } from "node:worker_threads";
import type { Steps } from "../model/steps.ts";

interface Turn {
  readonly began: number;
  /** Resolves when the event loop has run. */
  readonly ended: Promise<void>;
  isPausing: boolean;
}

/** Only the main thread serves requests. In a device thread, short turns would keep many devices' trees in memory at once. */
const TURN_MS = isMainThread ? 10 : 200;
/** After a step that overran its turn by so much, the pause must last for a whole request, such as the fence. */
const LONG_STEP_MS = 100;
const SLEEP_SHARE = 0.05;
const LONGEST_SLEEP_MS = 50;

let current: Turn | undefined;

/** Lets other work run if the turn is over. Pure code takes this function as a parameter. */
export async function breathe(): Promise<void> {
  if (!isTurnOver()) return;
  const turn = currentTurn();
  const heldMs = performance.now() - turn.began;
  const hasUsedTurn = !turn.isPausing;
  turn.isPausing = true;
  await turn.ended;
  // The loop that used up the turn continues last.
  if (hasUsedTurn) await pauseAfter(heldMs);
  currentTurn();
}

/** For loops in which even an `await` that does not pause costs too much. */
export function isTurnOver(): boolean {
  const { began } = currentTurn();
  return performance.now() - began >= TURN_MS;
}

/** Runs the steps, and breathes between them. `afterPause` may throw to end the work. */
export async function inTurns<T>(steps: Steps<T>, afterPause?: () => void): Promise<T> {
  currentTurn();
  for (;;) {
    const step = steps.next();
    if (isTurnOver()) {
      await breathe();
      afterPause?.();
    }
    if (step.done === true) return step.value;
  }
}

/** Begins a turn if the event loop has run since the last one. */
function currentTurn(): Turn {
  current ??= { began: performance.now(), ended: scheduler.yield().then(endTurn), isPausing: false };
  return current;
}

function endTurn(): void {
  current = undefined;
}

function pauseAfter(heldMs: number): Promise<void> {
  if (heldMs < TURN_MS + LONG_STEP_MS) return scheduler.yield();
  return scheduler.wait(Math.min(heldMs * SLEEP_SHARE, LONGEST_SLEEP_MS));
}
