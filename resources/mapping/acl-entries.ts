/** For models whose ACLs deny by default, and state another last rule as an entry that matches every packet. */
import { type AclEntry, type AclSpec, unlessAny } from "../kinds/acl.ts";
import type { ConfigNode } from "./config-node.ts";
import { isSameSpec } from "./whole-objects.ts";

type Rules = Pick<AclSpec, "entries" | "otherwise">;

export function aclRules(all: readonly AclEntry[]): Rules {
  const last = lastRule(all);
  return { entries: last === undefined ? [...all] : all.slice(0, -1), otherwise: last?.action ?? "deny" };
}

/** The entries to configure, numbered. `present` is undefined for a new ACL, whose last rule is always explicit. */
export function aclEntries(
  { entries, otherwise: action = "deny" }: Rules,
  present: readonly AclEntry[] | undefined,
  nodeAt: (sequence: number) => ConfigNode,
): (AclEntry & { readonly sequence: number })[] {
  const before = aclRules(present ?? []);
  const kept = isSameSpec(entries.map(meaningOf), before.entries.map(meaningOf)) ? before.entries : [];
  const numbered = entries.map((each, index) => ({
    ...meaningOf(each),
    sequence: each.sequence ?? kept[index]?.sequence ?? (index + 1) * 10,
  }));
  const last = lastRule(present ?? []);

  const highest = numbered.at(-1)?.sequence ?? 0;
  if (last?.sequence !== undefined && last.sequence > highest)
    return [...numbered, { action, sequence: last.sequence }];
  const sequence = Math.min(highest + 10, 2 ** 32 - 1);
  const staysImplied =
    present !== undefined && last === undefined && action === "deny" && lastRule(entries) === undefined;
  return staysImplied && !nodeAt(sequence).wasOwn() ? numbered : [...numbered, { action, sequence }];
}

function meaningOf({ source, destination, log = false, ...rest }: AclEntry): AclEntry {
  return { ...rest, source: unlessAny(source), destination: unlessAny(destination), log, sequence: undefined };
}

function lastRule(all: readonly AclEntry[]): AclEntry | undefined {
  const last = all.length > 1 ? all.at(-1) : undefined;
  if (last === undefined) return undefined;
  return isSameSpec(meaningOf(last), { action: last.action, log: false }) ? last : undefined;
}
