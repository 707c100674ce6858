/** What a change to the lines of a routing policy does: to each edited list or map, and to the peers and lines that use it. */
import type { PolicySource } from "../../../codec/cli/policy-source.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { nestedText, pathOf } from "../../cli/placed-lines.ts";
import { type Channel, Channels, peerKey } from "../../cli/policy/channels.ts";
import { type FilterName, type PeerScope, type PolicyLine, PolicyReader } from "../../cli/policy/policy-lines.ts";
import type { Gate, RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import type { Diagram } from "../diagrams.ts";
import { differenceOf, unknownDifference } from "../difference.ts";
import type { IpVersion } from "../fields.ts";
import type { Difference, FilterChange, FilterChanges, Session } from "../filter-change.ts";
import { packetInputs } from "../packets/describe-packets.ts";
import { type PolicyUser, compareRoutes, routingChanges, versionOfFamily } from "../routes/routing-changes.ts";
import { SIDES, type Side, existenceEvent, onSides } from "../sides.ts";
import type { CliChange } from "./acl-changes.ts";
import { type Edit, PACKET_LINE, PolicySides } from "./policy-sides.ts";
import { lenientSource } from "./route-lines.ts";

interface ChannelUser extends PolicyUser {
  readonly edits: readonly Edit[];
}

/** A peer with such a line has filters that its own lines do not show. */
const FURTHER_FILTERS = / (?<rest>inherit peer-policy .*|rcf (?:in|out) .*)/u;

const lenientSources = new WeakMap<PolicySource, PolicySource>();
const furtherFilters = new WeakMap<RoutingPolicy, ReadonlyMap<string, readonly PolicyLine[]>>();

export function policyChanges(change: CliChange, source: PolicySource): FilterChanges {
  const reader = new PolicyReader(getOrCreate(lenientSources, source, () => lenientSource(source)));
  if (!change.lines.some((line) => reader.read(line) !== undefined)) return { filters: [], routing: [] };
  const sides = new PolicySides(change, reader);
  const channels = new Channels(Object.values(sides.policies), source.peers?.families);
  const deciding = new Map<Channel, PolicyLine[]>();
  for (const line of sides.changed) for (const channel of channels.decidedBy(line)) appendTo(deciding, channel, line);
  const users = channels.all.flatMap((channel) => userOf(sides, channel, deciding.get(channel) ?? []) ?? []);
  const usersByEdit = new Map<Edit, ChannelUser[]>();
  for (const user of users) for (const edit of user.edits) appendTo(usersByEdit, edit, user);
  return {
    filters: sides.edits.map((edit) => ownChange(sides, edit, usersByEdit.get(edit) ?? [])),
    routing: routingChanges(sides.conditions, users),
  };
}

function ownChange(sides: PolicySides, { filter, paths }: Edit, users: readonly PolicyUser[]): FilterChange {
  const { policies } = sides;
  const event = existenceEvent(onSides((side) => policies[side].filters.has(filter.id)));
  const strays = sides.strayUsesOf(filter);
  const usedBy = [...new Set([...policies.after.filters.usersOf(filter.id).map(userText), ...strays])];
  const forPackets = sides.endUsers(filter).some((text) => PACKET_LINE.test(text));
  const hasOtherUses = forPackets || strays.length > 0;
  return {
    ...(forPackets ? selectorDifference(sides, filter) : routeDifference(sides, filter, users)),
    kind: filter.source.kind,
    name: filter.name,
    usedBy,
    event,
    paths,
    isCovered: users.length > 0 && !hasOtherUses,
    isIdle: users.length === 0 && !hasOtherUses && (usedBy.length === 0 || event !== undefined),
  };
}

function routeDifference(sides: PolicySides, filter: FilterName, users: readonly PolicyUser[]): Difference {
  const families = users.flatMap(({ versions, session }) => versions ?? versionOfFamily(session?.family ?? "") ?? []);
  const diagramOn = (side: Side): Diagram => sides.policies[side].filters.diagramOf(filter);
  return compareRoutes(sides.conditions, sides.versionsOf(filter, families), diagramOn);
}

/** For policy routing or NAT. Packets that take another way may reach more, so any difference may open. */
function selectorDifference(sides: PolicySides, filter: FilterName): Difference & Pick<FilterChange, "isSelector"> {
  const { conditions, policies } = sides;
  if (!sides.selectsPackets(filter)) {
    const forRoutes = routeDifference(sides, filter, []);
    return forRoutes.verdict === "same" ? forRoutes : unknownDifference(["policy routing and NAT"]);
  }
  const difference = differenceOf(conditions, () => ({
    ...onSides((side) => policies[side].filters.diagramOf(filter)),
    inputs: packetInputs(conditions, "ipv4"),
  }));
  return { ...difference, isSelector: true, mayOpen: difference.verdict !== "same" };
}

/** Undefined unless its filters may differ. A new or lost session, or a new line, is no effect of a filter. */
function userOf(sides: PolicySides, channel: Channel, changed: readonly PolicyLine[]): ChannelUser | undefined {
  const { conditions, policies } = sides;
  const { peer, direction } = channel;
  const gates = onSides((side) => channel.gateIn(policies[side]));
  const all = SIDES.flatMap((side) => filtersOf(gates[side]));
  const edits = sides.editsBehind(all);
  const further = onSides((side) => (peer ? furtherAt(policies[side], peer) : []));
  const isRebound = gateText(gates.before) !== gateText(gates.after) || further.before.join() !== further.after.join();
  if (edits.length === 0 && !isRebound) return undefined;
  const isKept = SIDES.every((side) => (peer ? policies[side].isUp(peer) : Array.isArray(gates[side])));
  const isDetached = peer === undefined && gates.after === undefined && sides.keepsBlockOf(channel.line);
  if (!(isKept || isDetached) || (peer === undefined && PACKET_LINE.test(nestedText(channel.line)))) return undefined;
  const deciding = isRebound ? changed.filter((line) => decidesGate(line, direction)) : [];
  return {
    session: peer && direction && sessionOf(peer, direction),
    label: channel.name,
    versions: peer ? undefined : versionsAt(sides, channel, all),
    filters: onSides((side) => filtersOf(gates[side]).map(({ name, source }) => ({ kind: source.kind, name }))),
    variant: JSON.stringify([gateText(gates.before), gateText(gates.after), further]),
    diagramOn: (side) => {
      const own = policies[side].filters.diagramOfGate(gates[side] ?? "closed");
      return further[side].reduce((gate, line) => conditions.diagrams.series(gate, conditions.unmodelled(line)), own);
    },
    doubt: isDetached ? `the removal of ${channel.name}` : undefined,
    ownPaths: deciding.map(({ line }) => pathOf(line)),
    filterPaths: () => edits.flatMap(({ paths }) => paths),
    edits,
  };
}

function versionsAt(sides: PolicySides, { line }: Channel, filters: readonly FilterName[]): readonly IpVersion[] {
  if (/ipv6|ospf6|ospfv3|ripng/u.test(nestedText(line))) return ["ipv6"];
  return [...new Set<IpVersion>(["ipv4", ...filters.flatMap((each) => sides.versionsOf(each, ["ipv4"]))])];
}

function furtherAt(policy: RoutingPolicy, scope: PeerScope): readonly string[] {
  const byPeer = getOrCreate(furtherFilters, policy, () => {
    const lines = [...policy.lines.values()].filter(({ text }) => FURTHER_FILTERS.test(text));
    return Map.groupBy(lines, (line) => peerKey(line.scope));
  });
  const names = [scope.peer, policy.groupOf(scope) ?? ""];
  const lines = names.flatMap((peer) => byPeer.get(peerKey({ ...scope, peer })) ?? []);
  return lines.map(({ text }) => FURTHER_FILTERS.exec(text)?.groups?.["rest"] ?? text);
}

function filtersOf(gate: Gate | undefined): readonly FilterName[] {
  return typeof gate === "object" ? gate : [];
}

function gateText(gate: Gate | undefined): string {
  return typeof gate === "object" ? JSON.stringify(gate.map(({ id }) => id).sort()) : String(gate);
}

/** Other changed lines of a peer, such as its prefix limit, keep their own notes. */
function decidesGate({ facts, uses }: PolicyLine, direction: string | undefined): boolean {
  if (facts.length === 0) return uses.length > 0;
  return facts.some(({ role, value }) =>
    role === "binding" ? value === direction : ["member", "strict", "lenient"].includes(role),
  );
}

function userText({ part, scope, line }: PolicyLine): string {
  if (part !== undefined) return part.filter.id;
  return scope.peer === "" ? nestedText(line) : `neighbor ${scope.peer}`;
}

function sessionOf({ router, peer, family }: PeerScope, direction: Session["direction"]): Session {
  const vrf = / (?:vrf|view) (\S+)/u.exec(router)?.[1];
  return { peer, ...(vrf !== undefined && { vrf }), family: family.replace(/ unicast$/u, ""), direction };
}
