/** For models whose ACLs deny by default, and state another last rule as an entry that matches every packet. */
import type { AclEntry, AclSpec } from "../kinds/acl.ts";
import type { ConfigNode } from "./config-node.ts";
import { isSameSpec } from "./whole-objects.ts";

type Rules = Pick<AclSpec, "entries" | "otherwise">;

export function aclRules(all: readonly AclEntry[]): Rules {
  const last = lastRule(all);
  return { entries: last === undefined ? [...all] : all.slice(0, -1), otherwise: last?.action ?? "deny" };
}

/** The entries to configure, numbered. `present` is undefined for a new ACL, whose last rule is always explicit. */
export function aclEntries(
  { entries, otherwise }: Rules,
  present: readonly AclEntry[] | undefined,
  nodeAt: (sequence: number) => ConfigNode,
): (AclEntry & { readonly sequence: number })[] {
  const before = aclRules(present ?? []);
  const unnumbered = (all: readonly AclEntry[]): AclEntry[] => all.map((each) => ({ ...each, sequence: undefined }));
  const kept = isSameSpec(unnumbered(entries), unnumbered(before.entries)) ? before.entries : [];
  const numbered = entries.map((each, index) => ({
    ...each,
    sequence: each.sequence ?? kept[index]?.sequence ?? (index + 1) * 10,
  }));
  const action = otherwise ?? before.otherwise ?? "deny";
  const last = lastRule(present ?? []);

  const highest = numbered.at(-1)?.sequence ?? 0;
  if (last?.sequence !== undefined && last.sequence > highest)
    return [...numbered, { action, sequence: last.sequence }];
  const sequence = Math.min(highest + 10, 2 ** 32 - 1);
  // The service would own the new entry, so its next put could not tell what the device had.
  if (otherwise === undefined && action === "permit")
    nodeAt(sequence).refuse(
      "InvalidArgument",
      "otherwise",
      "the ACL's last entry permits all packets and must be renumbered; state otherwise",
    );
  const staysImplied =
    present !== undefined && last === undefined && action === "deny" && lastRule(entries) === undefined;
  return staysImplied && !nodeAt(sequence).wasOwn() ? numbered : [...numbered, { action, sequence }];
}

function lastRule(all: readonly AclEntry[]): AclEntry | undefined {
  const last = all.length > 1 ? all.at(-1) : undefined;
  if (last === undefined) return undefined;
  const { action, sequence, log } = last;
  return log !== true && isSameSpec(last, { action, sequence, log }) ? last : undefined;
}
