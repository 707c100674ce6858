/** The configuration that a device's processes act on: running, as it was a fixed time ago. */
import type { DataTree } from "../../model/tree.ts";

export class EffectiveConfig {
  readonly #delayMs: number;
  /** Replaced configurations that stay in effect until a time, oldest first. */
  #replaced: readonly { readonly tree: DataTree; readonly until: number }[] = [];

  constructor(delayMs = 0) {
    this.#delayMs = delayMs;
  }

  noteReplaced(tree: DataTree, now: number): void {
    if (this.#delayMs === 0) return;
    this.#replaced = [...this.#replaced.filter(({ until }) => until > now), { tree, until: now + this.#delayMs }];
  }

  at(now: number, running: DataTree): DataTree {
    return this.#replaced.find(({ until }) => until > now)?.tree ?? running;
  }
}
