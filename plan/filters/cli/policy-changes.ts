/** What a change to the lines of a routing policy does: to each edited list or map, and to the peers and lines that use it. */
import type { PolicySource } from "../../../codec/cli/policy-source.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { type PlacedLine, nestedText, pathOf, shownLine } from "../../cli/placed-lines.ts";
import { type Channel, Channels } from "../../cli/policy/channels.ts";
import { type FilterName, type PeerScope, type PolicyLine, PolicyReader } from "../../cli/policy/policy-lines.ts";
import type { Gate, RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import { BLOCK, type Diagram } from "../diagrams.ts";
import { differenceOf, unknownDifference } from "../difference.ts";
import type { Difference, FilterChange, FilterChanges, Session } from "../filter-change.ts";
import { packetInputs } from "../packets/describe-packets.ts";
import { forUse } from "../routes/map-uses.ts";
import { type PolicyUser, compareRoutes, routingChanges, versionOfFamily } from "../routes/routing-changes.ts";
import { SIDES, type Side, existenceEvent, onSides } from "../sides.ts";
import type { CliChange } from "./acl-changes.ts";
import { DEFAULT_SETTING } from "./default-policy.ts";
import { type ChannelUser, lineUsers, namedFilter } from "./line-users.ts";
import { isNewPeer, isPlainInternalPeer, peerLines } from "./peer-kinds.ts";
import { type Edit, PACKET_LINE, PolicySides } from "./policy-sides.ts";
import { lenientSource } from "./route-lines.ts";

/** A peer with such a line has filters that its own lines do not show. */
const FURTHER_FILTERS = / (?<rest>inherit peer-policy .*|rcf (?:in|out) .*)/u;

const lenientSources = new WeakMap<PolicySource, PolicySource>();

export function policyChanges(change: CliChange, source: PolicySource): FilterChanges {
  const reader = new PolicyReader(getOrCreate(lenientSources, source, () => lenientSource(source)));
  const isAboutPolicy = (line: PlacedLine): boolean =>
    reader.read(line) !== undefined || DEFAULT_SETTING.test(shownLine(line));
  if (!change.lines.some(isAboutPolicy)) return { filters: [], routing: [] };
  const sides = new PolicySides(change, reader);
  const channels = new Channels(Object.values(sides.policies), source.peers?.families);
  const deciding = new Map<Channel, PolicyLine[]>();
  for (const line of sides.changed) for (const channel of channels.decidedBy(line)) appendTo(deciding, channel, line);
  const ofSessions = channels.all.flatMap((channel) => sessionUser(sides, channel, deciding.get(channel) ?? []) ?? []);
  const lineIds = new Set(SIDES.flatMap((side) => [...sides.policies[side].lines.keys()]));
  const users = [...ofSessions, ...[...lineIds].flatMap((id) => lineUsers(sides, id))];
  const usersByEdit = new Map<Edit, ChannelUser[]>();
  for (const user of users) for (const edit of user.edits) appendTo(usersByEdit, edit, user);
  return {
    filters: sides.edits.map((edit) => ownChange(sides, edit, usersByEdit.get(edit) ?? [])),
    routing: routingChanges(sides.conditions, users),
    newPeers: sides.changed.filter(({ scope }) => isNewPeer(sides.policies, scope)).map(({ line }) => pathOf(line)),
  };
}

function ownChange(sides: PolicySides, { filter, paths }: Edit, users: readonly PolicyUser[]): FilterChange {
  const { policies } = sides;
  const event = existenceEvent(onSides((side) => policies[side].filters.has(filter.id)));
  const strays = sides.strayUsesOf(filter);
  const usedBy = [...new Set([...policies.after.filters.usersOf(filter.id).map(userText), ...strays])];
  const forPackets = sides.endUsers(filter).some((text) => PACKET_LINE.test(text));
  const hasOtherUses = forPackets || strays.length > 0;
  const use = strays.length > 0 ? "other" : "passes";
  return {
    ...(forPackets ? selectorDifference(sides, filter) : forUse(routeDifference(sides, filter, users), use)),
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

/** Undefined unless its filters may differ. A session that is lost, shut down or enabled again is no effect of a filter. */
function sessionUser(sides: PolicySides, channel: Channel, changed: readonly PolicyLine[]): ChannelUser | undefined {
  const { conditions, policies } = sides;
  const { peer, direction } = channel;
  if (peer === undefined || direction === undefined) return undefined;
  const isNew = !policies.before.isConfigured(peer);
  if (!policies.after.isUp(peer) || !(isNew || policies.before.isUp(peer))) return undefined;
  if (isNew && isPlainInternalPeer(policies, peer, direction)) return undefined;
  const session = sessionOf(peer, direction);
  const gates = onSides((side) => policies[side].gateOf(peer, direction));
  const edits = sides.editsBehind(SIDES.flatMap((side) => filtersOf(gates[side])));
  const further = onSides((side) => furtherAt(policies[side], peer));
  const defaults = onSides((side) => sides.defaults[side].of(policies[side], peer, session, further[side].length > 0));
  const settings = onSides((side) => defaults[side].lines.map(nestedText));
  const forms = onSides((side) =>
    JSON.stringify([gateText(gates[side]), further[side], settings[side], defaults[side].result]),
  );
  const isRebound = forms.before !== forms.after;
  if (edits.length === 0 && !isRebound && !isNew) return undefined;
  const deciding = isRebound ? changed.filter((line) => decidesGate(line, direction)).map(({ line }) => line) : [];
  const isShared = (line: PlacedLine): boolean => SIDES.every((side) => settings[side].includes(nestedText(line)));
  const changedSettings = SIDES.flatMap((side) => defaults[side].lines).filter((line) => !isShared(line));
  return {
    session,
    isNew,
    filters: onSides((side) => filtersOf(gates[side]).map(namedFilter)),
    variant: forms.before + forms.after,
    diagramOn: (side) => {
      const { result, lines } = defaults[side];
      if (result === "closed") return BLOCK;
      const doubts = [...further[side], ...(result === "unknown" ? [lines.map(shownLine).join("; ")] : [])];
      const own = policies[side].filters.diagramOfGate(gates[side]);
      return doubts.reduce((gate, line) => conditions.diagrams.series(gate, conditions.unmodelled(line)), own);
    },
    ownPaths: [...deciding, ...changedSettings].map(pathOf),
    filterPaths: () => edits.flatMap(({ paths }) => paths),
    edits,
  };
}

function furtherAt(policy: RoutingPolicy, scope: PeerScope): readonly string[] {
  return peerLines(policy, scope).flatMap(({ text }) => FURTHER_FILTERS.exec(text)?.groups?.["rest"] ?? []);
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
