import { type InstancePath, segmentKey } from "../path.ts";
import { getOrCreate } from "../grouped.ts";

/** Values kept at instance paths, found by path, below a path, and above a path: each in the time of the path's length and the answer. */
export class PathIndex<T> {
  readonly #root: Branch<T> = { values: [], branches: new Map() };

  add(path: InstancePath, value: T): void {
    let at = this.#root;
    for (const segment of path)
      at = getOrCreate(at.branches, segmentKey(segment), () => ({ values: [], branches: new Map() }));
    at.values.push(value);
  }

  /** At the path itself. */
  at(path: InstancePath): readonly T[] {
    return this.#branch(path)?.values ?? [];
  }

  /** At the path and above it, outermost first. */
  atOrAbove(path: InstancePath): readonly T[] {
    const found = [...this.#root.values];
    let at: Branch<T> | undefined = this.#root;
    for (const segment of path) {
      at = at.branches.get(segmentKey(segment));
      if (at === undefined) break;
      found.push(...at.values);
    }
    return found;
  }

  /** Strictly below the path. */
  below(path: InstancePath): readonly T[] {
    const found: T[] = [];
    const rest = [...(this.#branch(path)?.branches.values() ?? [])];
    for (let branch = rest.pop(); branch !== undefined; branch = rest.pop()) {
      found.push(...branch.values);
      rest.push(...branch.branches.values());
    }
    return found;
  }

  /** Whether there is a value at, above or below the path. */
  overlaps(path: InstancePath): boolean {
    return this.atOrAbove(path).length > 0 || (this.#branch(path)?.branches.size ?? 0) > 0;
  }

  #branch(path: InstancePath): Branch<T> | undefined {
    let at: Branch<T> | undefined = this.#root;
    for (const segment of path) at = at?.branches.get(segmentKey(segment));
    return at;
  }
}

interface Branch<T> {
  readonly values: T[];
  readonly branches: Map<string, Branch<T>>;
}
