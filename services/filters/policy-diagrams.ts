/** The diagrams of the kinds RoutingPolicy, PrefixList, CommunityList and ASPathList. */
import { getOrCreate } from "../../model/grouped.ts";
import type { AttributeTest, Conditions } from "../../plan/filters/conditions.ts";
import { BLOCK, type Diagram, PASS } from "../../plan/filters/diagrams.ts";
import { bitsOfPrefix, bitsSet, versionOf } from "../../plan/filters/fields.ts";
import { VERSION_BIT, routeSet } from "../../plan/filters/prefix-rule.ts";
import { asPathMatches, hasMember, hasValue } from "../../plan/filters/routes/attribute-tests.ts";
import { versionOfFamily } from "../../plan/filters/routes/routing-changes.ts";
import { routeConditions, setting, together } from "../../plan/filters/routes/settings.ts";
import { inPairs, intersection, union, without } from "../../plan/filters/sets.ts";
import type { Side } from "../../resources/effects/config-change.ts";
import type { FilterKind } from "../../resources/effects/find-effects.ts";
import type { AsPathListSpec, CommunityListSpec } from "../../resources/kinds/bgp-lists.ts";
import { allOf } from "../../resources/kinds/fields.ts";
import {
  type PolicySpec,
  type PolicyStatement,
  type PrefixEntry,
  type PrefixListSpec,
  lengthRange,
} from "../../resources/kinds/policy.ts";
import { type FilterObject, type FilterObjects, specOf, unreadReason } from "./kind-objects.ts";

export const KIND_NAMES: Readonly<Record<FilterKind, string>> = {
  ACL: "access list",
  PrefixList: "prefix list",
  CommunityList: "community list",
  ASPathList: "AS path list",
  RoutingPolicy: "routing policy",
};

/** Where a policy is evaluated. A route that a peer sends is always a BGP route. */
export interface Evaluation {
  readonly side: Side;
  readonly isImport: boolean;
  /** The user may skip a match on communities or the AS path, as IOS-XE does when it redistributes static routes. */
  readonly maySkipBgpLists?: boolean;
}

export class PolicyDiagrams {
  readonly conditions: Conditions = routeConditions();
  readonly #objects: FilterObjects;
  readonly #byName: ReadonlyMap<string, FilterObject>;
  readonly #lists = new Map<string, Diagram>();

  constructor(objects: FilterObjects) {
    this.#objects = objects;
    this.#byName = new Map(objects.all.map((each) => [`${each.kind} ${each.name}`, each]));
  }

  find(kind: FilterKind, name: string): FilterObject | undefined {
    return this.#byName.get(`${kind} ${name}`);
  }

  /** `next` decides about the routes that the policy leaves to the next one. */
  policy(name: string, evaluation: Evaluation, next: Diagram): Diagram {
    const { diagrams } = this.conditions;
    const spec = this.#spec("RoutingPolicy", name, evaluation.side) as PolicySpec | undefined;
    if (spec === undefined) return this.unknownPolicy([name], evaluation.side, next);
    const actions = { accept: PASS, reject: BLOCK, "next-policy": next };
    const last = spec.otherwise === "continue" ? next : actions[spec.otherwise ?? "reject"];
    return spec.statements.reduceRight<Diagram>((rest, { match, set, action }) => {
      const own = diagrams.passWith(this.#settings(set, evaluation.side));
      const result = this.conditions.series(own, action === "continue" ? rest : actions[action]);
      return diagrams.choice(this.#matched(match, evaluation), result, rest);
    }, last);
  }

  /** It may accept a route with any attributes, reject it, or leave it to `next`. */
  unknownPolicy(names: readonly string[], side: Side, next: Diagram, label?: string): Diagram {
    const { diagrams } = this.conditions;
    const line = label ?? this.#unreadLine("RoutingPolicy", names[0] ?? "", side);
    const content = names.map((name) => this.#content("RoutingPolicy", name, side)).join();
    const accepts = this.conditions.unmodelled(line, `accepts ${line} ${content}`);
    const rejects = this.conditions.unmodelled(line, `rejects ${line} ${content}`);
    return diagrams.choice(
      accepts,
      diagrams.passWith({ other: setting(line, content) }),
      without(diagrams, next, rejects),
    );
  }

  list(kind: FilterKind, name: string, side: Side, orLonger = false): Diagram {
    return getOrCreate(this.#lists, [kind, name, side, orLonger].join(" "), () => {
      const spec = this.#spec(kind, name, side);
      const exact = spec === undefined ? undefined : this.#listOf(kind, spec, orLonger);
      return (
        exact ??
        this.conditions.unmodelled(
          this.#unreadLine(kind, name, side),
          `${String(orLonger)} ${this.#content(kind, name, side)}`,
        )
      );
    });
  }

  protocol(name: string): Diagram {
    return this.conditions.test(hasValue("protocol", name));
  }

  #listOf(kind: FilterKind, spec: unknown, orLonger: boolean): Diagram | undefined {
    if (kind === "PrefixList") return this.#prefixes((spec as PrefixListSpec).entries, orLonger);
    if (kind === "CommunityList") {
      const { members, match } = spec as CommunityListSpec;
      const tests = members.map(communityTest);
      return match === "any" ? this.conditions.anyOf(tests) : this.conditions.allOf(tests);
    }
    const tests = (spec as AsPathListSpec).patterns.map((pattern) =>
      asPathMatches(pathExpression(pattern), `"${pattern}"`),
    );
    return tests.every((each) => each !== undefined) ? this.conditions.anyOf(tests) : undefined;
  }

  #prefixes(entries: readonly (Omit<PrefixEntry, "action"> & Partial<PrefixEntry>)[], orLonger: boolean): Diagram {
    const { diagrams } = this.conditions;
    const rules = entries.map((entry) => {
      const version = versionOf(entry.prefix);
      const lengths = { ...lengthRange(entry), ...(orLonger && { to: Infinity }) };
      const routes = routeSet(diagrams, { version, bits: bitsOfPrefix(entry.prefix, version) ?? "", lengths });
      return diagrams.guard(routes, entry.action === "deny" ? BLOCK : PASS);
    });
    return inPairs([...rules, BLOCK], (a, b) => diagrams.first(a, b)) ?? BLOCK;
  }

  #matched(match: PolicyStatement["match"] = {}, evaluation: Evaluation): Diagram {
    const { diagrams } = this.conditions;
    const { side, isImport } = evaluation;
    const anyOf = <Item>(items: readonly Item[], setOf: (item: Item) => Diagram): Diagram =>
      items.length === 0 ? PASS : union(diagrams, items.map(setOf));
    return intersection(diagrams, [
      anyOf(allOf(match.prefixList), (name) => this.list("PrefixList", name, side, match.orLonger === true)),
      match.prefixes === undefined ? PASS : this.#prefixes(match.prefixes, false),
      anyOf(allOf(match.family), (family) => this.#family(family)),
      anyOf(allOf(match.protocol), (name) => (isImport ? (name === "bgp" ? PASS : BLOCK) : this.protocol(name))),
      anyOf(allOf(match.communityList), (name) => this.#bgpList("CommunityList", name, evaluation)),
      anyOf(allOf(match.asPathList), (name) => this.#bgpList("ASPathList", name, evaluation)),
      anyOf(allOf(match.policy), (name) =>
        this.conditions.unmodelled(`the call of routing policy ${name}`, this.#content("RoutingPolicy", name, side)),
      ),
    ]);
  }

  #bgpList(kind: FilterKind, name: string, { side, maySkipBgpLists }: Evaluation): Diagram {
    if (maySkipBgpLists !== true) return this.list(kind, name, side);
    const line = `the match on ${KIND_NAMES[kind]} ${name}, which this use may skip`;
    return this.conditions.unmodelled(line, `skipped ${this.#content(kind, name, side)}`);
  }

  /** A diagram asks only for the IP version of a route, not whether it is a VPN route. */
  #family(family: string): Diagram {
    const version = versionOfFamily(family);
    if (version === family) return bitsSet(this.conditions.diagrams, 0, VERSION_BIT[version]);
    return this.conditions.unmodelled(`the match on family ${family}`);
  }

  #settings(set: PolicyStatement["set"] = {}, side: Side): Readonly<Record<string, string>> {
    const withList =
      (verb: string) =>
      (name: string): string =>
        setting(`${verb} the communities of list ${name}`, this.#content("CommunityList", name, side));
    const communities = [
      ...(set.communities === undefined ? [] : [`set communities ${set.communities.toSorted().join(" ")}`]),
      ...allOf(set.communityList).map(withList("set")),
      ...allOf(set.removeCommunityList).map(withList("remove")),
      ...allOf(set.addCommunityList).map(withList("add")),
      ...(set.addCommunities === undefined ? [] : [`add communities ${set.addCommunities.toSorted().join(" ")}`]),
    ];
    const text = together(communities);
    return {
      ...(set.localPreference !== undefined && { localPreference: `set local preference ${set.localPreference}` }),
      ...(set.med !== undefined && { med: `set MED ${set.med}` }),
      ...(set.prepend && { asPath: `prepend AS ${set.prepend.asn} x${set.prepend.count}` }),
      ...(set.nextHopSelf && { nextHop: "set next hop self" }),
      // A list may have communities of each type.
      ...(text !== "" && { communities: text, largeCommunities: text, extendedCommunities: text }),
    };
  }

  #spec(kind: FilterKind, name: string, side: Side): unknown {
    return specOf(this.find(kind, name)?.sides[side]);
  }

  /** The same on both sides only if nothing changes that the object may depend on. */
  #content(kind: FilterKind, name: string, side: Side): string {
    const isEdited = this.#objects.pathsBehind(this.find(kind, name)).length > 0;
    return `${kind} ${name} ${isEdited ? side : ""}`;
  }

  #unreadLine(kind: FilterKind, name: string, side: Side): string {
    const object = this.find(kind, name)?.sides[side];
    const label = `${KIND_NAMES[kind]} ${name}`;
    return object === undefined ? `${label}, which is not defined` : unreadReason(label, object);
  }
}

function communityTest(member: string): AttributeTest {
  if (member.startsWith("large:")) return hasMember("largeCommunities", member.slice("large:".length));
  return hasMember(member.startsWith("target:") ? "extendedCommunities" : "communities", member);
}

/** `64500 .*` becomes `^64500_`. */
function pathExpression(pattern: string): string {
  if (pattern === "()") return "^$";
  if (pattern === ".*") return pattern;
  return `^${pattern}$`.replace("^.* ", "_").replace(" .*$", "_");
}
