/** What a change to the routing policy kinds of a YANG device does: to each edited object, and to its peers and other users. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { findNode } from "../../model/tree.ts";
import { BLOCK, type Diagram, PASS } from "../../plan/filters/diagrams.ts";
import { unknownDifference } from "../../plan/filters/difference.ts";
import type { Difference, FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { existenceEvent } from "../../plan/filters/sides.ts";
import { forUse, mapUseOf } from "../../plan/filters/routes/map-uses.ts";
import { type PolicyUser, compareRoutes, routingChanges } from "../../plan/filters/routes/routing-changes.ts";
import {
  type ConfigChange,
  type DeviceObject,
  SIDES,
  type Side,
  type SpecOf,
} from "../../resources/effects/config-change.ts";
import type { RouteFilter } from "../../resources/kinds/bgp.ts";
import { type FilterObject, type FilterObjects, nodeNames, specOf, useLabel } from "./kind-objects.ts";
import { IN_SESSION, changedDefaults, defaultUsers, isInChain, reboundUsers } from "./other-users.ts";
import { KIND_NAMES, PolicyDiagrams } from "./policy-diagrams.ts";

type Chain = RouteFilter<string>;
type Peer = DeviceObject<SpecOf<"BGPPeer">>;

const BOTH_VERSIONS = ["ipv4", "ipv6"] as const;
/** Further uses whose routes come from BGP's table. */
const OF_BGP_ROUTES = /peer-policy|\/(?:import|export)\/|redistribute\/(?:[\w-]+:)?bgp\b/u;

export function policyKindChanges(change: ConfigChange, objects: FilterObjects): FilterChanges {
  const policies = new PolicyDiagrams(objects);
  const { before, after } = change.of("BGPPeer");
  const peers = [...after].flatMap(([key, peer]) => sessionUsers(change, objects, policies, before.get(key), peer));
  const inChains = new Set(
    peers.flatMap(({ filters }) => SIDES.flatMap((side) => filters[side].map(({ name }) => name))),
  );
  const others = objects.all
    .filter((object) => object.kind === "RoutingPolicy" && objects.pathsBehind(object).length > 0)
    .flatMap((policy) => otherUsers(change, objects, policies, policy, inChains.has(policy.name)));
  const rebound = objects.all
    .filter(({ kind }) => kind !== "ACL")
    .flatMap((filter) => reboundUsers(change, objects, filter));
  const users = [...peers, ...others, ...rebound, ...defaultUsers(change)];
  const reached = new Set(users.flatMap((user) => user.filterPaths()));
  const filters = objects.all
    .filter(({ kind, changed }) => kind !== "ACL" && changed.length > 0)
    .map((object) => ownChange(change, objects, policies, object, reached));
  const newPeers = [...after]
    .flatMap(([key, { paths }]) => (before.has(key) ? [] : paths))
    .filter((path) => findNode(change.trees.before, path) === undefined);
  return { filters, routing: routingChanges(policies.conditions, users), newPeers };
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
  const use = hasOtherUses && !uses.every(passesPermitted) ? "other" : "passes";
  // For its users, a missing list permits everything on some platforms, and nothing on others.
  const wasDangling = hasOtherUses && sides.before === undefined && objects.usesOf(object, "before").length > 0;
  const difference =
    wasDangling || (hasOtherUses && sides.after === undefined)
      ? unknownDifference([`a use of ${KIND_NAMES[kind]} ${name} while it is not defined`])
      : ownDifference(policies, object, maySkipBgpLists(change, uses));
  const isUnnamed = naming.length + uses.length === 0 && !objects.mayBeNamed(object);
  return {
    ...forUse(difference, use),
    kind: KIND_NAMES[kind],
    name,
    usedBy: [...new Set([...naming.map((each) => `${KIND_NAMES[each.kind]} ${each.name}`), ...uses.map(useLabel)])],
    event: existenceEvent({ before: sides.before !== undefined, after: sides.after !== undefined }),
    paths: changed,
    isCovered: !hasOtherUses && (isInReadAcls || changed.some((path) => reached.has(path))),
    isIdle: sides.before === undefined ? !wasDangling : !hasOtherUses && (sides.after === undefined || isUnnamed),
  };
}

function passesPermitted(use: InstancePath): boolean {
  return mapUseOf(nodeNames(use)) === "passes";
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
  const hasBgpRoutes = (use: InstancePath): boolean => {
    const names = nodeNames(use);
    const isOfBgp = IN_SESSION.test(names) || OF_BGP_ROUTES.test(formatInstancePath(use));
    return isOfBgp && !names.includes("default-originate");
  };
  return family.exportsRoutingTable !== true && !uses.every(hasBgpRoutes);
}

function sessionUsers(
  change: ConfigChange,
  objects: FilterObjects,
  policies: PolicyDiagrams,
  earlier: Peer | undefined,
  peer: Peer,
): readonly PolicyUser[] {
  if (earlier !== undefined && earlier.filters === undefined) return [];
  return (peer.filters ?? []).flatMap((next): PolicyUser | [] => {
    const { family, direction } = next;
    const known = earlier && chainLike(earlier, next);
    const isNew = known === undefined;
    if (isNew && isPlainInternalPeer(change, peer, next)) return [];
    const old = known ?? { ...next, policies: [] };
    const chains = { before: old, after: next };
    const named = [...new Set([...old.policies, ...next.policies])].flatMap(
      (name) => policies.find("RoutingPolicy", name) ?? [],
    );
    const filterPaths = named.flatMap((policy) => objects.pathsBehind(policy));
    const isRebound = isNew || JSON.stringify(old) !== JSON.stringify(next);
    if (!isRebound && filterPaths.length === 0) return [];
    const uses = isRebound ? named.flatMap((policy) => SIDES.flatMap((side) => objects.usesOf(policy, side))) : [];
    const hasOtherDefault = !isNew && old.otherwise !== next.otherwise && old.policies.join() === next.policies.join();
    const filtersOf = ({ policies: names }: Chain): PolicyUser["filters"]["after"] =>
      names.map((name) => ({ kind: KIND_NAMES.RoutingPolicy, name }));
    return {
      session: { peer: peer.name, vrf: peer.vrf, family, direction: direction === "import" ? "in" : "out" },
      filters: { before: filtersOf(old), after: filtersOf(next) },
      isNew,
      variant: JSON.stringify(chains),
      diagramOn: (side) => chainDiagram(change, policies, chains[side], side),
      ownPaths: [...uses.filter((path) => change.changesAt(path)), ...(hasOtherDefault ? changedDefaults(change) : [])],
      filterPaths: () => filterPaths,
    };
  });
}

function chainLike({ filters }: Peer, { family, direction }: Chain): Chain | undefined {
  return filters?.find((each) => each.family === family && each.direction === direction);
}

/** A new internal peer normally has no policy, apart from Tenure's own. It lacks one only if its siblings all have one. */
function isPlainInternalPeer(change: ConfigChange, peer: Peer, chain: Chain): boolean {
  const isInternal = ({ spec, localAs }: Peer): boolean => localAs !== undefined && spec?.peerAs === localAs;
  const hasPolicy = ({ policies }: Chain): boolean => policies.some((name) => !name.startsWith("tenure-"));
  if (!isInternal(peer) || hasPolicy(chain)) return false;
  // A route reflector may filter its other internal peers, and not its clients.
  const kindOf = ({ vrf, spec }: Peer): string => [vrf, spec?.group, spec?.routeReflectorClient === true].join();
  const siblings = [...change.of("BGPPeer").before.values()]
    .filter((each) => isInternal(each) && kindOf(each) === kindOf(peer))
    .flatMap((each) => chainLike(each, chain) ?? []);
  return siblings.length === 0 || !siblings.every(hasPolicy);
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
    .filter((path) => !hasPeers || !isInChain(change, policy.name, path))
    .map((path) => ({
      label: useLabel(path),
      use: mapUseOf(nodeNames(path)),
      versions: BOTH_VERSIONS,
      filters: { before: filters, after: filters },
      variant: "",
      diagramOn: (side) => aloneDiagram(policies, policy.name, side, maySkipBgpLists(change, [path])),
      ownPaths: [],
      filterPaths: () => objects.pathsBehind(policy),
    }));
}
