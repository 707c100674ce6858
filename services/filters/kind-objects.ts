/** The filters of a YANG device on both sides of a change, and where their names occur. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { Sides } from "../../plan/filters/sides.ts";
import { pathWords } from "../../plan/review/path-words.ts";
import { type ConfigChange, type DeviceObject, SIDES, type Side } from "../../resources/effects/config-change.ts";
import { FILTER_KINDS, type FilterKind } from "../../resources/effects/find-effects.ts";
import { type Mention, findMentions } from "../../resources/references/mentions.ts";
import { definitionOf, filterName } from "../../resources/references/named-objects.ts";

export interface FilterObject {
  readonly kind: FilterKind;
  readonly name: string;
  readonly sides: Sides<DeviceObject | undefined>;
  readonly definition: readonly InstancePath[];
  /** Those of `definition` that change. */
  readonly changed: readonly InstancePath[];
}

export class FilterObjects {
  readonly all: readonly FilterObject[];
  readonly #mentions: Sides<ReadonlyMap<FilterObject, readonly Mention[]>>;
  readonly #definitions = new PathIndex<FilterObject>();
  /** For each filter, the edited ones that it is or names, directly or not. */
  readonly #edits = new Map<FilterObject, Set<FilterObject>>();

  constructor(change: ConfigChange) {
    this.all = FILTER_KINDS.flatMap((kind) => objectsOf(change, kind));
    for (const object of this.all) for (const path of object.definition) this.#definitions.add(path, object);
    this.#mentions = {
      before: findMentions(change.trees.before, this.all),
      after: findMentions(change.trees.after, this.all),
    };
    for (const object of this.all) this.#edits.set(object, new Set());
    for (const edited of this.all.filter(({ changed }) => changed.length > 0)) {
      const reached = new Set([edited]);
      for (const each of reached) for (const user of this.filtersNaming(each)) reached.add(user);
      for (const each of reached) this.#edits.get(each)?.add(edited);
    }
  }

  /** The changed nodes that may change its result. */
  pathsBehind(object: FilterObject | undefined): readonly InstancePath[] {
    return [...((object && this.#edits.get(object)) ?? [])].flatMap(({ changed }) => changed);
  }

  filtersNaming(object: FilterObject): readonly FilterObject[] {
    const mentions = SIDES.flatMap((side) => this.#mentions[side].get(object) ?? []);
    return [...new Set(mentions.flatMap(({ path }) => this.#definitions.atOrAbove(path)))];
  }

  /** A value elsewhere is its name, which may be a use of a form that is not known. */
  mayBeNamed(object: FilterObject): boolean {
    return (this.#mentions.after.get(object) ?? []).some(
      ({ strength, path }) => strength === "name" && this.#definitions.atOrAbove(path).length === 0,
    );
  }

  /** The nodes outside all filters that use it. */
  usesOf(object: FilterObject, side: Side): readonly InstancePath[] {
    const uses = (this.#mentions[side].get(object) ?? []).filter(({ strength }) => strength === "use");
    return uses.map(({ path }) => path).filter((path) => this.#definitions.atOrAbove(path).length === 0);
  }
}

/** Undefined unless the kind has read all of it. */
export function specOf(object: DeviceObject | undefined): unknown {
  return Object.keys(object?.unreadFields ?? {}).length > 0 ? undefined : object?.spec;
}

export function unreadReason(label: string, { reason, unreadFields = {} }: DeviceObject): string {
  return `${label}: ${reason ?? Object.values(unreadFields).join(", ")}`;
}

/** Without the last step, which is the name of the filter, and without the keys of anything that may be a secret. */
export function useLabel(path: InstancePath): string {
  const secret = path.findIndex(({ name }) => /communit|user/u.test(name));
  const shown = path
    .slice(0, secret > 0 ? secret : -1)
    .filter(({ name }) => name !== "configuration" && name !== "config");
  return pathWords(formatInstancePath(shown));
}

export function nodeNames(path: InstancePath): string {
  return path.map(({ name }) => name).join(" ");
}

function objectsOf(change: ConfigChange, kind: FilterKind): readonly FilterObject[] {
  const { before, after } = change.of(kind);
  return Array.from(new Map<string, DeviceObject>([...before, ...after]), ([key, object]) => {
    const sides = { before: before.get(key), after: after.get(key) };
    const paths = SIDES.flatMap((side) => (sides[side] ? definitionOf(kind, sides[side]) : []));
    const definition = [...new Map(paths.map((path) => [formatInstancePath(path), path])).values()];
    const changed = definition.filter((path) => change.changesAt(path));
    return { kind, name: filterName(object), sides, definition, changed };
  });
}
