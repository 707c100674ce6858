/** The nodes that use the filters of a device, including those that no kind reads. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { findMentions } from "../references/mentions.ts";
import { type NamedKind, definitionOf, filterName } from "../references/named-objects.ts";
import { type ConfigChange, type DeviceObject, type KindName, SIDES, type Side } from "./config-change.ts";

type Kind = Extract<KindName, NamedKind>;
/** By `filterName`. */
type Uses = ReadonlyMap<string, readonly InstancePath[]>;

const found = new WeakMap<ConfigChange, Map<Kind, Readonly<Record<Side, Uses>>>>();

export function filterUses(change: ConfigChange, kind: Kind): Readonly<Record<Side, Uses>> {
  const byKind = getOrCreate(found, change, () => new Map<Kind, Readonly<Record<Side, Uses>>>());
  return getOrCreate(byKind, kind, () => {
    const { before, after } = change.touched(kind);
    const objects: readonly DeviceObject[] = [...before.values(), ...after.values()];
    const sought = Array.from(grouped(objects, filterName), ([name, all]) => ({
      kind,
      name,
      definition: all.flatMap((each) => definitionOf(kind, each)),
    }));
    const usesOn = (side: Side): Uses =>
      new Map(
        Array.from(findMentions(change.trees[side], sought), ([{ name }, mentions]) => [
          name,
          mentions.filter(({ strength }) => strength === "use").map(({ path }) => path),
        ]),
      );
    return { before: usesOn("before"), after: usesOn("after") };
  });
}

/** A filter of this kind gains or loses a user. */
export function changesUses(change: ConfigChange, kind: Kind): boolean {
  return SIDES.some((side) => {
    const uses = [...filterUses(change, kind)[side].values()].flat();
    return [...uses, ...templateSources(change.trees[side], uses)].some((path) => change.changesAt(path));
  });
}

/** The `source template` nodes by which the ports of IOS-XE inherit one of these uses. */
export function templateSources(tree: DataTree, uses: readonly InstancePath[]): readonly InstancePath[] {
  const templates = uses.flatMap((path) => {
    const at = path.findIndex(({ name }) => name === "template_details");
    const entry = path[at];
    return entry?.kind === "entry" ? { name: entry.keys[0]?.value ?? "", definition: [path.slice(0, at + 1)] } : [];
  });
  if (templates.length === 0) return [];
  const mentions = [...findMentions(tree, templates).values()].flat();
  return mentions.map(({ path }) => path).filter((path) => path.some(({ name }) => name === "source"));
}
