/** Peer groups and their dynamic peers. */
import { ADDRESS_FAMILIES, type AddressFamily, DIRECTIONS, type Direction, instanceLabel } from "../../../kinds/bgp.ts";
import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type DynamicPeerSpec, type GroupSpec, dynamicPeerKind } from "../../../kinds/bgp-group.ts";
import { FAMILY_NAMES } from "../protocols.ts";
import {
  MULTIHOP,
  acceptIn,
  activate,
  chainLists,
  readSession,
  sendCommunities,
  setChains,
  setSession,
} from "../session.ts";
import { bgpOf, bgpProtocol, familyEntry, globalFamilies, isFamilyOn, unreadProcesses } from "./bgp.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import {
  groupChain,
  groupFamilies,
  readGroup,
  refuseUnfilteredAdditions,
  wantedGroups,
} from "../../../mapping/bgp-groups.ts";
import { helper } from "../found.ts";
import { isEos, networkInstance, routingInstances } from "../network.ts";
import { ownedEntry } from "../entries.ts";
import { GROUPS, groupOf, strandedInAnyVrf } from "../peer-groups.ts";

const PREFIXES = "global/dynamic-neighbor-prefixes/dynamic-neighbor-prefix";

function processOf(request: ResourceRequest<GroupSpec | DynamicPeerSpec>): ConfigNode {
  const protocol = bgpProtocol(networkInstance(request, request.spec.vrf).for(""), request);
  if (request.existing === undefined) protocol.at("bgp/global/config/as").require(instanceLabel(request.spec));
  protocol.dependOn("config/identifier", "config/name");
  return protocol.at("bgp");
}

function chainsOf(group: ConfigNode, families: readonly AddressFamily[], direction: Direction): string[][] {
  return chainLists(group, families, direction).map((list) => list.values());
}

export const groupCapability: Capability<GroupSpec> = {
  read: (request) => [
    ...routingInstances(request).flatMap(({ instance, vrf }) => {
      const bgp = bgpOf(instance, request);
      return wantedGroups(bgp.entries(GROUPS), request.names).map((group) => {
        const addressFamilies = familiesOf(request.root, bgp, group);
        const fields = { name: group.key, vrf, ...readSession(group, [group]), addressFamilies };
        return readGroup(fields, [group], (direction) => chainsOf(group, addressFamilies, direction), {
          multihop: group.value(MULTIHOP) === "true",
        });
      });
    }),
    ...unreadProcesses(request),
  ],
  ensure(request) {
    const { root, spec, existing, present } = request;
    if (spec.vrf !== undefined && present === undefined && isEos(root))
      root.refuse("UnsupportedField", "vrf", "EOS shares its groups between all VRFs; give vrf only in the peers");
    const bgp = processOf(request);
    const group = ownedEntry(bgp, GROUPS, { "peer-group-name": spec.name });
    setSession(group, [group], spec, existing === undefined);
    if (existing === undefined) sendCommunities(group);
    const [listed, before] = [groupFamilies(request), present?.spec?.addressFamilies ?? []];
    const implied = impliedFamilies(root, bgp);
    if (listed !== undefined) {
      activate(
        bgp.at("global"),
        [group],
        ADDRESS_FAMILIES.filter((each) => !implied.includes(each)),
        listed,
      );
      for (const family of implied)
        if (existing === undefined || !listed.includes(family) || isFamilyOn(group, family) !== undefined)
          familyEntry(group.for("addressFamilies"), family).setExplicitly("config/enabled", listed.includes(family));
    }
    const families = listed ?? before;
    const added = families.filter((each) => !before.includes(each));
    for (const direction of DIRECTIONS) {
      const chain = groupChain(request, direction);
      if (chain.length > 0) setChains(root, group, families, { direction, chain });
      else if (existing === undefined) for (const family of families) acceptIn(root, group, family, direction);
      else if (added.length > 0)
        refuseUnfilteredAdditions(root, direction, {
          present: chainsOf(group, before, direction),
          added: chainsOf(group, added, direction),
        });
    }
  },
  delete: ownedNodesOnly,
  stranded: strandedInAnyVrf,
  notes: { name: "a new group has send-community", vrf: "not on EOS" },
};

/** Only EOS is known to give a group the families of its process. */
function impliedFamilies(root: ConfigNode, bgp: ConfigNode): readonly AddressFamily[] {
  return isEos(root) ? globalFamilies(root, bgp.at("global")) : [];
}

function familiesOf(root: ConfigNode, bgp: ConfigNode, group: ConfigNode): AddressFamily[] {
  return ADDRESS_FAMILIES.filter(
    (family) => isFamilyOn(group, FAMILY_NAMES[family]) ?? impliedFamilies(root, bgp).includes(family),
  );
}

export const dynamicPeerCapability: Capability<DynamicPeerSpec> = {
  read: (request) => [
    ...routingInstances(request).flatMap(({ instance, vrf }) =>
      bgpOf(instance, request)
        .entries(PREFIXES)
        .map((entry) =>
          checked(dynamicPeerKind, { prefix: entry.key, group: entry.value("config/peer-group") ?? "", vrf }, [entry]),
        ),
    ),
    ...unreadProcesses(request),
  ],
  ensure(request) {
    const { root, spec, existing } = request;
    if (spec.prefix === undefined) return;
    const bgp = processOf(request);
    const group = groupOf(request, bgp, spec.group).for("group");
    group.require(`BGP group ${spec.group}`, "config/peer-group-name");
    const entry = ownedEntry(bgp, PREFIXES, { prefix: existing?.nodes?.[0]?.key ?? spec.prefix }).create("subtree");
    entry.set("config/peer-group", spec.group, "group");
    if (existing !== undefined || !group.exists()) return;
    const peerAs = group.number("config/peer-as");
    if (peerAs === undefined)
      root.refuse("InvalidArgument", "group", `group ${spec.group} needs peerAs for dynamic peers`);
    // EOS has it in the listen range.
    else helper(entry, "config/remote-as", peerAs, true);
  },
  delete: ownedNodesOnly,
  unsupported: {
    interface: "OpenConfig has no unnumbered peers",
    allowedAs: "OpenConfig has the AS number in the group",
  },
};
