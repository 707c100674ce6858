/** Listen ranges, and unnumbered peers that are in a group. */
import { z } from "zod";
import type { Capability, Found, ResourceRequest, Unread } from "../../../family.ts";
import { type DynamicPeerSpec, dynamicPeerKind } from "../../../kinds/bgp-group.ts";
import { named } from "../../../kinds/kind.ts";
import { plainPrefix } from "../../../kinds/notation.ts";
import { withoutUnitZero } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked, obstacles } from "../../../mapping/whole-objects.ts";
import { words } from "../../../mapping/line-words.ts";
import { type Instance, findInstance, instancesOf, requireInstance, unreadViews } from "../instances.ts";
import { shownEntries } from "../lines.ts";
import { RANGES, neighborParts, requireGroup, warnOfMissingPolicies } from "../members.ts";
import {
  type Neighbor,
  activeFamilies,
  asNumberOf,
  entriesOf,
  firstIn,
  isGroup,
  isShutDown,
  isUnnumbered,
  neighborOf,
  remoteAsOf,
  sessionChain,
} from "../neighbor.ts";
import { setRemoteAs } from "../session.ts";

type Request = ResourceRequest<DynamicPeerSpec>;

const layoutSchema = z.strictObject({ v6only: z.literal(true).optional() });

export const dynamicPeerCapability: Capability<DynamicPeerSpec> = {
  read: ({ root }) => [
    ...instancesOf(root).flatMap((instance) => [
      ...instance.node.entries(RANGES).map((range) => readRange(instance, range)),
      ...shownEntries(instance.node, "neighbor")
        .filter(isUnnumbered)
        .map(({ key }) => readUnnumbered(neighborOf(instance, key))),
    ]),
    ...unreadViews(root),
  ],
  ensure(request) {
    const { root, spec, present } = request;
    const instance = requireInstance(root, spec.vrf);
    if (instance === undefined) return;
    const group = requireGroup(instance, spec.group);
    if (isGroup(group) && remoteAsOf(group) === undefined && spec.allowedAs === undefined)
      root.refuse("InvalidArgument", "group", `group ${spec.group} needs peerAs for dynamic peers`);
    const member = neighborOf(instance, nameOf(spec), spec.group);
    if (spec.prefix === undefined) setUnnumbered(member, request);
    else setRange(instance, spec.prefix, request);
    if (present === undefined) warnOfMissingPolicies(member, {}, activeFamilies(member));
  },
  delete({ root, spec }) {
    const instance = findInstance(root, spec.vrf);
    if (instance === undefined || spec.interface === undefined) return [];
    return [instance.node.for("interface").at("neighbor", nameOf(spec))];
  },
  partsOf: neighborParts,
  layoutSchema,
  notes: { allowedAs: "one number, with interface" },
};

function nameOf(spec: DynamicPeerSpec): string {
  return spec.prefix ?? withoutUnitZero(spec.interface ?? "");
}

function setRange({ node }: Instance, prefix: string, { root, spec }: Request): void {
  if (spec.allowedAs !== undefined)
    root.refuse("UnsupportedField", "allowedAs", "a listen range has the AS number of its group; omit allowedAs");
  const range = node.for("prefix").at(RANGES, prefix, spec.group).create("subtree");
  for (const other of node.entries(RANGES)) if (other.key === range.key && other.text !== range.text) other.drop();
}

function setUnnumbered(member: Neighbor, { root, spec, layout }: Request): void {
  const entry = sessionChain(member)[0].for("interface");
  if (isGroup(entry)) root.refuse("InvalidArgument", "interface", `a group is named ${member.name}`);
  const v6only = entry.exists("interface") ? isIpv6Only(entry) : layoutSchema.parse(layout).v6only;
  entry.set("interface", words(v6only && "v6only", "peer-group", spec.group), "group");
  const [asn, second] = spec.allowedAs ?? [];
  if (typeof asn === "string" || second !== undefined)
    root.refuse("UnsupportedField", "allowedAs", "FRR takes one AS number; for any, give the group remote-as external");
  else setRemoteAs(member, asn, "allowedAs");
}

function isIpv6Only(entry: ConfigNode): boolean {
  return entry.value("interface")?.startsWith("v6only") === true;
}

function readRange({ node, vrf }: Instance, range: ConfigNode): Found<DynamicPeerSpec> | Unread {
  const [prefix = "", group = ""] = range.keys;
  const problem = obstacles(!node.at("neighbor", group).exists("remote-as") && "it has no remote AS");
  return checked(dynamicPeerKind, { prefix: plainPrefix(prefix), group, vrf }, [range], problem);
}

function readUnnumbered(member: Neighbor): Found<DynamicPeerSpec> | Unread {
  const { instance, name, group } = member;
  const nodes = entriesOf(member);
  if (group === undefined) return { ...named(name, instance.vrf), nodes, reason: "it is in no group" };
  const chain = sessionChain(member);
  const ownAs = remoteAsOf(chain[0]);
  const asn = asNumberOf(instance, ownAs);
  const problem = obstacles(
    firstIn(chain, remoteAsOf) === undefined && "it has no remote AS",
    isShutDown(chain[0]) && "it is shut down",
    ownAs !== undefined && asn === undefined && `it has remote-as ${ownAs}`,
  );
  const spec = { interface: name, group, vrf: instance.vrf, allowedAs: asn === undefined ? undefined : [asn] };
  const peer = checked(dynamicPeerKind, spec, nodes, problem);
  return "reason" in peer ? peer : { ...peer, layout: () => ({ v6only: isIpv6Only(chain[0]) || undefined }) };
}
