/** What references mean for a plan: the users that its deletions leave behind, and the order of its operations. */
import { coded } from "../../model/coded-text.ts";
import { getOrCreate, groupBy } from "../../model/grouped.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { type InstancePath, formatInstancePath, holderOf } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { pathOf, quotedLine } from "../../plan/cli/placed-lines.ts";
import type { MissingTarget } from "../../plan/cli/references.ts";
import type { Dependency } from "../../plan/order/dependencies.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { type ConfigChange, type KindChange, SIDES, type Side } from "../../resources/effects/config-change.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { removalWhileUsed } from "../../resources/effects/statements.ts";
import { NAMED_KINDS, type NamedObject, namedObjects, useKey } from "../../resources/references/named-objects.ts";
import { specUsers } from "../../resources/references/object-users.ts";
import { type BrokenReference, unknownUses, wordsOf } from "./breakage.ts";
import { type ChangedConfiguration, breakageOf } from "./reference-index.ts";

export interface ReferenceContext extends ChangedConfiguration {
  /** The services that need a node at or below the path after the change. */
  readonly ownersIn: ((path: string) => readonly string[]) | undefined;
}

type Owners = ReferenceContext["ownersIn"];

const MAX_USERS = 50;

/** The effects of references replace the others that report the same removal. */
export function withReferenceEffects(
  ofKinds: readonly Effect[],
  ofLines: readonly Effect[],
  context: ReferenceContext,
): readonly Effect[] {
  const { references, unknown, absent } = breakageOf(context);
  const explained = pathsIn(ofKinds.filter(({ isBrokenReference }) => isBrokenReference));
  // Validation reports the other leafrefs that require their target.
  const isShown = ({ kind, to, target }: BrokenReference): boolean =>
    target.object !== undefined || (kind !== "required" && explained.at(to).length === 0);
  const toNodes = references.filter((each) => each.target.isLine !== true && isShown(each));
  const toLines = references.filter(({ target }) => target.isLine === true);
  const ofRemovedLines = removalEffects(toLines, context.ownersIn);
  const reported = pathsIn(ofRemovedLines);
  // Such as "routing policy OUT changes". `distinctEffects` merges the removals themselves.
  const isRestated = ({ fact, paths }: Effect): boolean =>
    fact?.code !== "removed" && paths.length > 0 && paths.every((path) => reported.at(path).length > 0);
  return [
    ...ofKinds.filter((each) => !isRestated(each)),
    ...ofLines.filter(({ paths }) => !paths.some((path) => reported.overlaps(path))),
    ...removalEffects(toNodes, context.ownersIn),
    ...unknownUses(unknown).map((each) => ({ ...each, paths: [] })),
    ...ofRemovedLines,
    ...absent.map((each) => absenceEffect(each, context.ownersIn)),
  ];
}

function pathsIn(effects: readonly Effect[]): PathIndex<true> {
  const index = new PathIndex<true>();
  for (const path of effects.flatMap(({ paths }) => paths)) index.add(path, true);
  return index;
}

function removalEffects(references: readonly BrokenReference[], ownersIn: Owners): readonly Effect[] {
  return groupBy(references, ({ target }) => target.key).map((group) => {
    const [{ target }] = group;
    const users = [...usersOf(group, ownersIn)];
    // Lines keep the order of the configuration.
    const ordered = target.isLine === true ? users : sortNaturally(users, ([user]) => user);
    const texts = ordered.map(([user, services]) => withServices(user, [...services]));
    const labels = ordered.map(([user]) => user);
    const statement = removalWhileUsed(target.label, labels, namesText(texts, MAX_USERS));
    const isCertain = target.isOnlyCarried !== true && group.some(({ isGuessed }) => isGuessed !== true);
    // With the other code, it is a warning that refuses no plan.
    const code = isCertain ? statement.code : "removed-while-mentioned";
    return { kind: target.kind, ...statement, code, paths: target.definition, isBrokenReference: true };
  });
}

/** Each with its services. */
function usersOf(references: readonly BrokenReference[], ownersIn: Owners): ReadonlyMap<string, ReadonlySet<string>> {
  const users = new Map<string, Set<string>>();
  for (const { from, user, line } of references) {
    const holder = holderOf(from);
    const [own = [], around = []] = [from, holder].map((path) => ownersIn?.(formatInstancePath(path)));
    const services = getOrCreate(users, user ?? line ?? wordsOf(holder), () => new Set());
    for (const service of own.length > 0 || user === undefined ? own : around) services.add(service);
  }
  return users;
}

/** A name such as `interface > ip dhcp snooping trust` stands for that line in any block of the kind. */
function absenceEffect({ name, users }: MissingTarget, ownersIn: Owners): Effect {
  const texts = users.map((line) => withServices(quotedLine(line), ownersIn?.(formatInstancePath(pathOf(line))) ?? []));
  const named = namesText(texts, MAX_USERS);
  const [, block, line] = /^(\S+) > (.+)$/u.exec(name) ?? [];
  const message =
    block === undefined
      ? `${name} does not exist, but is used by ${named}`
      : `no ${block} has ${JSON.stringify(line)}, which is needed by ${named}`;
  const text = coded("missing-target", [name, users.map(quotedLine)], message);
  return { kind: "reference", ...text, paths: users.map(pathOf), isBrokenReference: true };
}

function withServices(user: string, services: readonly string[]): string {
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
