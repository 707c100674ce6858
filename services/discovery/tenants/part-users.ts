/** Which parts of a configuration name which others. */
import { treeFromItems } from "../../../codec/items.ts";
import { appendTo } from "../../../model/grouped.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import { splitName } from "../../../resources/kinds/interface.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import { type Mention, type Sought, findMentions } from "../../../resources/references/mentions.ts";
import type { NamedKind } from "../../../resources/references/named-objects.ts";
import { likeness, nounOf } from "../../references/nouns.ts";
import type { DiscoveryTarget } from "../trials.ts";
import { type Part, type PartIndex, textsAt } from "./parts.ts";

/** Undefined stands for configuration that lies in no part. */
export type Users = ReadonlyMap<Part, readonly (Part | undefined)[]>;

const FILTER_KINDS: readonly NamedKind[] = ["ACL", "PrefixList", "CommunityList", "ASPathList", "RoutingPolicy"];

export interface PartUsers {
  readonly users: Users;
  /** Of filters and named entries: all parts in which their names occur, whatever those mean there. */
  readonly mentioners: Users;
}

/** The users of filters, of subinterfaces, and of named entries such as policers. */
export function usersOf(parts: readonly Part[], index: PartIndex, { schema, desired }: DiscoveryTarget): PartUsers {
  const users = new Map<Part, (Part | undefined)[]>();
  const mentioners = new Map<Part, (Part | undefined)[]>();
  const items = [...desired.items.values()].map(({ item }) => item);
  const tree = treeFromItems(schema, items);
  if (tree.kind === "error") return { users, mentioners };
  const sought = parts.flatMap((part) => soughtAs(part) ?? []);
  const interfaces = new Set(parts.filter(({ kind }) => kind === "Interface").map(({ name }) => name));
  for (const [{ part, name }, mentions] of findMentions(tree.value, sought)) {
    const isUse = useTest(part, tree.value);
    for (const mention of mentions) {
      const around = index.around(mention.path);
      if (around.includes(part)) continue;
      for (const user of around.length === 0 ? [undefined] : around) {
        if (isUse(mention)) appendTo(users, part, user);
        if (!interfaces.has(name)) appendTo(mentioners, part, user);
      }
    }
  }
  return { users, mentioners };
}

export function isSubinterface({ kind, name }: Part): boolean {
  return kind === "Interface" && splitName(name).unit > 0;
}

/** An area of the rest that is one list entry. */
export function isNamedEntry({ kind, paths: [entry] }: Part): boolean {
  return kind === NATIVE && entry?.at(-1)?.kind === "entry";
}

function soughtAs(part: Part): (Sought & { readonly part: Part }) | undefined {
  const { spec, paths } = part;
  if (isSubinterface(part)) return { part, kind: "Interface", name: part.name, definition: paths };
  const entry = paths[0]?.at(-1);
  const name = textsAt(spec, "name")[0] ?? (entry?.kind === "entry" ? entry.keys[0]?.value : undefined);
  // The mappings add such filters for any object that needs them.
  if (name === undefined || name.startsWith("tenure-")) return undefined;
  const kind = FILTER_KINDS.find((each) => each === part.kind);
  if (kind !== undefined) return { part, kind, name, definition: kind === "ACL" ? paths.slice(0, 1) : paths };
  return isNamedEntry(part) ? { part, name, definition: paths } : undefined;
}

function useTest({ kind, paths: [path = []] }: Part, tree: DataTree): (mention: Mention) => boolean {
  const node = kind === NATIVE ? findNode(tree, path) : undefined;
  if (node === undefined) return ({ strength }) => strength === "use";
  const noun = nounOf({ node });
  return (mention) => likeness(mention, noun) > 0;
}
