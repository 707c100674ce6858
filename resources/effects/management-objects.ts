/** The user, ACLs, static routes and routing sessions that Tenure's session depends on, on any model family. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { ipVersionOf, splitPrefix } from "../kinds/fields.ts";
import type { InterfaceSpec } from "../kinds/interface.ts";
import { prefixContains } from "../../model/values/address-bits.ts";
import { plainAddress } from "../kinds/notation.ts";
import type { RouteSpec } from "../kinds/routing.ts";
import { isFromTemplate } from "../mapping/unread-fields.ts";
import { subjectKey } from "../read-resources.ts";
import { type ConfigChange, type DeviceObject, SIDES, type Side } from "./config-change.ts";

export interface Session {
  /** The device's end. */
  readonly address: string | undefined;
  /** The worker's end. */
  readonly localAddress?: string | undefined;
  readonly user: string;
  /** Routing sessions count only without a rollback timer. */
  readonly lacksTimer?: boolean | undefined;
  /** Already known as management access. They identify an interface whose address is not configured. */
  readonly paths: readonly InstancePath[];
  /** With it, the paths that no operation touches may be left out. */
  readonly isTouched?: ((path: InstancePath) => boolean) | undefined;
}

type Port = DeviceObject<InterfaceSpec>;

export function managementObjects(change: ConfigChange, session: Session): readonly InstancePath[] {
  return [...objectPaths(change, session), ...userSources(change, session), ...routingPaths(change, session)];
}

const ROUTING_KINDS = ["OSPF", "ISIS", "BGPGroup", "BGPPeer", "BGPDynamicPeer"] as const;

/** The changed routing sessions that may supply the route back. The configuration does not show which one does. */
function routingPaths(change: ConfigChange, session: Session): readonly InstancePath[] {
  const { lacksTimer, localAddress } = session;
  if (lacksTimer !== true) return [];
  const changed = ROUTING_KINDS.flatMap((kind): DeviceObject[] => [...change.of(kind).before.values()]).filter(
    ({ paths }) => paths.some((path) => change.changesAt(path)),
  );
  if (changed.length === 0) return [];
  const ports = managementPorts(change, "before", session);
  const isAttached = (subnet: string): boolean =>
    localAddress !== undefined && prefixContains(subnet, hostOf(localAddress));
  if (ports.flatMap(subnetsOf).some(isAttached)) return [];
  const vrfs = new Set(ports.map(({ spec }) => spec?.vrf));
  const isStatic = [...change.of("StaticRoute").before.values()].some(
    ({ name, vrf }) => vrfs.has(vrf) && leadsTo(name, session),
  );
  return isStatic ? [] : changed.filter(({ vrf }) => ports.length === 0 || vrfs.has(vrf)).flatMap(({ paths }) => paths);
}

function leadsTo(prefix: string, { address, localAddress }: Session): boolean {
  if (!isPrefixOf(prefix, address)) return false;
  return (
    splitPrefix(prefix).length === 0 || (localAddress !== undefined && prefixContains(prefix, hostOf(localAddress)))
  );
}

/** Whether a route's name is a prefix with the IP version of the address. */
function isPrefixOf(name: string, address: string | undefined): boolean {
  return /^[\d.:a-f]+\/\d+$/iu.test(name) && (address === undefined || ipVersionOf(address) === ipVersionOf(name));
}

/** The changes elsewhere that take the user away, as deleting the Junos `apply-groups` of its group does. */
function userSources(change: ConfigChange, { user }: Session): readonly InstancePath[] {
  const { before, after, differences } = change.of("User");
  const key = subjectKey("User", { name: user });
  const paths = after.has(key) ? undefined : before.get(key)?.paths;
  return paths === undefined || paths.some((path) => change.changesAt(path)) ? [] : differences;
}

function objectPaths(change: ConfigChange, session: Session): readonly InstancePath[] {
  const userPaths = (side: Side): readonly InstancePath[] =>
    change.of("User")[side].get(subjectKey("User", { name: session.user }))?.paths ?? [];
  const { isTouched = (): boolean => true } = session;
  const candidates = SIDES.flatMap((side) => [
    ...change.of("ACL")[side].values(),
    ...change.of("StaticRoute")[side].values(),
  ]);
  // Only these need all interfaces to be read.
  if (!candidates.some(({ paths }) => paths.some(isTouched))) return SIDES.flatMap(userPaths);
  const ports = SIDES.flatMap((side) => managementPorts(change, side, session));
  const bound = new Set(
    SIDES.flatMap((side) => [...change.of("Interface")[side].values()]).map(({ spec }) => spec?.vrf),
  );
  return SIDES.flatMap((side) => [
    ...userPaths(side),
    ...aclPaths(change, side, ports),
    ...[...change.of("StaticRoute")[side].values()]
      .filter((route) => mayCarry(route, ports, session, bound))
      .flatMap(({ paths }) => paths),
  ]);
}

export function managementPorts(change: ConfigChange, side: Side, { address, paths }: Session): Port[] {
  const ports = [...change.of("Interface")[side].values()];
  const wanted = address === undefined ? undefined : hostOf(address);
  const addressed = ports.filter((port) => subnetsOf(port).some((each) => hostOf(each) === wanted));
  if (addressed.length > 0) return addressed;
  return ports.filter(({ paths: [own] }) => own !== undefined && paths.some((path) => isAtOrBelow(own, path)));
}

/** The entries of an ACL on a management interface, and that attachment. */
function aclPaths(change: ConfigChange, side: Side, ports: readonly Port[]): InstancePath[] {
  const keys = new Set(ports.map((port) => subjectKey("Interface", { name: port.name })));
  const interfaces = change.of("Interface")[side];
  return [...change.of("ACL")[side].values()].flatMap(({ spec, paths }) => {
    const attached = spec?.attach?.map((each) => subjectKey("Interface", { name: each.interface })) ?? [];
    const isOnPort = (path: InstancePath): boolean => ports.some((port) => belongsTo(path, port));
    if (!attached.some((key) => keys.has(key)) && !paths.slice(1).some(isOnPort)) return [];
    const others = attached.flatMap((key) => interfaces.get(key) ?? []);
    return paths.filter(
      (path, index) => index === 0 || isOnPort(path) || !others.some((port) => belongsTo(path, port)),
    );
  });
}

/** The node is in the interface's entry, or in an entry that is named after the interface. */
function belongsTo(path: InstancePath, { name, paths: [own] }: Port): boolean {
  const isNamed = path.some(
    (step) =>
      step.kind === "entry" && step.name === "interface" && step.keys.some(({ value }) => isSameInterface(value, name)),
  );
  return isNamed || (own !== undefined && isAtOrBelow(path, own));
}

/**
 * With source NAT the device sees another address than the worker's, so that address only adds routes. A VRF that is not
 * `bound` to an interface may have the management port implicitly, as `mgmt_junos` does.
 */
function mayCarry(
  { name, vrf, spec }: DeviceObject<RouteSpec>,
  ports: readonly Port[],
  session: Session,
  bound: ReadonlySet<string | undefined>,
): boolean {
  if (!isPrefixOf(name, session.address)) return false;
  const isThroughPort = (spec?.nextHops ?? []).some((hop) =>
    ports.some((port) => {
      if (hop.interface !== undefined) return isSameInterface(hop.interface, port.name);
      const isInVrf = port.spec?.vrf === vrf || (port.spec?.vrf === undefined && !bound.has(vrf));
      return isInVrf && subnetsOf(port).some((subnet) => prefixContains(subnet, hop.address ?? ""));
    }),
  );
  const vrfs = ports.flatMap((port) => (port.spec === undefined || inheritsRouting(port) ? [] : [port.spec.vrf]));
  const covers = leadsTo(name, session);
  return isThroughPort || (vrfs.includes(vrf) ? covers || vrf !== undefined : covers && vrfs.length === 0);
}

function inheritsRouting({ unreadFields = {} }: Port): boolean {
  return ["vrf", "ipv4", "ipv6"].some((field) => isFromTemplate(unreadFields[field]));
}

function subnetsOf({ spec }: Port): string[] {
  return spec === undefined ? [] : [...spec.ipv4, ...spec.ipv6];
}

/** Without prefix length and zone. */
function hostOf(address: string): string {
  return plainAddress(address.replace(/[/%].*$/u, ""));
}

function isSameInterface(one: string, other: string): boolean {
  return subjectKey("Interface", { name: one }) === subjectKey("Interface", { name: other });
}

function isAtOrBelow(path: InstancePath, above: InstancePath): boolean {
  return formatInstancePath(path.slice(0, above.length)) === formatInstancePath(above);
}
