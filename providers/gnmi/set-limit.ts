/** Fits a change to a device that limits the number of paths in one Set. */
import type { GnmiChanges } from "../../plan/render/render-gnmi-set.ts";

export function pathCount(changes: GnmiChanges): number {
  return changes.delete.length + changes.replace.length + changes.update.length;
}

/** Keeps the order of the steps and divides none, so a step with more than `limit` paths exceeds it. */
export function packSteps(steps: readonly GnmiChanges[], limit: number): readonly GnmiChanges[] {
  const sets: GnmiChanges[] = [];
  for (const step of steps) {
    const last = sets.at(-1);
    if (last === undefined || pathCount(last) + pathCount(step) > limit) sets.push(step);
    else
      sets[sets.length - 1] = {
        delete: [...last.delete, ...step.delete],
        replace: [...last.replace, ...step.replace],
        update: [...last.update, ...step.update],
      };
  }
  return sets;
}
