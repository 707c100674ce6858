/** Finds the devices that may be a device's neighbors from their addresses alone, which are cheap to read for a whole network. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { Item } from "../../model/item.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { addressBits } from "../../model/values/address-bits.ts";
import { parseIpv6 } from "../../model/values/canonical-address.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { schemaPathOfNode } from "../query/schema-paths.ts";
import type { AddressIndex } from "./address-index.ts";
import { type LinkFacts, isRoutable } from "./facts.ts";

/** A larger subnet is a LAN, such as that of the management ports. */
const MOST_ON_A_SUBNET = 16;
const LINE_PATHS = ["interface/ip(?:v6)?-address.*"];

/** The schema paths whose items hold the addresses of interfaces. */
export function addressColumns(schema: Schema, profile: DeviceProfile | undefined): readonly string[] {
  const paths = dialectOf(schema) ? LINE_PATHS : (familyFor(schema, profile)?.addressPaths ?? []);
  return paths.flatMap((path) => nodesAt([...schema.roots.values()], path.split("/"))).map(schemaPathOfNode);
}

function nodesAt(nodes: readonly DataSchemaNode[], [step, ...rest]: readonly string[]): readonly DataSchemaNode[] {
  const pattern = new RegExp(`^(?:${step})$`, "u");
  const matching = nodes.filter(({ name }) => pattern.test(name));
  if (rest.length === 0) return matching;
  return matching.flatMap((node) => (isParentSchema(node) ? nodesAt([...node.children.values()], rest) : []));
}

/** The address of an item of `addressColumns`, which is its value or its first key. */
export function addressKeyOf(item: Item): string | undefined {
  const text = "value" in item && item.value.kind === "plain" ? item.value.text : lastKey(item.path);
  const [address = ""] = text.split(/[ /%]/u);
  const isValid = address.includes(":") ? parseIpv6(address) !== undefined : /^\d+(?:\.\d+){3}$/u.test(address);
  return isValid && isRoutable(address) ? searchKey(address) : undefined;
}

function lastKey(path: string): string {
  return /\[[\w:-]+='([^']*)'\](?:\[[\w:-]+='[^']*'\])*$/u.exec(path)?.[1] ?? "";
}

/** The IP version and the bits of an address or prefix. The key of a subnet is the start of those of its addresses. */
export function searchKey(prefix: string): string {
  const [address = "", length = "128"] = prefix.split("/");
  return (address.includes(":") ? "6" : "4") + addressBits(address).slice(0, Number(length));
}

export interface NearbyDevices {
  /** The devices whose facts decide the links. */
  readonly devices: ReadonlySet<string>;
  /** By `searchKey`: the subnets with too many devices for a link. Their devices are left out. */
  readonly crowded: ReadonlySet<string>;
}

export function nearbyDevices(own: readonly LinkFacts[], index: AddressIndex): NearbyDevices {
  const devices = new Set<string>();
  const crowded = new Set<string>();
  for (const prefix of new Set(own.flatMap(soughtPrefixes))) {
    const key = searchKey(prefix);
    const holders = index.holders(key, MOST_ON_A_SUBNET + 1);
    if (holders.size > MOST_ON_A_SUBNET) crowded.add(key);
    else for (const device of holders) devices.add(device);
  }
  return { devices, crowded };
}

function soughtPrefixes({ ports, peers }: LinkFacts): readonly string[] {
  const subnets = ports.flatMap(({ addresses }) => addresses);
  const peerAddresses = peers.filter(({ port }) => port === undefined).map(({ address }) => address);
  // Another holder of a session's local address makes the session ambiguous.
  const localAddresses = peerAddresses.length === 0 ? [] : subnets.map(withoutLength);
  return [...subnets, ...peerAddresses, ...localAddresses];
}
