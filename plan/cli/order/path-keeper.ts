/** Finds the kept paths that a command interrupts. A path is evaluated again only if a line that it has looked at changes. */
import type { LineChange } from "../../../codec/cli/predict/predict.ts";
import type { CliState } from "../../../codec/cli/predict/state.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { PathIndex } from "../../../model/paths/path-index.ts";
import { type KeptPath, View } from "../access/paths/kept-path.ts";

export interface Interruption {
  readonly path: KeptPath;
  /** A change to one of these lines may make it work again. */
  readonly reads: readonly InstancePath[];
}

export class PathKeeper {
  /** The paths for whose sake a command was refused. The scheduler clears it. */
  readonly objections = new Set<KeptPath>();
  readonly paths: readonly KeptPath[];
  readonly #abandoned = new Set<KeptPath>();
  readonly #readersById = new Map<string, Set<KeptPath>>();
  readonly #readers = new PathIndex<Set<KeptPath>>();

  constructor(paths: readonly KeptPath[], start: CliState) {
    this.paths = paths;
    for (const path of paths) this.#evaluate(path, start);
  }

  /** `state` has the changes. */
  interruptedBy(changes: readonly LineChange[], state: CliState): readonly Interruption[] {
    const readers = changes.flatMap(({ path }) => [...this.#readers.atOrAbove(path), ...this.#readers.below(path)]);
    const affected = new Set(readers.flatMap((paths) => [...paths]));
    return [...affected].flatMap((path) => this.#evaluate(path, state) ?? []);
  }

  isKept(path: KeptPath): boolean {
    return !this.#abandoned.has(path);
  }

  /** Lets commands interrupt the paths. Returns false if that changes nothing. */
  abandon(paths: Iterable<KeptPath>): boolean {
    const { size } = this.#abandoned;
    for (const path of paths) this.#abandoned.add(path);
    return this.#abandoned.size > size;
  }

  #evaluate(path: KeptPath, state: CliState): Interruption | undefined {
    const view = new View(state);
    const works = path.works(view);
    for (const read of view.reads) this.#readersOf(read).add(path);
    return works ? undefined : { path, reads: view.reads };
  }

  #readersOf(line: InstancePath): Set<KeptPath> {
    return getOrCreate(this.#readersById, formatInstancePath(line), () => {
      const readers = new Set<KeptPath>();
      this.#readers.add(line, readers);
      return readers;
    });
  }
}
