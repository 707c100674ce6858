/** Runs steps against the product and the model. A failure has the transcript of the steps. */
import * as fc from "fast-check";
import { checkStore } from "./compare.ts";
import type { Product } from "./product.ts";
import { compareReport } from "./reporting.ts";
import { Sequence } from "./sequence.ts";
import type { Step } from "./steps.ts";

export function commandOf(step: Step): fc.AsyncCommand<Sequence, undefined> {
  return {
    check: (sequence) => sequence.allows(step),
    run: (sequence) => sequence.take(step),
    toString: () => JSON.stringify(step),
  };
}

export async function runSequence(
  product: Product,
  commands: Iterable<fc.AsyncCommand<Sequence, undefined>>,
): Promise<Sequence> {
  const sequence = await Sequence.start(product);
  try {
    await fc.asyncModelRun(() => ({ model: sequence, real: undefined }), commands);
    await checkStore(sequence);
    await compareReport(sequence);
    return sequence;
  } catch (error) {
    throw new Error(`${sequence.transcript.join("\n")}\n\n${(error as Error).message}`, { cause: error });
  }
}
