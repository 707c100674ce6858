/** For a family that has separate prefix lists for IPv4 and IPv6, so that a use of a list names its IP version. */
import type { ResourceRequest } from "../family.ts";
import { type PrefixListSpec, listVersion } from "../kinds/policy.ts";
import type { ConfigNode } from "./config-node.ts";

export interface ListUses {
  /** The subtree that may use a list. */
  readonly within: ConfigNode;
  /** Matches the names of the nodes that define lists. */
  readonly definitions: RegExp;
  /** Matches the path and value of a node that takes the name of a list. */
  readonly uses: RegExp;
}

/** A user that the same put states again does not count: the last pass of the mapping hides its old nodes. */
export function refuseVersionChangeInUse(
  { root, spec, present }: ResourceRequest<PrefixListSpec>,
  search: ListUses,
): void {
  const before = present?.spec && listVersion(present.spec);
  if (before === undefined || before === listVersion(spec)) return;
  const user = findUser(spec.name, search);
  if (user === undefined) return;
  const problem = `${before} prefix list ${spec.name} cannot change its IP version while ${user.text} uses it`;
  root.refuse("InvalidArgument", "entries", `${problem}; create a list with another name`);
}

function findUser(name: string, { within, definitions, uses }: ListUses): ConfigNode | undefined {
  const search = (node: ConfigNode): ConfigNode[] => {
    if (node.isDeleted || definitions.test(node.name)) return [];
    const value = node.value("") ?? node.keys.join(" ");
    const path = node.path.map((step) => step.name).join("/");
    const isUse = value.split(" ").includes(name) && uses.test(`${path} ${value}`);
    return isUse ? [node] : node.children().flatMap(search);
  };
  return within.children().flatMap(search)[0];
}
