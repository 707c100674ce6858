/** What references mean for a plan: the users that its deletions leave behind, and the order of its operations. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { type InstancePath, formatInstancePath, holderOf } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { lostValues } from "../../plan/order/dangling-references.ts";
import type { Dependency } from "../../plan/order/dependencies.ts";
import type { SoftReference } from "../../plan/order/schema-references.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { type ConfigChange, type KindChange, SIDES, type Side } from "../../resources/effects/config-change.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { removalWhileUsed } from "../../resources/effects/statements.ts";
import { NAMED_KINDS, type NamedObject, namedObjects, useKey } from "../../resources/references/named-objects.ts";
import { specUsers } from "../../resources/references/object-users.ts";
import { type BrokenReference, ReferenceIndex, kindOf, unknownUses, wordsOf } from "./reference-index.ts";

export interface ReferenceContext {
  readonly trees: Readonly<Record<Side, DataTree>>;
  /** Undefined without a model family. */
  readonly change: ConfigChange | undefined;
  readonly softReferences: readonly SoftReference[] | undefined;
  /** The services that need a node at or below the path after the change. */
  readonly ownersIn: ((path: string) => readonly string[]) | undefined;
}

export const MAX_USERS = 50;

export function referenceEffects({ trees, change, softReferences, ownersIn }: ReferenceContext): readonly Effect[] {
  const { after } = trees;
  const values = lostValues(trees.before, after);
  const indexOf = (side: Side): ReferenceIndex =>
    new ReferenceIndex({ tree: trees[side], resources: change?.side(side), softReferences });
  const index = indexOf("after");
  let kept: ReadonlySet<string> | undefined;
  // An object may move to other nodes.
  const objects = indexOf("before")
    .lostObjects(after, values)
    .filter(({ key }) => !(kept ??= new Set(index.objects.map((each) => each.key))).has(key));
  const { references, unknown } = index.brokenBy({ after, values, objects });
  // Validation reports the other leafrefs that require their target.
  const shown = references.filter(({ kind, object }) => kind !== "required" || object !== undefined);
  const effects = [...grouped(shown, ({ object, to }) => object?.key ?? formatInstancePath(to)).values()].flatMap(
    (group): Effect | [] => {
      const [{ object, to } = { to: [] }] = group;
      const users = namesText(userTexts(group, ownersIn), MAX_USERS);
      return {
        kind: object === undefined ? "reference" : kindOf(object),
        ...removalWhileUsed(object?.label ?? wordsOf(to), users),
        paths: object?.definition ?? [to],
        isBrokenReference: true,
      };
    },
  );
  return [...effects, ...unknownUses(unknown).map((each) => ({ ...each, paths: [] }))];
}

function userTexts(references: readonly BrokenReference[], ownersIn: ReferenceContext["ownersIn"]): readonly string[] {
  const users = new Map<string, Set<string>>();
  for (const { from, user } of references) {
    const holder = holderOf(from);
    const [own = [], around = []] = [from, holder].map((path) => ownersIn?.(formatInstancePath(path)));
    const services = getOrCreate(users, user ?? wordsOf(holder), () => new Set());
    for (const service of own.length > 0 || user === undefined ? own : around) services.add(service);
  }
  return sortNaturally([...users], ([user]) => user).map(([user, services]) => withServices(user, [...services]));
}

export function withServices(user: string, services: readonly string[]): string {
  if (services.length === 0) return user;
  return `${user} (service${services.length === 1 ? "" : "s"} ${namesText(sortNaturally(services, String))})`;
}

/**
 * The objects that a change creates or deletes, with the resources that use them. Addresses are left out: an old one
 * must be deleted before a new one in its subnet is created.
 */
export function objectDependencies(change: ConfigChange): readonly Dependency[] {
  return NAMED_KINDS.filter((kind) => mayGainOrLose(kind, change.touched(kind))).flatMap((kind) => {
    const [before = [], after = []] = SIDES.map((side) => namedObjects(change.side(side), kind));
    const only = (side: Side, own: readonly NamedObject[], other: readonly NamedObject[]): Dependency[] => {
      const shared = new Set(other.map(({ key }) => key));
      const objects = own.filter((each) => each.kind === kind && !shared.has(each.key));
      const users = objects.length === 0 ? undefined : specUsers(change.side(side), kind);
      return objects.map(({ name, definition, attachments }) => ({
        definition,
        users: [
          ...attachments,
          // The entry of an ACL or LAG itself needs no interface.
          ...(users?.get(useKey(kind, name)) ?? []).flatMap((user): readonly InstancePath[] =>
            user.object.paths.slice(user.kind === "ACL" || user.kind === "LAG" ? 1 : 0),
          ),
        ],
        // A deleted interface frees its addresses and tags, so it waits for nothing that could wait for a create.
        waitsFor: side === "after" ? undefined : kind === "Interface" ? ["delete"] : ["delete", "replace"],
      }));
    };
    return [...only("before", before, after), ...only("after", after, before)].filter(({ users }) => users.length > 0);
  });
}

function mayGainOrLose(kind: string, { before, after }: KindChange): boolean {
  if (kind !== "Interface") return before !== after;
  return before.size !== after.size || [...before.keys()].some((key) => !after.has(key));
}
