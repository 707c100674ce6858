/** Reads the `neighbor` lines of a peer, a peer group or an unnumbered peer, with the settings that a member inherits. */
import { ADDRESS_FAMILIES, type AddressFamily, DIRECTIONS, type Direction, type RouteFilter } from "../../kinds/bgp.ts";
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { ipAddress } from "../../kinds/fields.ts";
import { asPlain } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { BLOCKS, type Instance, blocksOf, familyBlock, isActiveByDefault, requiresPolicies } from "./instances.ts";
import { hasLine, lineValue } from "./lines.ts";

export interface Neighbor {
  readonly instance: Instance;
  /** An address, a group or an interface. */
  readonly name: string;
  readonly group: string | undefined;
}

/** The neighbor's entry, and that of its group. */
export type Chain = readonly [own: ConfigNode, ...group: ConfigNode[]];

type SessionFields = Pick<GroupSpec, "peerAs" | "localAs" | "localAddress" | "holdTime" | "multihop" | "bfd">;

export const INOUT = { import: "in", export: "out" } as const;
export const CLIENT = "route-reflector-client";
/** How FRR 10 shows a TTL of 255. */
export const UNLIMITED_HOPS = "ebgp-multihop-unlimited";
export const SHUTDOWN_LINES = ["shutdown", "shutdown-message"] as const;
export const MAX_HOPS = 255;
export const SESSION_LINES = {
  peerAs: "remote-as",
  localAs: "local-as",
  localAddress: "update-source",
  password: "password",
  holdTime: "timers",
  multihop: "ebgp-multihop",
  bfd: "bfd",
} as const;

const OTHER_FILTERS = ["prefix-list", "filter-list", "distribute-list"];

/** `group` is the one that a put gives it. */
export function neighborOf(instance: Instance, name: string, group?: string): Neighbor {
  return { instance, name, group: group ?? groupOf(instance.node.at("neighbor", name)) };
}

export function groupOf(entry: ConfigNode): string | undefined {
  return entry.value("peer-group") ?? interfaceOption(entry, "peer-group");
}

/** An unnumbered peer has its group, or else its AS, on the line `interface`. */
function interfaceOption(entry: ConfigNode, keyword: string): string | undefined {
  const [last, before] = entry.value("interface")?.split(" ").reverse() ?? [];
  return before === keyword ? last : undefined;
}

export function isGroup(entry: ConfigNode): boolean {
  return entry.exists("is-group");
}

export function isUnnumbered(entry: ConfigNode): boolean {
  return !isGroup(entry) && !ipAddress.safeParse(entry.key).success;
}

export function isShutDown(entry: ConfigNode): boolean {
  return SHUTDOWN_LINES.some((line) => entry.exists(line));
}

function chainIn(block: ConfigNode, { name, group }: Neighbor): Chain {
  const own = block.at("neighbor", name);
  return group === undefined ? [own] : [own, block.at("neighbor", group)];
}

export function sessionChain(neighbor: Neighbor): Chain {
  return chainIn(neighbor.instance.node, neighbor);
}

export function familyChain(neighbor: Neighbor, block: string): Chain {
  return chainIn(familyBlock(neighbor.instance, block), neighbor);
}

export function firstIn<Value>(
  chain: readonly ConfigNode[],
  read: (entry: ConfigNode) => Value | undefined,
): Value | undefined {
  return chain.map(read).find((value) => value !== undefined);
}

/** Its own entry, then those in the address families. */
export function entriesOf(neighbor: Neighbor): ConfigNode[] {
  return [sessionChain(neighbor)[0], ...familyEntries(neighbor.instance, neighbor.name)];
}

export function familyEntries(instance: Instance, name: string): ConfigNode[] {
  return blocksOf(instance)
    .map((block) => familyBlock(instance, block).at("neighbor", name))
    .filter((entry) => entry.exists());
}

/** In IPv4 unicast, `activate` is a boolean. The other families have a node for each form. */
function activationIn(entry: ConfigNode): boolean | undefined {
  if (hasLine(entry, "no-activate")) return false;
  return hasLine(entry, "activate") ? entry.value("activate") !== "false" : undefined;
}

/** Whether the family is active for a neighbor without an `activate` line of its own. */
export function inheritsFamily(neighbor: Neighbor, block: string): boolean {
  return firstIn(familyChain(neighbor, block).slice(1), activationIn) ?? isActiveByDefault(neighbor.instance, block);
}

export function isActive(neighbor: Neighbor, block: string): boolean {
  return activationIn(familyChain(neighbor, block)[0]) ?? inheritsFamily(neighbor, block);
}

export function activeFamilies(neighbor: Neighbor): AddressFamily[] {
  return ADDRESS_FAMILIES.filter((family) => isActive(neighbor, BLOCKS[family]));
}

export function routeMapOf(entry: ConfigNode, direction: Direction): string | undefined {
  return lineValue(entry, `route-map-${INOUT[direction]}`);
}

/** A number, `internal`, `external` or `auto`. */
export function remoteAsOf(entry: ConfigNode): string | undefined {
  return lineValue(entry, "remote-as") ?? interfaceOption(entry, "remote-as");
}

export function asNumberOf({ asn }: Instance, remoteAs: string | undefined): number | undefined {
  return remoteAs === "internal" ? asn : asPlain(remoteAs);
}

export function localAsOf(entry: ConfigNode): number | undefined {
  return asPlain(lineValue(entry, "local-as")?.split(" ")[0]);
}

export function holdTimeOf(entry: ConfigNode): number | undefined {
  const hold = lineValue(entry, "timers")?.split(" ")[1];
  return hold === undefined ? undefined : Number(hold);
}

export function multihopOf(entry: ConfigNode): number | undefined {
  if (hasLine(entry, UNLIMITED_HOPS)) return MAX_HOPS;
  return hasLine(entry, "ebgp-multihop") ? entry.number("ebgp-multihop") : undefined;
}

/** The fields in effect. One that cannot express its line, such as `update-source lo`, is undefined. */
export function sessionFields(neighbor: Neighbor): SessionFields {
  const chain = sessionChain(neighbor);
  const holdTime = firstIn(chain, holdTimeOf);
  return {
    peerAs: asNumberOf(neighbor.instance, firstIn(chain, remoteAsOf)),
    localAs: firstIn(chain, localAsOf),
    localAddress: ipAddress.safeParse(firstIn(chain, (entry) => entry.value("update-source"))).data,
    holdTime: holdTime === 0 ? undefined : holdTime,
    multihop: firstIn(chain, multihopOf),
    bfd: chain.some((entry) => entry.exists("bfd")) || undefined,
  };
}

/** The fields that have a setting, whether or not `sessionFields` can express it. */
export function configuredFields(neighbor: Neighbor): Partial<Record<keyof SessionFields, boolean>> {
  const has = (line: string): boolean => sessionChain(neighbor).some((entry) => entry.exists(line));
  return {
    peerAs: has("remote-as"),
    localAddress: has("update-source"),
    holdTime: has("timers") || neighbor.instance.node.exists("timers-bgp"),
    multihop: has("ttl-security-hops"),
  };
}

/** Undefined if the configuration does not tell. `given` has the AS numbers that a put sets. */
export function isExternal(neighbor: Neighbor, given: Pick<GroupSpec, "peerAs" | "localAs"> = {}): boolean | undefined {
  const chain = sessionChain(neighbor);
  const remoteAs = given.peerAs?.toString() ?? firstIn(chain, remoteAsOf);
  if (remoteAs === "external" || remoteAs === "internal") return remoteAs === "external";
  const peerAs = asPlain(remoteAs);
  const localAs = given.localAs ?? firstIn(chain, localAsOf) ?? neighbor.instance.asn;
  return peerAs === undefined ? undefined : peerAs !== localAs;
}

export function filtersOf<Family extends string>(
  neighbor: Neighbor,
  family: Family,
  block: string,
  external: boolean | undefined = isExternal(neighbor),
): RouteFilter<Family>[] {
  const chain = familyChain(neighbor, block);
  return DIRECTIONS.map((direction) => {
    const policy = firstIn(chain, (entry) => routeMapOf(entry, direction));
    if (policy !== undefined) return { family, direction, policies: [policy], otherwise: "reject" };
    const hasList = chain.some((entry) => OTHER_FILTERS.some((list) => entry.exists(`${list}-${INOUT[direction]}`)));
    return { family, direction, policies: [], otherwise: hasList ? "unknown" : unfiltered(neighbor, external) };
  });
}

/** RFC 8212 does not apply within a confederation. */
function unfiltered({ instance }: Neighbor, external: boolean | undefined): RouteFilter["otherwise"] {
  if (external === false || !requiresPolicies(instance)) return "accept";
  return external === undefined || instance.node.exists("bgp-confederation-peers") ? "unknown" : "reject";
}
