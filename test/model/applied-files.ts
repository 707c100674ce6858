/** Plan law 8 in the reference model: a file that is unchanged since it was last applied does not replace a newer decision. */
import { type Desired, type Inputs, type Instance, type Put, ownInstances } from "./reference.ts";
import { same } from "./tables.ts";

/** A rename or an adoption is no change of the document. */
export function isSameDocument(a: Instance | undefined, b: Instance | undefined): boolean {
  const ignored = { name: undefined, renamedFrom: undefined, adopt: undefined };
  return a !== undefined && b !== undefined && same({ ...a, ...ignored }, { ...b, ...ignored });
}

export interface EffectivePut {
  readonly instances: readonly Instance[];
  /** The services whose newer put or removal stands. */
  readonly newer: readonly string[];
  /** An edited file replaces a newer put without a repair. The put is refused if the file lacks a field of that put. */
  readonly replacesNewer?: boolean;
}

export class AppliedFiles {
  /** By directory, the files of its last applied put, and of its last applied commit. */
  readonly #ofPut = new Map<string, readonly Instance[]>();
  readonly #ofCommit = new Map<string, readonly Instance[]>();

  constructor(first: Put) {
    this.record(first);
  }

  /** The services in `kept` keep their last record. */
  record({ directory, commit, instances }: Put, kept: readonly string[] = []): void {
    if (directory === undefined) return;
    const after = (last: readonly Instance[] = []): readonly Instance[] => [
      ...instances.filter(({ name }) => !kept.includes(name)),
      ...last.filter(({ name }) => kept.includes(name)),
    ];
    this.#ofPut.set(directory, after(this.#ofPut.get(directory)));
    if (commit !== undefined) this.#ofCommit.set(directory, after(this.#ofCommit.get(directory)));
  }

  /** The put, with the stored document in place of each unchanged file. A removed service is left out. */
  effective(put: Put, { services }: Desired, { paused, undone }: Inputs): EffectivePut {
    const { directory, commit, repair = true } = put;
    if (directory === undefined) return { instances: put.instances, newer: [] };
    const committed = commit === undefined ? undefined : this.#ofCommit.get(directory);
    const own = committed ?? this.#ofPut.get(directory) ?? [];
    const instances: Instance[] = [];
    const newer: string[] = [];
    let replacesNewer = false;
    for (const file of ownInstances(put)) {
      const { name, renamedFrom } = file;
      const stored = (services[name] ?? services[renamedFrom ?? ""])?.instance;
      // The file of a stored service may have come from another directory.
      const applied = stored === undefined ? own : [own, ...this.#ofPut.values()].flat();
      const last = applied.find((each) => each.name === (stored ?? file).name);
      const isRepaired = (repair === true || (repair !== false && repair.includes(name))) && !paused.has(name);
      const isReverted = isSameDocument(undone.get(name)?.instance, file);
      if (isRepaired || isReverted || !isSameDocument(last, file) || isSameDocument(stored, file)) {
        const isNewer = stored !== undefined && !isSameDocument(last, stored) && !isSameDocument(stored, file);
        replacesNewer ||= isNewer && !isRepaired;
        instances.push(file);
        continue;
      }
      newer.push(name);
      if (stored !== undefined) instances.push({ ...stored, name, renamedFrom });
    }
    return { instances, newer, replacesNewer };
  }
}
