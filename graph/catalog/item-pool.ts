import { isDeepStrictEqual } from "node:util";
import type { DesiredItem } from "../../services/desired-state.ts";

const MAX_PATHS = 20_000;

/** Devices of a fleet have mostly the same paths and values. Sharing those objects saves three quarters of their memory. */
export class ItemPool {
  readonly #byPath = new Map<string, DesiredItem>();

  /** An equal item. It is the given object unless it shares memory with an earlier one. */
  share(desired: DesiredItem): DesiredItem {
    const { item, setBy } = desired;
    const known = this.#byPath.get(item.path);
    if (known !== undefined && isDeepStrictEqual(known.item, item))
      return { ...desired, item: known.item, setBy: isDeepStrictEqual(known.setBy, setBy) ? known.setBy : setBy };
    if (this.#byPath.size >= MAX_PATHS) this.#byPath.clear();
    this.#byPath.set(item.path, desired);
    return desired;
  }
}
