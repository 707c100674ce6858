/**
 * The references of a configuration: those that modules, profiles and resource kinds declare, and all other occurrences of
 * a name. Plans, removals and impact analysis ask it what a loss breaks. It reads nothing until something is lost.
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { grouped } from "../../model/grouped.ts";
import { type InstancePath, formatInstancePath, holderOf } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { missingTargets } from "../../plan/cli/references.ts";
import type { Roles } from "../../plan/device/profile/cli-roles.ts";
import { platformOf, policyOf } from "../../plan/filters/cli/platforms.ts";
import { type LostValue, danglingReferences, lostValues } from "../../plan/order/dangling-references.ts";
import { SchemaReferences, type SoftReference } from "../../plan/order/schema-references.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import type { ConfigChange, DeviceResources, Side } from "../../resources/effects/config-change.ts";
import { plainAddress } from "../../resources/kinds/notation.ts";
import { NAMED_KINDS, type NamedObject, namedObjects } from "../../resources/references/named-objects.ts";
import { type Use, findUsers } from "../../resources/references/object-users.ts";
import { type Breakage, type BrokenReference, type Target, entryTarget, objectTarget } from "./breakage.ts";
import { type LostEntry, entryUsers, lostEntries } from "./entry-users.ts";
import { lineFinder, nodeLabel, nodeText, withLineUsers } from "./line-references.ts";

export interface Configuration {
  readonly tree: DataTree;
  /** Undefined without a model family. */
  readonly resources: DeviceResources | undefined;
  /** Undefined if the device's profile is not known. */
  readonly softReferences: readonly SoftReference[] | undefined;
  readonly roles?: Roles | undefined;
}

export interface Loss extends Readonly<Record<Side, DataTree>> {
  readonly values: readonly LostValue[];
  readonly objects: readonly NamedObject[];
  /** The named entries that are no such objects. */
  readonly entries: readonly LostEntry[];
}

export interface ChangedConfiguration extends Pick<Configuration, "softReferences" | "roles"> {
  readonly trees: Readonly<Record<Side, DataTree>>;
  /** Undefined without a model family. */
  readonly change: ConfigChange | undefined;
}

/** What a change breaks. Unlike a mere loss, it may add references, and move an object to other nodes. */
export function breakageOf({ trees, change, softReferences, roles }: ChangedConfiguration): Breakage {
  const indexOf = (side: Side): ReferenceIndex =>
    new ReferenceIndex({ tree: trees[side], resources: change?.side(side), softReferences, roles });
  const loss = indexOf("before").lossOf(trees.before, trees.after);
  const later = indexOf("after");
  const kept = new Set(loss.objects.length === 0 ? [] : later.objects.map(({ key }) => key));
  return later.brokenBy({ ...loss, objects: loss.objects.filter(({ key }) => !kept.has(key)) });
}

export class ReferenceIndex {
  readonly #configuration: Configuration;
  #objects: readonly NamedObject[] | undefined;

  constructor(configuration: Configuration) {
    this.#configuration = configuration;
  }

  get objects(): readonly NamedObject[] {
    const { tree, resources } = this.#configuration;
    // On a CLI device, the roles of lines know the users of a VLAN better than the kinds do.
    const kinds = NAMED_KINDS.filter((kind) => kind !== "VLAN" || dialectOf(tree.schema) === undefined);
    return (this.#objects ??= kinds.flatMap((kind) => (resources ? namedObjects(resources, kind) : [])));
  }

  /** `before` is this configuration, or what earlier losses have left of it. */
  lossOf(before: DataTree, after: DataTree): Loss {
    const values = lostValues(before, after);
    if (values.length === 0) return { before, after, values, objects: [], entries: [] };
    const entries = this.#withoutObjects(lostEntries({ before, after, values }, this.#declared));
    return { before, after, values, objects: this.#lostObjects(after, values), entries };
  }

  /** The references of this configuration that remain after the loss, and lead to what is lost. */
  brokenBy(loss: Loss): Breakage {
    const { before, after, values } = loss;
    const { resources, roles } = this.#configuration;
    const dialect = dialectOf(after.schema);
    const lines = dialect ? missingTargets(before, after, roles, policyOf(platformOf(resources?.family), dialect)) : [];
    const declared = values.length === 0 ? [] : this.#declaredReferences(loss);
    const found = [this.#objectUsers(loss, declared), this.#entryUsers(loss)];
    const references = [
      ...declared.filter(({ target }) => target.object === undefined),
      ...found.flatMap((each) => each.references),
    ];
    return withLineUsers({ references, unknown: found.flatMap(({ unknown }) => unknown) }, lines, after);
  }

  #lostObjects(after: DataTree, values: readonly LostValue[]): readonly NamedObject[] {
    const named = values.filter(({ path, text }) => path.at(-1)?.kind !== "node" || /^[\d.]{7}|:/u.test(text));
    if (named.length === 0) return [];
    const hosts = new PathIndex<string>();
    for (const { path, text } of named) hosts.add(path, plainAddress(text.replace(/(?:\/\d+| [\d.]+)$/u, "")));
    return this.objects.filter(({ kind, name, definition }) =>
      kind === "address"
        ? definition.some((path) => hosts.below(path).includes(name))
        : definition.some((path) => hosts.overlaps(path)) && definition.every((path) => !findNode(after, path)),
    );
  }

  /** An entry that has the name of an interface only configures something on it. */
  #withoutObjects(entries: readonly LostEntry[]): readonly LostEntry[] {
    if (entries.length === 0) return [];
    const ports = this.objects.filter(({ kind }) => kind === "Interface");
    const names = new Set(ports.flatMap(({ name }) => [name, `${name}.0`]));
    const defined = new Set(this.objects.flatMap(({ definition }) => definition.map(formatInstancePath)));
    return entries.filter(({ name, path }) => !names.has(name) && !defined.has(formatInstancePath(path)));
  }

  #declaredReferences({ before, after, values, objects }: Loss): readonly BrokenReference[] {
    const defining = new PathIndex<Target>();
    for (const object of objects.filter(({ kind }) => kind !== "address"))
      for (const path of object.definition) defining.add(path, objectTarget(object));
    const lineAt = lineFinder(before);
    return danglingReferences(after, values, this.#declared).map((each) => ({
      ...each,
      target: defining.atOrAbove(each.to).at(-1) ?? entryTarget([each.to], nodeLabel(each.to, lineAt)),
    }));
  }

  /** They include the `declared` references to the objects. */
  #objectUsers({ after, objects }: Loss, declared: readonly BrokenReference[]): Omit<Breakage, "absent"> {
    const { tree, resources } = this.#configuration;
    const remains = (path: InstancePath): boolean => findNode(after, path) !== undefined;
    const lineAt = lineFinder(after);
    const byTarget = grouped(declared, ({ target }) => target.key);
    const users = resources ? findUsers({ tree, resources }, objects, (leaf) => this.#isDeclared(leaf)) : [];
    const found = Array.from(users, ([object, { uses, namesakes, unread }]) => {
      const target = objectTarget(object);
      const remaining = uses.filter(({ from }) => remains(from));
      const references = merge(target, byTarget.get(target.key) ?? [], remaining);
      const listed = new PathIndex<true>();
      for (const { from } of references) listed.add(from, true);
      const doubtful = namesakes.filter((path) => remains(path) && !listed.overlaps(path));
      const unlisted = unread.filter(({ path }) => path === undefined || (remains(path) && !listed.overlaps(path)));
      const causes = [
        ...unlisted.map(({ text }) => text),
        ...doubtful.map((path) => namesakeText(nodeText(path, lineAt))),
        ...this.#undeclared(object),
      ];
      return { target, references, causes };
    });
    const all = found.flatMap(({ references }) => references);
    const exact = new PathIndex<true>();
    for (const { from, isWhole } of [...declared, ...all]) if (isWhole !== true) exact.add(from, true);
    return {
      // A source address may be configured as its interface, which is lost too.
      references: all.filter(
        ({ from, isWhole, target }) => isWhole !== true || target.object?.kind !== "address" || !exact.overlaps(from),
      ),
      unknown: found.filter(({ causes }) => causes.length > 0),
    };
  }

  #entryUsers({ before, after, entries }: Loss): Omit<Breakage, "absent"> {
    if (entries.length === 0) return { references: [], unknown: [] };
    const earlierLine = lineFinder(before);
    const lineAt = lineFinder(after);
    const found = entryUsers(after, entries, this.#declared).map(({ definition, uses, namesakes }) => {
      const target = entryTarget(definition, nodeLabel(definition[0] ?? [], earlierLine));
      const references = uses.map(
        (use): BrokenReference => ({ ...use, to: definition[0] ?? [], kind: "soft", target }),
      );
      return { target, references, causes: namesakes.map((path) => namesakeText(nodeText(path, lineAt))) };
    });
    return {
      references: found.flatMap(({ references }) => references),
      unknown: found.filter(({ causes }) => causes.length > 0),
    };
  }

  get #declared(): SchemaReferences {
    return SchemaReferences.of(this.#configuration.tree.schema, this.#configuration.softReferences);
  }

  #isDeclared(leaf: DataSchemaNode): boolean {
    return this.#declared.from(leaf) !== undefined || this.#declared.to(leaf.schemaPath).length > 0;
  }

  /** Modules without a leafref to an object refer to it by plain values, which only a profile can list. */
  #undeclared({ definition: [path], kind }: NamedObject): readonly string[] {
    const { tree, softReferences } = this.#configuration;
    if (path === undefined || kind === "address" || softReferences?.length !== 0) return [];
    const list = schemaAlong(tree.schema, path).at(-1);
    const keys = list?.kind === "list" ? list.keys : [];
    // Where a key is a leafref into its own entry, others may name that leaf.
    const names = keys.flatMap((key) => [key.schemaPath, ...(this.#declared.from(key)?.targets.keys() ?? [])]);
    const referrers = names.flatMap((name) => this.#declared.to(name));
    return referrers.some(({ leaf }) => leaf.parent !== list)
      ? []
      : ["neither the modules nor the profile (softReferences) declare references to it"];
  }
}

function namesakeText(node: string): string {
  return `${node} may refer to it`;
}

/** Lists each node once. A use adds nothing if a declared reference is in the same entry, or another use is around it. */
function merge(target: Target, declared: readonly BrokenReference[], uses: readonly Use[]): BrokenReference[] {
  const [users, listed] = [new PathIndex<string>(), new PathIndex<true>()];
  for (const { from, user } of uses) if (user !== undefined) users.add(holderOf(from), user);
  const holders = new Set(declared.map(({ from }) => formatInstancePath(holderOf(from))));
  for (const { from } of declared) listed.add(from, true);
  const references = [...declared];
  for (const { from, isWhole } of [...uses].sort((a, b) => a.from.length - b.from.length)) {
    const isListed = listed.overlaps(from) || holders.has(formatInstancePath(holderOf(from)));
    if (isListed) continue;
    listed.add(from, true);
    references.push({ from, to: target.definition[0] ?? [], kind: "soft", target, isWhole });
  }
  return references.map((each) => ({ ...each, user: users.at(holderOf(each.from))[0] }));
}
