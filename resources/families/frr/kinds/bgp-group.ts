import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { GroupSpec } from "../../../kinds/bgp-group.ts";
import { ADDRESS_FAMILIES, type AddressFamily, DIRECTIONS } from "../../../kinds/bgp.ts";
import { allOf, name as nameField, ipAddress } from "../../../kinds/fields.ts";
import {
  groupChain,
  groupFamilies,
  readGroup,
  refuseUnfilteredAdditions,
  wantedGroups,
} from "../../../mapping/bgp-groups.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { strandedMember } from "../../../mapping/group-members.ts";
import { BLOCKS, type Instance, instancesOf, requireInstance, unreadViews } from "../instances.ts";
import {
  CLIENT,
  type Neighbor,
  activeFamilies,
  asNumberOf,
  configuredFields,
  entriesOf,
  familyChain,
  groupOf,
  isGroup,
  neighborOf,
  remoteAsOf,
  routeMapOf,
  sessionChain,
  sessionFields,
} from "../neighbor.ts";
import { CLAUSE_PATH } from "../route-map.ts";
import { setFamilies } from "../session-families.ts";
import { setSession } from "../session.ts";

type Request = ResourceRequest<GroupSpec>;

export const groupCapability: Capability<GroupSpec> = {
  read: ({ root, names }) => [
    ...instancesOf(root).flatMap((instance) => {
      const { node } = instance;
      const entries = names ? [...names].map((name) => node.at("neighbor", name)) : node.entries("neighbor");
      return wantedGroups(entries.filter(isGroup), names).map(({ key }) => readOne(neighborOf(instance, key)));
    }),
    ...unreadViews(root),
  ],
  ensure(request) {
    const { root, spec, present } = request;
    const instance = requireInstance(root, spec.vrf);
    if (instance === undefined) return;
    const group = neighborOf(instance, spec.name);
    createGroup(sessionChain(group)[0].for("name"), request);
    refuseOtherMemberAs(instance, spec);
    setSession(group, spec);
    const before = present?.spec?.addressFamilies ?? [];
    const listed = groupFamilies(request);
    const wanted = listed ?? activeFamilies(group);
    setFamilies(group, spec, { wanted, before, decided: listed === undefined ? [] : ADDRESS_FAMILIES });
    refuseUnfiltered(group, request, before, wanted);
  },
  delete: ownedNodesOnly,
  stranded: strandedMember,
  needsAnyEntry: CLAUSE_PATH,
  notes: { importPolicy: "one", exportPolicy: "one" },
};

function createGroup(entry: ConfigNode, { existing }: Request): void {
  const isName = nameField.safeParse(entry.key).success && !ipAddress.safeParse(entry.key).success;
  if (existing === undefined && !isName)
    entry.refuse("InvalidArgument", "name", "FRR needs a name without spaces that is no IP address");
  if (entry.exists("interface"))
    entry.refuse("InvalidArgument", "name", `${entry.key} is an unnumbered peer; choose another name`);
  entry.create();
  // Deleting this line deletes every member.
  if (existing === undefined) entry.set("is-group", true);
  else entry.keepPresent("is-group");
}

/** FRR would replace the member's AS number. */
function refuseOtherMemberAs(instance: Instance, { name, peerAs }: GroupSpec): void {
  if (peerAs === undefined) return;
  const hasOtherAs = (entry: ConfigNode): boolean =>
    entry.exists("remote-as") && asNumberOf(instance, remoteAsOf(entry)) !== peerAs;
  const other = instance.node.entries("neighbor").find((entry) => groupOf(entry) === name && hasOtherAs(entry));
  if (other === undefined) return;
  const message = `peer ${other.key} has remote-as ${remoteAsOf(other) ?? ""}, and FRR gives the group's to every member`;
  instance.root.refuse("InvalidArgument", "peerAs", `${message}; omit peerAs`);
}

function refuseUnfiltered(
  group: Neighbor,
  request: Request,
  before: readonly AddressFamily[],
  wanted: readonly AddressFamily[],
): void {
  for (const direction of DIRECTIONS) {
    if (groupChain(request, direction).length > 0) continue;
    const mapIn = (family: AddressFamily): string[] =>
      allOf(routeMapOf(familyChain(group, BLOCKS[family])[0], direction));
    const added = wanted.filter((family) => !before.includes(family));
    refuseUnfilteredAdditions(request.root, direction, { present: before.map(mapIn), added: added.map(mapIn) });
  }
}

function readOne(group: Neighbor): Found<GroupSpec> | Unread {
  const [entry] = sessionChain(group);
  const addressFamilies = activeFamilies(group);
  const entries = addressFamilies.map((family) => familyChain(group, BLOCKS[family])[0]);
  const clients = entries.map((each) => each.exists(CLIENT) || undefined);
  const fields = {
    name: group.name,
    vrf: group.instance.vrf,
    description: entry.value("description"),
    ...sessionFields(group),
    password: entry.secret("password"),
    routeReflectorClient: common(clients),
    addressFamilies,
  };
  return readGroup(fields, entriesOf(group), (direction) => entries.map((each) => allOf(routeMapOf(each, direction))), {
    ...configuredFields(group),
    routeReflectorClient: clients.includes(true),
  });
}
