/** The group of a peer. EOS keeps the groups of all VRFs in the default instance. */
import type { ObjectChange, ReadRequest } from "../../family.ts";
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { valuesAt } from "../../lists.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { PEER_KINDS, strandedMember } from "../../mapping/group-members.ts";
import { bgpOf } from "./kinds/bgp.ts";
import { defaultInstance } from "./network.ts";

export const GROUPS = "peer-groups/peer-group";

/** The group of that name in this process, else that of the default instance. */
export function groupOf(request: ReadRequest, bgp: ConfigNode, name: string): ConfigNode {
  const own = bgp.at(GROUPS, name);
  return own.exists() ? own : bgpOf(defaultInstance(request), request).at(GROUPS, name);
}

/** A group of the default instance also has members in each VRF without a group of that name. */
export function strandedInAnyVrf(change: ObjectChange<GroupSpec>): string | undefined {
  const { subject, config } = change;
  if (subject.vrf !== undefined) return strandedMember(change);
  const vrfsWith = (kind: string, field: string): unknown[] =>
    [...config.read(kind, "before").found.values()]
      .filter(({ spec }) => valuesAt(spec, field)[0] === subject.name)
      .flatMap(({ spec }) => valuesAt(spec, "vrf"));
  const withOwnGroup = new Set(vrfsWith("BGPGroup", "name"));
  const withMembers = new Set(PEER_KINDS.flatMap((kind) => vrfsWith(kind, "group")));
  const sharing = [...withMembers].filter((vrf): vrf is string => typeof vrf === "string" && !withOwnGroup.has(vrf));
  const changes = [change, ...sharing.map((vrf) => ({ ...change, subject: { ...subject, vrf } }))];
  return changes.map(strandedMember).find((reason) => reason !== undefined);
}
