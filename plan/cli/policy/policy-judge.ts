/**
 * Judges each change of a routing policy against the old and the new one. On no channel may a route pass that both block,
 * be blocked that both pass, or get an attribute that neither gives it.
 */
import type { PeerSource } from "../../../codec/cli/policy-source.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type Channel, Channels } from "./channels.ts";
import { type Diagram, Diagrams, type Outcome } from "../../filters/diagrams.ts";
import { Filters } from "./filters.ts";
import { LineIndex } from "./line-index.ts";
import { type PolicyLine, ownFilterId } from "./policy-lines.ts";
import { type Gate, RoutingPolicy, changedBetween } from "./routing-policy.ts";
import { TextMeaning } from "./text-meaning.ts";

export interface Harm {
  /** `early`: the channel opens while routes can still take it to or from a channel that the new policy closes. */
  readonly kind: "leak" | "loss" | "early";
  /** Valid until the next change. */
  readonly channels: () => readonly Channel[];
}

/** The new lines by id; undefined removes one. */
export type PolicyChange = ReadonlyMap<string, PolicyLine | undefined>;

export class PolicyJudge {
  readonly old: RoutingPolicy;
  readonly goal: RoutingPolicy;
  readonly now: RoutingPolicy;
  readonly #diagrams: Diagrams;
  readonly #channels: Channels;
  /** Channels with the same gates in all three policies are a class, and one of them is judged for all. */
  readonly #classes = new LineIndex<string, Channel>();
  readonly #classOf = new Map<Channel, string>();
  readonly #classesUsing = new Map<string, Set<string>>();
  /** The classes that may pass routes which the goal blocks. */
  readonly #unsettled = { in: new Set<string>(), out: new Set<string>() };

  constructor(
    peers: PeerSource | undefined,
    old: readonly PolicyLine[],
    goal: readonly PolicyLine[],
    isExact: boolean,
  ) {
    this.#diagrams = new Diagrams(isExact);
    const meaning = new TextMeaning(this.#diagrams, keptFilters(old, goal));
    this.old = new RoutingPolicy(peers, new Filters(this.#diagrams, meaning), old);
    this.now = new RoutingPolicy(peers, new Filters(this.#diagrams, meaning), old);
    this.goal = new RoutingPolicy(peers, new Filters(this.#diagrams, meaning), goal);
    this.#channels = new Channels([this.old, this.goal], peers?.families);
    for (const channel of this.#channels.all) this.#classify(channel);
    const changed = changedBetween(this.old, this.goal);
    for (const channel of [...this.#regated(changed), ...this.#refiltered(changed)]) this.#unsettle(channel);
  }

  /** Of the old policy and the goal. */
  get channels(): readonly Channel[] {
    return this.#channels.all;
  }

  /** Makes the change, and returns the harm that it adds. */
  judge(change: PolicyChange): readonly Harm[] {
    const lines = this.#linesOf(change);
    const regated = this.#regated(lines);
    const channels = [...new Set([...regated, ...this.#refiltered(lines)])];
    const earlier = channels.map((channel) => this.#diagramOf(channel, this.now));
    this.apply(change);
    return channels.flatMap((channel, at) => {
      const kind = this.#harmTo(channel, earlier[at]);
      if (kind === undefined) return [];
      return {
        kind,
        channels: () => (regated.has(channel) ? [channel] : this.#classes.at(this.#classOf.get(channel) ?? "")),
      };
    });
  }

  apply(change: PolicyChange): void {
    const lines = this.#linesOf(change);
    const regated = this.#regated(lines);
    for (const [id, line] of change) this.now.put(id, line);
    for (const channel of regated) this.#classify(channel);
    for (const channel of [...regated, ...this.#refiltered(lines)]) this.#unsettle(channel);
  }

  /** Whether a channel depends on the filter now. */
  isInUse(filter: string): boolean {
    return this.#channelsUsing([filter]).length > 0;
  }

  #harmTo(channel: Channel, earlier: Diagram | undefined): Harm["kind"] | undefined {
    const now = this.#diagramOf(channel, this.now);
    if (now === undefined || now === earlier) return undefined;
    // A line that only one side has must act as it does there.
    const old = this.#diagramOf(channel, this.old) ?? this.#diagramOf(channel, this.goal) ?? now;
    const goal = this.#diagramOf(channel, this.goal) ?? old;
    const starts = (test: (route: Outcome, sides: readonly Outcome[]) => boolean): boolean =>
      this.#diagrams.someDifference(
        [earlier ?? old, now, old, goal],
        (was, is, ...sides) => test(is, sides) && !test(was, sides),
      );
    if (starts(isLeaked)) return "leak";
    if (starts(isLost)) return "loss";
    if (channel.direction === undefined || !this.#passesMore(now, earlier ?? old)) return undefined;
    return this.#exceedsGoal(channel.direction === "in" ? "out" : "in") ? "early" : undefined;
  }

  #exceedsGoal(direction: "in" | "out"): boolean {
    for (const key of this.#unsettled[direction]) {
      const channel = this.#classes.first(key);
      const now = channel && this.#diagramOf(channel, this.now);
      const goal = channel && this.#diagramOf(channel, this.goal);
      if (now !== undefined && goal !== undefined && this.#passesMore(now, goal)) return true;
      this.#unsettled[direction].delete(key);
    }
    return false;
  }

  #passesMore(diagram: Diagram, other: Diagram): boolean {
    return this.#diagrams.someDifference([diagram, other], (own, others) => passes(own) && !passes(others));
  }

  #diagramOf(channel: Channel, policy: RoutingPolicy): Diagram | undefined {
    const gate = channel.gateIn(policy);
    return gate === undefined ? undefined : policy.filters.diagramOfGate(gate);
  }

  #linesOf(change: PolicyChange): readonly PolicyLine[] {
    const oldAndNew = [...change].flatMap(([id, line]) => [this.now.lines.get(id), line]);
    return oldAndNew.filter((line) => line !== undefined);
  }

  #regated(lines: readonly PolicyLine[]): ReadonlySet<Channel> {
    return new Set(lines.flatMap((line) => this.#channels.decidedBy(line)));
  }

  #refiltered(lines: readonly PolicyLine[]): readonly Channel[] {
    return this.#channelsUsing(lines.flatMap((line) => ownFilterId(line) ?? []));
  }

  /** One of each class. */
  #channelsUsing(filters: readonly string[]): readonly Channel[] {
    const keys = [...this.now.filters.withDependents(filters)].flatMap((id) => [...(this.#classesUsing.get(id) ?? [])]);
    return keys.flatMap((key) => this.#classes.first(key) ?? []);
  }

  #classify(channel: Channel): void {
    const gates = [this.now, this.old, this.goal].map((policy) => channel.gateIn(policy));
    const key = [channel.direction, ...gates.map(gateKey)].join("\n");
    this.#classes.put(this.#classOf.get(channel) ?? key, channel.id, undefined);
    this.#classes.put(key, channel.id, channel);
    this.#classOf.set(channel, key);
    const [gate = "closed"] = gates;
    if (gate !== "closed") for (const { id } of gate) getOrCreate(this.#classesUsing, id, () => new Set()).add(key);
  }

  #unsettle(channel: Channel): void {
    if (channel.direction !== undefined) this.#unsettled[channel.direction].add(this.#classOf.get(channel) ?? "");
  }
}

/** The old filters that are not deleted as a whole, because the goal defines or binds them. */
function keptFilters(old: readonly PolicyLine[], goal: readonly PolicyLine[]): ReadonlySet<string> {
  const definedIn = (lines: readonly PolicyLine[]): readonly string[] =>
    lines.flatMap((line) => ownFilterId(line) ?? []);
  const bound = goal.flatMap(({ part, uses }) => (part?.role === "call" ? [] : uses.map(({ id }) => id)));
  return new Set(definedIn(old)).intersection(new Set([...definedIn(goal), ...bound]));
}

function gateKey(gate: Gate | undefined): string {
  return typeof gate === "object" ? gate.map(({ id }) => id).join(" ") : String(gate);
}

function passes({ verdict }: Outcome): boolean {
  return verdict === "pass";
}

function isLost(route: Outcome, sides: readonly Outcome[]): boolean {
  return !passes(route) && sides.every(passes);
}

/** A route without its `no-export` is leaked too. */
function isLeaked(route: Outcome, sides: readonly Outcome[]): boolean {
  if (!passes(route)) return false;
  const allowed = sides.filter(passes);
  const attributes = [route, ...allowed].flatMap(({ settings }) => Object.keys(settings));
  const isForeign = (name: string): boolean => allowed.every(({ settings }) => settings[name] !== route.settings[name]);
  return allowed.length === 0 || attributes.some(isForeign);
}
