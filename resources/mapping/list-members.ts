/** An empty list is invalid on some devices and matches everything on others, so its users depend on one member. */
import type { ConfigNode } from "./config-node.ts";

/** The path of a member of a community list, AS path list or prefix list for packets, in any family. */
export const LIST_MEMBER =
  /(?:\]\/as-path|prefix-list\[.*\]\/prefix|[/:](?:members?|(?:community|as-path-set)-member|prefix-list-item|action-community-list|permit-list|bgp-community|extended_grouping))\[[^\]]*\](?:\[[^\]]*\])?$/u;

export function requireList(list: ConfigNode, label: string, ...leafs: readonly string[]): ConfigNode {
  const member = firstMember(list.require(label, ...leafs)) ?? list;
  // The only pattern of an entry.
  member.dependOn("", "path", "expression");
  return list;
}

function firstMember(node: ConfigNode): ConfigNode | undefined {
  const children = node.children();
  return children.find(({ text }) => LIST_MEMBER.test(text)) ?? children.map(firstMember).find(Boolean);
}
