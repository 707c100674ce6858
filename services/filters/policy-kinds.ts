/** What a change to the routing policy kinds of a YANG device does: to each edited object, and to its peers and other users. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { findNode } from "../../model/tree.ts";
import { BLOCK, type Diagram, PASS } from "../../plan/filters/diagrams.ts";
import type { Difference, FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { type Sides, existenceEvent } from "../../plan/filters/sides.ts";
import { type PolicyUser, compareRoutes, routingChanges } from "../../plan/filters/routes/routing-changes.ts";
import { type ConfigChange, type DeviceObject, SIDES, type Side } from "../../resources/effects/config-change.ts";
import type { RouteFilter } from "../../resources/kinds/bgp.ts";
import { type FilterObject, type FilterObjects, specOf, useLabel } from "./kind-objects.ts";
import { KIND_NAMES, PolicyDiagrams } from "./policy-diagrams.ts";

type Chain = RouteFilter<string>;

const BOTH_VERSIONS = ["ipv4", "ipv6"] as const;
const IN_SESSION = /(?:neighbor|group)s?\b|bgp\/(?:[\w-]+:)?(?:import|export)\b/u;
/** Further uses whose routes come from BGP's table. */
const OF_BGP_ROUTES = /peer-policy|\/(?:import|export)\/|redistribute\/(?:[\w-]+:)?bgp\b/u;

export function policyKindChanges(change: ConfigChange, objects: FilterObjects): FilterChanges {
  const policies = new PolicyDiagrams(objects);
  const { before, after } = change.of("BGPPeer");
  const peers = [...after].flatMap(([key, peer]) => {
    const old = before.get(key);
    return old === undefined ? [] : sessionUsers(change, objects, policies, { before: old, after: peer });
  });
  const inChains = new Set(
    peers.flatMap(({ filters }) => SIDES.flatMap((side) => filters[side].map(({ name }) => name))),
  );
  const others = objects.all
    .filter((object) => object.kind === "RoutingPolicy" && objects.pathsBehind(object).length > 0)
    .flatMap((policy) => otherUsers(change, objects, policies, policy, inChains.has(policy.name)));
  const detached = objects.all
    .filter(({ kind }) => kind === "RoutingPolicy")
    .flatMap((policy) => lostUsers(change, objects, policy));
  const users = [...peers, ...others, ...detached];
  const reached = new Set(users.flatMap((user) => user.filterPaths()));
  const filters = objects.all
    .filter(({ kind, changed }) => kind !== "ACL" && changed.length > 0)
    .map((object) => ownChange(change, objects, policies, object, reached));
  return { filters, routing: routingChanges(policies.conditions, users) };
}

function ownChange(
  change: ConfigChange,
  objects: FilterObjects,
  policies: PolicyDiagrams,
  object: FilterObject,
  reached: ReadonlySet<InstancePath>,
): FilterChange {
  const { kind, name, sides, changed } = object;
  const naming = objects.filtersNaming(object);
  const uses = objects.usesOf(object, "after");
  const isInReadAcls =
    naming.length > 0 && naming.every((each) => each.kind === "ACL" && specOf(each.sides.after) !== undefined);
  const hasOtherUses = kind !== "RoutingPolicy" && uses.length > 0;
  return {
    ...ownDifference(policies, object, maySkipBgpLists(change, uses)),
    kind: KIND_NAMES[kind],
    name,
    usedBy: [...new Set([...naming.map((each) => `${KIND_NAMES[each.kind]} ${each.name}`), ...uses.map(useLabel)])],
    event: existenceEvent({ before: sides.before !== undefined, after: sides.after !== undefined }),
    paths: changed,
    isCovered: !hasOtherUses && (isInReadAcls || changed.some((path) => reached.has(path))),
    isIdle:
      sides.before === undefined || (!hasOtherUses && (sides.after === undefined || naming.length + uses.length === 0)),
  };
}

/** By itself, an object that does not exist matches no route. */
function ownDifference(policies: PolicyDiagrams, { kind, name, sides }: FilterObject, maySkip: boolean): Difference {
  return compareRoutes(policies.conditions, BOTH_VERSIONS, (side) => {
    if (sides[side] === undefined) return BLOCK;
    return kind === "RoutingPolicy" ? aloneDiagram(policies, name, side, maySkip) : policies.list(kind, name, side);
  });
}

/** Whatever follows the policy may accept or reject the routes that it leaves. */
function aloneDiagram(policies: PolicyDiagrams, name: string, side: Side, maySkip: boolean): Diagram {
  const next = policies.conditions.unmodelled("the default for routes that the policy leaves undecided");
  return policies.policy(name, { side, isImport: false, maySkipBgpLists: maySkip }, next);
}

/** Whether one of the uses may skip a match on communities or the AS path. None does where policies see the whole routing table. */
function maySkipBgpLists({ family }: ConfigChange, uses: readonly InstancePath[]): boolean {
  const hasBgpRoutes = (use: string): boolean =>
    (IN_SESSION.test(use) || OF_BGP_ROUTES.test(use)) && !use.includes("default-originate");
  return family.exportsRoutingTable !== true && !uses.map(formatInstancePath).every(hasBgpRoutes);
}

function sessionUsers(
  change: ConfigChange,
  objects: FilterObjects,
  policies: PolicyDiagrams,
  peer: Sides<DeviceObject>,
): readonly PolicyUser[] {
  return (peer.after.filters ?? []).flatMap((next): PolicyUser | [] => {
    const { family, direction } = next;
    const old = peer.before.filters?.find((each) => each.family === family && each.direction === direction);
    if (old === undefined) return [];
    const chains = { before: old, after: next };
    const named = [...new Set([...old.policies, ...next.policies])].flatMap(
      (name) => policies.find("RoutingPolicy", name) ?? [],
    );
    const filterPaths = named.flatMap((policy) => objects.pathsBehind(policy));
    const isRebound = JSON.stringify(old) !== JSON.stringify(next);
    if (!isRebound && filterPaths.length === 0) return [];
    const uses = isRebound ? named.flatMap((policy) => SIDES.flatMap((side) => objects.usesOf(policy, side))) : [];
    const filtersOf = ({ policies: names }: Chain): PolicyUser["filters"]["after"] =>
      names.map((name) => ({ kind: KIND_NAMES.RoutingPolicy, name }));
    return {
      session: { peer: peer.after.name, vrf: peer.after.vrf, family, direction: direction === "import" ? "in" : "out" },
      filters: { before: filtersOf(old), after: filtersOf(next) },
      variant: JSON.stringify(chains),
      diagramOn: (side) => chainDiagram(change, policies, chains[side], side),
      ownPaths: uses.filter((path) => change.changesAt(path)),
      filterPaths: () => filterPaths,
    };
  });
}

function chainDiagram({ family }: ConfigChange, policies: PolicyDiagrams, chain: Chain, side: Side): Diagram {
  const isImport = chain.direction === "import";
  // A policy that sees the whole routing table exports only BGP routes by default.
  const accepted = !isImport && family.exportsRoutingTable ? policies.protocol("bgp") : PASS;
  const isUnknown = chain.otherwise === "unknown" || chain.mayInherit === true;
  const known = chain.otherwise === "accept" ? accepted : BLOCK;
  const last = isUnknown ? policies.conditions.unmodelled("the peer's default or inherited policy") : known;
  if (chain.hasExpression) return policies.unknownPolicy(chain.policies, side, last, "an expression over policies");
  return chain.policies.reduceRight<Diagram>((next, name) => policies.policy(name, { side, isImport }, next), last);
}

/** Such as the export of an IGP, or a peer group without a peer that is read. */
function otherUsers(
  change: ConfigChange,
  objects: FilterObjects,
  policies: PolicyDiagrams,
  policy: FilterObject,
  hasPeers: boolean,
): readonly PolicyUser[] {
  const earlier = new Set(objects.usesOf(policy, "before").map(formatInstancePath));
  const kept = objects.usesOf(policy, "after").filter((path) => earlier.has(formatInstancePath(path)));
  const filters = [{ kind: KIND_NAMES.RoutingPolicy, name: policy.name }];
  return kept
    .filter((path) => !hasPeers || !IN_SESSION.test(formatInstancePath(path)))
    .map((path) => ({
      label: useLabel(path),
      versions: BOTH_VERSIONS,
      filters: { before: filters, after: filters },
      variant: "",
      diagramOn: (side) => aloneDiagram(policies, policy.name, side, maySkipBgpLists(change, [path])),
      ownPaths: [],
      filterPaths: () => objects.pathsBehind(policy),
    }));
}

/** Such as an IGP that loses its export policy, or gets another. */
function lostUsers(change: ConfigChange, objects: FilterObjects, policy: FilterObject): readonly PolicyUser[] {
  const kept = new Set(objects.usesOf(policy, "after").map(formatInstancePath));
  const isLost = (path: InstancePath): boolean => {
    const text = formatInstancePath(path);
    return !kept.has(text) && !IN_SESSION.test(text) && findNode(change.trees.after, path.slice(0, -1)) !== undefined;
  };
  return objects
    .usesOf(policy, "before")
    .filter(isLost)
    .map((path) => ({
      label: useLabel(path),
      filters: { before: [{ kind: KIND_NAMES.RoutingPolicy, name: policy.name }], after: [] },
      variant: "",
      doubt: "this use of a policy",
      diagramOn: () => PASS,
      ownPaths: [path],
      filterPaths: () => [],
    }));
}
