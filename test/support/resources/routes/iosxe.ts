/**
 * IOS-XE applies a neighbor's route map to the BGP table, which other routes enter only by `redistribute`. A route map
 * ends with a denial. A match on a prefix list holds if the list has no entries or is for the other IP version.
 * Prepending has no effect on an iBGP session.
 */
import { type NativeNode, nearest, required } from "./native-node.ts";
import {
  type Attributes,
  type Evaluator,
  type Route,
  accepted,
  asNumber,
  asNumbers,
  isWithin,
  lengthOf,
  maximumLength,
  versionOf,
} from "./route.ts";

const KNOWN =
  /^(?:operation|descriptions?|match\/(?:ip(?:v6)?\/address\/prefix-list(?:-ordered)?|source-protocol)|set\/(?:metric\/values\/value|(?:bgp-route-map-set\/)?(?:local-preference|as-path\/prepend\/as-container\/as-number)))$/u;

export const evaluateIosxe: Evaluator = (root, session, route) => {
  const native = required(root.one("native"), "native");
  const bgp = required(native.one("router/bgp"), "BGP");
  const version = versionOf(route.prefix);
  const family = (
    session.vrf === undefined
      ? bgp.one(`address-family/no-vrf/${version}`, "unicast")
      : bgp.one(`address-family/with-vrf/${version}/vrf`, session.vrf)
  )?.one(`${version}-unicast`);
  const entry = family?.one("neighbor", session.peer);
  const neighbor = session.vrf === undefined ? required(bgp.one("neighbor", session.peer), session.peer) : entry;
  const groupName = neighbor?.text("peer-group/peer-group-name") ?? "";
  const groupIn = (parent: NativeNode | undefined): NativeNode | undefined =>
    parent?.one("peer-group/neighbor", groupName) ?? parent?.one("neighbor", groupName);
  const levels = [entry, groupIn(family)];
  const isActiveByDefault =
    version === "ipv4" && session.vrf === undefined && bgp.text("bgp/default/ipv4-unicast") !== "false";
  if (entry === undefined ? !isActiveByDefault : nearest(levels, "activate") === undefined) return "rejected";
  const localAs = asNumber(bgp.key);
  const peerAs = asNumber(nearest([neighbor, groupIn(family), groupIn(bgp)], "remote-as")?.text("remote-as"));

  let attributes: Attributes | undefined = { path: route.path ?? [] };
  if (route.protocol !== "bgp") {
    const source = family?.one(`redistribute|redistribute-v6|redistribute-vrf/${route.protocol}`);
    attributes = source && applyMap(native, source.text("route-map"), route, attributes);
  }
  if (attributes === undefined) return "rejected";
  const direction = session.direction === "import" ? "in" : "out";
  const [map] = levels.flatMap((level) => level?.one("route-map", direction)?.text("route-map-name") ?? []);
  const result = applyMap(native, map, route, attributes);
  if (result === undefined) return "rejected";
  const keepsPath = peerAs === localAs;
  return accepted(keepsPath ? { ...result, path: attributes.path } : result, session, localAs, peerAs);
};

function byNumber(entries: readonly NativeNode[]): NativeNode[] {
  return [...entries].sort((a, b) => Number(a.values.at(-1)) - Number(b.values.at(-1)));
}

function applyMap(
  native: NativeNode,
  name: string | undefined,
  route: Route,
  before: Attributes,
): Attributes | undefined {
  if (name === undefined) return before;
  const entry = byNumber(native.one("route-map", name)?.all("route-map-without-order-seq") ?? []).find((each) =>
    matches(native, each.expectOnly(KNOWN), route),
  );
  if (entry === undefined || entry.text("operation") === "deny") return undefined;
  const set = (path: string): string | undefined =>
    entry.text(`set/bgp-route-map-set/${path}`) ?? entry.text(`set/${path}`);
  const preference = set("local-preference");
  return {
    path: [...asNumbers(set("as-path/prepend/as-container/as-number")), ...before.path],
    med: entry.number("set/metric/values/value") ?? before.med,
    localPreference: preference === undefined ? before.localPreference : Number(preference),
  };
}

function matches(native: NativeNode, entry: NativeNode, route: Route): boolean {
  const sources = entry.one("match/source-protocol")?.children ?? [];
  const isSource = ({ name, key }: NativeNode): boolean =>
    name === route.protocol && (name !== "bgp" || asNumber(key) === asNumber(native.text("router/bgp")));
  if (sources.length > 0 && !sources.some(isSource)) return false;
  const ip = versionOf(route.prefix) === "ipv4" ? "ip" : "ipv6";
  const lists = entry.texts(`match/${ip}/address/prefix-list|prefix-list-ordered`).flatMap((each) => each.split(" "));
  return lists.length === 0 || lists.some((name) => permits(native.one(ip), name, route));
}

function permits(ip: NativeNode | undefined, name: string, route: Route): boolean {
  const entries = byNumber([
    ...(ip?.all("prefix-lists/prefixes").filter(({ key }) => key === name) ?? []),
    ...(ip?.one("prefix-list/prefixes", name)?.all("seq") ?? []),
  ]);
  for (const entry of entries) {
    const match = entry.one("permit|deny") ?? entry;
    const [prefix = "", ge, le] = [match.text("ip"), match.number("ge"), match.number("le")];
    const upper = le ?? (ge === undefined ? lengthOf(prefix) : maximumLength(prefix));
    if (isWithin(route, prefix, ge ?? lengthOf(prefix), upper))
      return (entry.text("action") ?? match.name) === "permit";
  }
  return entries.length === 0;
}
