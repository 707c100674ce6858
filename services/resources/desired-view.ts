/** A device's desired configuration as families see it while a submission is compiled. */
import { parentPathText } from "../../model/path.ts";
import { pathText } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import type { DesiredView } from "../../resources/mapping/mapping.ts";
import type { Yield } from "../compile/yield.ts";
import type { DesiredDevice, DesiredItem } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { GrowingPaths, SortedPaths } from "../ownership/sorted-paths.ts";

export class SubmissionView implements DesiredView {
  readonly #items: DesiredDevice["items"];
  readonly #owned = new Set<string>();
  /** Nodes that exist only for instances which are being replaced. */
  readonly #released = new Set<string>();
  readonly #yielded = new Map<string, Value | undefined>();
  readonly #yieldedPaths = new GrowingPaths();

  constructor({ items, links }: Pick<DesiredDevice, "items" | "links">, replaced: ReadonlySet<string>) {
    this.#items = items;
    for (const { path, existedBefore } of links.filter(({ relation }) => relation === "owns")) {
      this.#owned.add(path);
      if (existedBefore === undefined) this.#released.add(path);
    }
    for (const { path, service } of links) if (!replaced.has(service)) this.#released.delete(path);
  }

  add(yields: readonly Yield[]): void {
    for (const { text, value } of yields.filter(({ relation, absent }) => relation === "owns" && absent !== true)) {
      this.#yielded.set(text, value);
      for (let path = text; path !== "/"; path = parentPathText(path)) this.#yieldedPaths.add(path);
    }
  }

  get(path: string): ReturnType<DesiredView["get"]> {
    if (this.#yielded.has(path)) return { value: textOf(this.#yielded.get(path)), isUnowned: false };
    const stored = this.#stored(path);
    return stored && { value: textOf(itemValue(stored.item)), isUnowned: !stored.retained && !this.#owned.has(path) };
  }

  startingWith(prefix: string): readonly string[] {
    const stored = SortedPaths.of(this.#items)
      .startingWith(prefix)
      .filter((path) => this.#stored(path) !== undefined);
    return [...new Set([...this.#yieldedPaths.startingWith(prefix), ...stored])];
  }

  #stored(path: string): DesiredItem | undefined {
    const stored = this.#items.get(path);
    return stored?.item.kind === "order" || this.#released.has(path) ? undefined : stored;
  }
}

function textOf(value: Value | undefined): string | undefined {
  return value && pathText(value);
}
