/** Long, pure work that yields wherever its caller may pause it. `runtime/in-turns.ts` runs it beside other work. */
export type Steps<T> = Generator<void, T, void>;

export function withoutPauses<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** `inTurns` for pure code, which has no clock: `breathe` decides whether to pause. */
export async function withPauses<T>(steps: Steps<T>, breathe: (() => Promise<void>) | undefined): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    await breathe?.();
  }
}

export function* mapInSteps<T, Result>(list: Iterable<T>, map: (each: T) => Result): Steps<Result[]> {
  const results: Result[] = [];
  for (const each of list) {
    yield;
    results.push(map(each));
  }
  return results;
}
