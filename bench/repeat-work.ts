/** The main function of a program whose works are repeated in one process: `WORK REPEAT ARG..`, see `WorkReport`. */
import { writeFileSync } from "node:fs";
import { startClock } from "./clock.ts";
import type { Sample } from "./figure.ts";
import type { WorkReport } from "./measure.ts";

/** Loads the sources that the work needs, which does not count; what it returns does. */
export type Work = (args: readonly string[]) => Promise<() => Measured>;

/** One repetition: `timed` where only a part of it counts. */
export interface Measured {
  readonly facts: WorkReport["facts"];
  readonly timed?: Sample;
}

/** Prints one JSON object with a sample a repetition, the first one cold, and the facts of the last. */
export async function repeatWork(works: Readonly<Record<string, Work>>): Promise<void> {
  const [name = "", repeat = "1", ...args] = process.argv.slice(2);
  const load = works[name];
  if (load === undefined) throw new Error(`unknown workload ${name}; expected ${Object.keys(works).join(", ")}`);
  const work = await load(args);
  const samples: Sample[] = [];
  let facts: WorkReport["facts"] = {};
  for (let turn = 0; turn < Number(repeat); turn += 1) {
    const stop = startClock();
    const measured = work();
    samples.push(measured.timed ?? stop());
    facts = measured.facts;
  }
  writeFileSync(process.stdout.fd, `${JSON.stringify({ samples, facts } satisfies WorkReport)}\n`);
}
