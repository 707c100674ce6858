/** What a change to the lines of a routing policy does: to each edited list or map, and to the peers and lines that use it. */
import type { PolicySource } from "../../../codec/cli/policy-source.ts";
import { getOrCreate, groupBy } from "../../../model/grouped.ts";
import type { InstancePath } from "../../../model/path.ts";
import { allLines, nestedText, pathOf, shownLine } from "../../cli/placed-lines.ts";
import { type Channel, Channels, peerKey } from "../../cli/policy/channels.ts";
import { Filters } from "../../cli/policy/filters.ts";
import { type FilterName, type PeerScope, type PolicyLine, PolicyReader } from "../../cli/policy/policy-lines.ts";
import { type Gate, RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import type { Conditions } from "../conditions.ts";
import type { Diagram } from "../diagrams.ts";
import type { IpVersion } from "../fields.ts";
import type { FilterChange, FilterChanges, Session } from "../filter-change.ts";
import type { Sides } from "../packets/list-changes.ts";
import { type PolicyUser, compareRoutes, routingChanges, versionOfFamily } from "../routes/routing-changes.ts";
import { routeConditions } from "../routes/settings.ts";
import type { CliChange } from "./acl-changes.ts";
import { type MeaningContext, PlatformMeaning } from "./platform-meaning.ts";
import { changedPolicyLines, exactLines } from "./route-lines.ts";

type Side = "before" | "after";

const SIDES = ["before", "after"] as const;
/** A peer with such a line has filters that its own lines do not show. */
const FURTHER_FILTERS = / inherit peer-policy | rcf (?:in|out) /u;
const MISSING_POLICY = /^bgp missing-policy .*action deny/u;
const ROUTING_LINE = /^(?:(?:ipv6 )?router|vrf|ip vrf) |^ip(?:v6)? (?:protocol|nht) /u;

export function policyChanges(change: CliChange, source: PolicySource): FilterChanges {
  const reader = new PolicyReader(source);
  if (!change.lines.some((line) => reader.read(line) !== undefined)) return { filters: [], routing: [] };
  return new PolicyChange(change, reader).changes();
}

class PolicyChange {
  readonly #conditions: Conditions = routeConditions();
  readonly #policies: Sides<RoutingPolicy>;
  readonly #channels: Channels;
  readonly #changed: readonly PolicyLine[];
  /** The changed lines of each edited filter, and the filters whose result they may change. */
  readonly #edits: readonly { filter: FilterName; paths: readonly InstancePath[]; reach: ReadonlySet<string> }[];
  readonly #furtherFilters: Sides<ReadonlyMap<string, readonly PolicyLine[]>>;
  readonly #purposes = new Map<string, ReturnType<MeaningContext["purposeOf"]>>();

  constructor({ platform, root, trees }: CliChange, reader: PolicyReader) {
    const conditions = this.#conditions;
    const lines = onSides((side) => exactLines(platform, reader.readConfiguration(root, trees[side])));
    const settings = platform === "eos" ? SIDES.flatMap((side) => allLines(root, trees[side].roots)) : [];
    const missingPolicy = settings
      .filter(({ above }) => above.length > 0)
      .map(shownLine)
      .find((text) => MISSING_POLICY.test(text));
    const meaning = new PlatformMeaning({
      conditions,
      platform,
      missingPolicy,
      purposeOf: (list) => this.#purposeOf(list),
    });
    const { peers } = reader.source;
    this.#policies = onSides(
      (side) => new RoutingPolicy(peers, new Filters(conditions.diagrams, meaning), lines[side]),
    );
    this.#channels = new Channels(Object.values(this.#policies), peers?.families);
    this.#changed = changedPolicyLines(lines.before, lines.after);
    this.#furtherFilters = onSides((side) => {
      const own = lines[side].filter(({ text }) => FURTHER_FILTERS.test(text));
      return Map.groupBy(own, ({ scope }) => peerKey(scope));
    });
    this.#edits = groupBy(this.#changed, ({ part }) => part?.filter.id ?? "").flatMap((own) => {
      const filter = own[0].part?.filter;
      const paths = own.map(({ line }) => pathOf(line));
      return filter === undefined ? [] : { filter, paths, reach: this.#dependents(filter.id) };
    });
  }

  changes(): FilterChanges {
    const rebound = Map.groupBy(
      this.#changed.flatMap((line) => this.#channels.decidedBy(line).map((channel) => ({ channel, line }))),
      ({ channel }) => channel,
    );
    const users = this.#channels.all.flatMap((channel) => {
      const user = this.#userOf(channel, rebound.get(channel)?.map(({ line }) => line) ?? []);
      return user === undefined ? [] : { channel, user };
    });
    const filters = this.#edits.map(({ filter, paths, reach }): FilterChange => {
      const own = users.filter(({ channel }) => this.#filtersAt(channel).some(({ id }) => reach.has(id)));
      const families = own.flatMap(({ user }) => user.versions ?? versionOfFamily(user.session?.family ?? "") ?? []);
      const diagramOn = (side: Side): Diagram => this.#policies[side].filters.diagramOf(filter);
      const exists = onSides((side) => this.#policies[side].filters.has(filter.id));
      const usedBy = [...new Set(this.#policies.after.filters.usersOf(filter.id).map(userText))];
      return {
        ...compareRoutes(this.#conditions, this.#versionsOf(filter, families), diagramOn),
        kind: filter.source.kind,
        name: filter.name,
        usedBy,
        event: exists.before ? (exists.after ? undefined : "deleted") : "created",
        paths,
        isCovered: own.length > 0,
        isIdle: own.length === 0 && (usedBy.length === 0 || exists.before !== exists.after),
      };
    });
    const routing = routingChanges(
      this.#conditions,
      users.map(({ user }) => user),
    );
    return { filters, routing };
  }

  /** Undefined unless it exists on both sides, and its filters may differ. A new or lost session is no effect of a filter. */
  #userOf(channel: Channel, changed: readonly PolicyLine[]): PolicyUser | undefined {
    const { peer, direction } = channel;
    const gates = onSides((side) => channel.gateIn(this.#policies[side]));
    const isKept = SIDES.every((side) => (peer ? this.#policies[side].isUp(peer) : Array.isArray(gates[side])));
    const all = this.#filtersAt(channel);
    const edits = this.#edits.filter(({ reach }) => all.some(({ id }) => reach.has(id)));
    const isRebound = gateText(gates.before) !== gateText(gates.after);
    if (!isKept || (edits.length === 0 && !isRebound)) return undefined;
    const further = onSides((side) => (peer ? this.#furtherAt(side, peer) : []));
    const isIpv6 = /ipv6|ospf6|ospfv3|ripng/u.test(nestedText(channel.line));
    return {
      session: peer && direction && sessionOf(peer, direction),
      label: channel.name,
      versions: peer
        ? undefined
        : isIpv6
          ? ["ipv6"]
          : [...new Set(all.flatMap((each) => this.#versionsOf(each, ["ipv4"])))],
      filters: onSides((side) => filtersOf(gates[side]).map(({ name, source }) => ({ kind: source.kind, name }))),
      variant: JSON.stringify([gateText(gates.before), gateText(gates.after), further]),
      diagramOn: (side) => {
        const own = this.#policies[side].filters.diagramOfGate(gates[side] ?? "closed");
        return further[side].reduce(
          (gate, line) => this.#conditions.diagrams.series(gate, this.#conditions.unmodelled(line)),
          own,
        );
      },
      ownPaths: isRebound ? changed.filter((line) => decidesGate(line, direction)).map(({ line }) => pathOf(line)) : [],
      filterPaths: () => edits.flatMap(({ paths }) => paths),
    };
  }

  #filtersAt(channel: Channel): readonly FilterName[] {
    return SIDES.flatMap((side) => filtersOf(channel.gateIn(this.#policies[side])));
  }

  #furtherAt(side: Side, scope: PeerScope): readonly string[] {
    const names = [scope.peer, this.#policies[side].groupOf(scope) ?? ""];
    const lines = names.flatMap((peer) => this.#furtherFilters[side].get(peerKey({ ...scope, peer })) ?? []);
    return lines.map(({ text }) => text.replace(/^neighbor \S+ /u, ""));
  }

  /** The filter, and those that use it on either side. */
  #dependents(id: string): ReadonlySet<string> {
    const { before, after } = this.#policies;
    return before.filters.withDependents([id]).union(after.filters.withDependents([id]));
  }

  /** A prefix list has its own IP version. A map has those of its clauses, and those of its users. */
  #versionsOf({ id, source }: FilterName, ofUsers: readonly IpVersion[]): readonly IpVersion[] {
    if (source.kind.startsWith("ipv6")) return ["ipv6"];
    if (source.prefixes === true || source.kind === "access-list") return ["ipv4"];
    const lines = SIDES.flatMap((side) => this.#policies[side].filters.entriesOf(id).flat());
    const has = (start: string): boolean => lines.some(({ text }) => text.startsWith(start));
    const hasIpv6 = has("match ipv6 address ") || ofUsers.includes("ipv6");
    const hasIpv4 = has("match ip address ") || ofUsers.includes("ipv4") || !hasIpv6;
    return [...(hasIpv4 ? (["ipv4"] as const) : []), ...(hasIpv6 ? (["ipv6"] as const) : [])];
  }

  #purposeOf({ id }: FilterName): ReturnType<MeaningContext["purposeOf"]> {
    return getOrCreate(this.#purposes, id, () => {
      const filters = [...this.#dependents(id)];
      const users = SIDES.flatMap((side) => filters.flatMap((each) => this.#policies[side].filters.usersOf(each)));
      const texts = users.flatMap(({ part, line }) => (part === undefined ? nestedText(line) : []));
      if (texts.every((text) => text.startsWith("router bgp ") && !text.includes(" redistribute "))) return "bgp";
      return texts.every((text) => ROUTING_LINE.test(text)) ? "routes" : "packets";
    });
  }
}

function onSides<Value>(valueOn: (side: Side) => Value): Sides<Value> {
  return { before: valueOn("before"), after: valueOn("after") };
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
