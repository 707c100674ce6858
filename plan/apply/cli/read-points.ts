/** Where a write stops to read the device. */
import type { Command } from "../../cli/commands.ts";

/** A read can take seconds. Beyond about this many, several runs of commands share their reads. */
const MAX_READS = 20;

/**
 * The numbers of commands after which to read: before and after each run of commands whose effect cannot be predicted.
 * A run at the start needs no read of its own before it.
 */
export function readPoints(commands: readonly Pick<Command, "isPredicted" | "changes">[]): readonly number[] {
  const changing = commands.flatMap(({ isPredicted, changes }, at) => (changes.length > 0 ? { isPredicted, at } : []));
  const points: number[] = [];
  for (const [index, { isPredicted, at }] of changing.entries()) {
    if (isPredicted) continue;
    if (changing[index - 1]?.isPredicted === true) points.push(at);
    if (changing[index + 1]?.isPredicted !== false) points.push(at + 1);
  }
  const step = Math.ceil(points.length / MAX_READS);
  return points.filter((_, index) => index % step === 0 || index === points.length - 1);
}
