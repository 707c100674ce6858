/** How much of a change a device has lost. */
import { isWithin } from "../../model/path.ts";

export type UndoneShare = "none" | "some" | "all";

/** `written` are the paths of the change, and `differing` those at which the device differs from desired state. */
export function undoneShare(written: ReadonlySet<string>, differing: ReadonlySet<string>): UndoneShare {
  const undone = [...written].filter((path) => isWithin(path, differing));
  if (undone.length === written.size) return "all";
  return undone.length > 0 || [...differing].some((path) => isWithin(path, written)) ? "some" : "none";
}
