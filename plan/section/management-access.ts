/** The configuration that Tenure's own session depends on, before and after a plan. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { type PathPattern, matchPattern } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenIn,
  entryKeys,
  findNode,
  segmentOf,
} from "../../model/tree.ts";
import { referredPaths } from "../cli/references.ts";
import type { DeviceProfile } from "../device/device-profile.ts";
import { readProfilePath } from "../device/profile/profile-path.ts";
import type { Finding } from "../finding.ts";
import {
  type ManagementAccess,
  type ManagementHints,
  addressedInterfaces,
  findManagementPath,
  isOnOwnHost,
  referredNodes,
  userEntries,
} from "../management-path.ts";
import { type Operation, pathsOf } from "../operation.ts";
import { SchemaReferences } from "../order/schema-references.ts";
import type { PlanningInput } from "./planning-input.ts";

/** An ACL that the plan binds to the management interface counts too. */
export function managementOf(
  input: PlanningInput,
  expected: DataTree,
  operations: readonly Operation[] = [],
): Management {
  const { profile, observed } = input;
  // The session's path, as the device reports it or as the roles of its lines give it, is more exact than its address.
  const isTraced = profile.shell?.access !== undefined || profile.roles?.address !== undefined;
  const access = isTraced ? { ...input.access, address: undefined } : input.access;
  const hints = managementHints(profile);
  const now = findManagementPath(observed.tree, access, hints);
  const named = patternsOf(observed.tree.schema, profile.managementPaths);
  const selected = profileManagementPaths(profile, observed.tree, expected);
  // A profile that names the interface or the listening endpoint makes the address unnecessary.
  const isNamed = named.some((pattern) => namesEndpoint(pattern) && pathsIn(observed.tree, pattern).length > 0);
  // The login of a user whom only an AAA server knows is guarded by the roles of the AAA lines.
  const isGuarded = { address: isNamed || isTraced, user: profile.roles?.login !== undefined };
  const lacksTimer = input.access.lacksTimer === true && !isTraced;
  const filters = lacksTimer ? [observed.tree, expected].flatMap((tree) => controlPlaneFilters(profile, tree)) : [];
  const missing = now.missing.filter((each) => !isGuarded[each]);
  const showsLogins = (): boolean =>
    userEntries(observed.tree, hints.userLeafs).length > 0 ||
    named.some((pattern) => pathsIn(observed.tree, pattern).length > 0);
  const guardsRoute = lacksTimer && !isOnOwnHost(access, showsLogins);
  // Behind NAT or a tunnel, any interface may carry the session.
  const isGuessed = guardsRoute && missing.includes("address");
  const possible = isGuessed ? [...addressedInterfaces(observed.tree, hints), ...managementPorts(observed.tree)] : [];
  const guessed = touchedPaths([...possible, ...boundTemplates(observed.tree, possible, hints)], operations);
  const found = [...selected, ...now.paths, ...findManagementPath(expected, access, hints).paths];
  const templates = [observed.tree, expected].flatMap((tree) => boundTemplates(tree, found, hints));
  return {
    access: { ...input.access, lacksTimer: guardsRoute },
    paths: [...found, ...templates, ...filters, ...guessed],
    findings: missing.length === 0 ? [] : [{ kind: "management-path-unknown", path: "/", missing }],
  };
}

/** With DHCP, EOS lists no address for them. In a profile they would end the guess, although access may be in band. */
const MANAGEMENT_PORTS = ["Management0", "Management1", "Management1/1"].map(
  (name) => `/openconfig-interfaces:interfaces/interface[name='${name}']`,
);

function managementPorts(tree: DataTree): readonly InstancePath[] {
  return patternsOf(tree.schema, MANAGEMENT_PORTS).flatMap((pattern) => pathsIn(tree, pattern));
}

/** The paths of the operations that touch these nodes, apart from descriptions. */
function touchedPaths(nodes: readonly InstancePath[], operations: readonly Operation[]): readonly InstancePath[] {
  if (nodes.length === 0) return nodes;
  const index = new PathIndex<true>();
  for (const path of nodes) index.add(path, true);
  return operations.flatMap(pathsOf).filter((path) => path.at(-1)?.name !== "description" && index.overlaps(path));
}

/** As in `/system/control-plane-traffic`, `/native/control-plane`, `/acl/cpm-filter` and `/System/copp-items`. */
const CONTROL_PLANE = /^(?:control-plane|cpm-filter|copp)\b/u;

/** The nodes that filter traffic to the device itself, the ACLs that they name, and the prefix lists of those. */
export function controlPlaneFilters({ quirks }: DeviceProfile, tree: DataTree): readonly InstancePath[] {
  const chains = [...tree.schema.roots.values()].flatMap((root) => [
    [root],
    ...Array.from(root.kind === "container" ? root.children.values() : [], (child) => [root, child]),
  ]);
  const containers = chains
    .filter((chain) => chain.at(-1)?.kind === "container" && CONTROL_PLANE.test(chain.at(-1)?.name ?? ""))
    .map((chain): InstancePath => chain.map(({ module, name }) => ({ kind: "node", module, name })))
    .filter((path) => findNode(tree, path) !== undefined);
  const paths = [...containers, ...loopbackFilters(tree)];
  if (paths.length === 0) return paths;
  const lists = referredNodes(tree, paths, quirks.softReferences);
  return [...paths, ...lists, ...referredNodes(tree, lists, quirks.softReferences)];
}

/** Junos filters its control plane on `lo0`. */
function loopbackFilters(tree: DataTree): readonly InstancePath[] {
  return located(tree.roots, [], "configuration/interfaces/interface")
    .filter(({ node }) => keyOf(node) === "lo0")
    .flatMap(({ node, path }) => located(childrenIn(node), path, "unit/family/*/filter"))
    .map(({ path }) => path);
}

/** The interface templates of IOS-XE from which these nodes take settings, and the nodes that the templates name. */
function boundTemplates(
  tree: DataTree,
  users: readonly InstancePath[],
  hints: ManagementHints,
): readonly InstancePath[] {
  const defined = located(tree.roots, [], "native/template/template_details");
  if (defined.length === 0) return [];
  const sourcesOf = (node: DataNode): readonly (string | undefined)[] =>
    located(childrenIn(node), [], "source/template/template-name").map((source) => keyOf(source.node));
  const names = new Set(users.flatMap((path) => findNode(tree, path) ?? []).flatMap(sourcesOf));
  const paths = defined.filter(({ node }) => names.has(keyOf(node))).map(({ path }) => path);
  return [...paths, ...referredNodes(tree, paths, hints.softReferences)];
}

interface Located {
  readonly node: DataNode;
  readonly path: InstancePath;
}

/** By local names, since the modules differ between releases. `*` matches any name. */
function located(children: Children, above: InstancePath, steps: string): readonly Located[] {
  const [step, ...rest] = steps.split("/");
  return [...children.values()]
    .filter(({ schema }) => step === "*" || schema.name === step)
    .flatMap((node) => {
      const path = [...above, segmentOf(node)];
      return rest.length === 0 ? { node, path } : located(childrenIn(node), path, rest.join("/"));
    });
}

function keyOf(node: DataNode): string | undefined {
  return node.kind === "entry" ? entryKeys(node)[0]?.value : undefined;
}

export function managementHints({ userLeafs, quirks }: DeviceProfile): ManagementHints {
  return { userLeafs, softReferences: quirks.softReferences };
}

/** The nodes that a profile's `managementPaths` select or refer to, before or after a change. */
export function profileManagementPaths(
  profile: DeviceProfile,
  before: DataTree,
  after: DataTree,
): readonly InstancePath[] {
  const named = patternsOf(before.schema, profile.managementPaths);
  const found = [before, after].flatMap((tree) => {
    const selected = named.flatMap((pattern) => pathsIn(tree, pattern));
    const referred = referredNodes(tree, selected, profile.quirks.softReferences);
    return [...selected, ...withoutRoutingInstances(profile, tree, [...referred, ...referredPaths(tree, selected)])];
  });
  // The ancestors of a named node count even if no read shows it.
  return [...named, ...found];
}

/** An SSH server that listens in the default instance does not depend on all of the device's routing. */
function withoutRoutingInstances(
  { routingInstances = [] }: DeviceProfile,
  tree: DataTree,
  paths: readonly InstancePath[],
): readonly InstancePath[] {
  if (paths.length === 0) return paths;
  const instances = patternsOf(tree.schema, routingInstances).flatMap((pattern) => pathsIn(tree, pattern));
  const excluded = new Set(instances.map((path) => formatInstancePath(path)));
  return paths.filter((path) => !excluded.has(formatInstancePath(path)));
}

/** The top-level schema paths below which `managementPaths` can refer to a node. */
export function referredRoots({ managementPaths, quirks }: DeviceProfile, schema: Schema): readonly string[] {
  const references = SchemaReferences.of(schema, quirks.softReferences);
  const leafs = managementPaths.flatMap((text) => {
    const read = readProfilePath(schema, text);
    return read.kind === "found" && read.node !== undefined ? references.within(read.node) : [];
  });
  const targets = leafs.flatMap((leaf) => [...leaf.targets.keys()]);
  return [...new Set(targets.map((target) => target.split("/", 2).join("/")))];
}

export interface Management {
  /** For the rules about resources. A CLI profile has its own rules about routing sessions. */
  readonly access: ManagementAccess;
  readonly paths: readonly InstancePath[];
  readonly findings: readonly Finding[];
}

/** Those that name a node of the device. `requireSafetySettings` refuses a plan if one is unusable. */
function patternsOf(schema: Schema, texts: readonly string[]): readonly PathPattern[] {
  return texts.flatMap((text) => {
    const read = readProfilePath(schema, text);
    return read.kind === "found" ? [read.pattern] : [];
  });
}

function pathsIn({ roots }: DataTree, pattern: PathPattern): readonly InstancePath[] {
  return matchPattern(roots, pattern).map(({ path }) => path);
}

function namesEndpoint(path: InstancePath): boolean {
  return path.some(({ kind, module }) => kind === "entry" || module === "ietf-netconf-server");
}
