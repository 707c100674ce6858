/** The edits of an object that a service has just adopted. */
import type { Random } from "../../../fuzz/random.ts";
import type { Spec } from "./read-back.ts";
import { type Shape, valueAt } from "./shapes.ts";
import { type Edit, drawEdits } from "./spec-edits.ts";
import type { Tally } from "./tally.ts";
import type { Outcome, Trial } from "./trial.ts";

export interface EditOptions {
  readonly shape: Shape;
  readonly random: Random;
  readonly tally: Tally;
  /** Stop after the first edit that is accepted. */
  readonly isBrief?: boolean;
}

/** Removes the service. Also, from the same start, makes an edit with each operation, and sometimes a second step. */
export async function editAdopted(adopted: Trial, { shape, random, tally, isBrief }: EditOptions): Promise<void> {
  await tally.guard(async () => {
    tally.count(await adopted.fork().remove());
  });
  const open = drawEdits(adopted.kind, adopted.spec, shape, random);
  while (open.length > 0) {
    const [first] = open.splice(random.below(open.length), 1);
    const trial = adopted.fork();
    const mode = [adopted.discovered, adopted.discovered, false, undefined][random.below(4)];
    const put = async ({ spec, label }: Edit): Promise<Outcome> => {
      const exclusive = exclusiveFor(trial.kind, spec, shape, mode);
      return tally.count(await trial.put(spec, { label, exclusive, isOneItem: true }), trial.reason);
    };
    await tally.guard(async () => {
      if ((await put(first!)) === "refused") return;
      if (isBrief === true) open.length = 0;
      const next = random.below(4);
      if (next === 0) tally.count(await trial.remove());
      const seconds = next === 1 ? drawEdits(trial.kind, trial.spec, shape, random) : [];
      if (seconds.length > 0) await put(random.of(seconds));
    });
  }
}

/** `exclusive` needs a list, and on a User `true` would claim all users. */
export function exclusiveFor(kind: string, spec: Spec, { lists = {} }: Shape, mode?: boolean): boolean | undefined {
  if (mode === undefined || !Object.keys(lists).some((path) => Array.isArray(valueAt(spec, path)))) return undefined;
  return mode && kind !== "User";
}
