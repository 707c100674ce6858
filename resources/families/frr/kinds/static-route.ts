/** A next hop is one line, whose text is its key: `ip route 10.0.0.0/8 192.0.2.1 eth0 tag 7 200`. An edit replaces the line. */
import { z } from "zod";
import { grouped } from "../../../../model/grouped.ts";
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, ipVersionOf } from "../../../kinds/fields.ts";
import { named } from "../../../kinds/kind.ts";
import { plainAddress, plainPrefix } from "../../../kinds/notation.ts";
import { type NextHop, type RouteSpec, routeKind, withoutUnitZero } from "../../../kinds/routing.ts";
import { common } from "../../../mapping/common-value.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { stateRank } from "../../../mapping/distances.ts";
import {
  type HopEdit,
  type PresentHop,
  type WantedHop,
  editHops,
  hopValue,
  rankedHops,
} from "../../../mapping/next-hops.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { clause, words } from "../../../mapping/line-words.ts";

type Request = ResourceRequest<RouteSpec>;

interface HopLine extends NextHop {
  /** The words that no field has, such as `onlink` or `table 7`. */
  readonly options: string;
}

const LISTS = { ipv4: "ip-route", ipv6: "ipv6-route" } as const;
const VIA =
  /^(?:([\d.]+|[\da-f]*:[\da-f:.]*)(?: |$))?(?:(?!(?:from|tag|label|segments|nexthop-vrf|table|onlink|color|bfd)(?: |$))([A-Za-z_]\S*)(?: |$))?(?:tag (\d+)(?: |$))?(?:(\d+)(?: |$))?(.*)$/u;
const OTHER_ROUTE = /^from |\btable /u;
const DISCARD = "blackhole";
/** The other word for it. */
const NULL0 = "Null0";
const REJECT = "reject";
const DEFAULT_DISTANCE = 1;

const layoutSchema = z.strictObject({ discard: z.enum([DISCARD, NULL0]).optional() });

export const routeCapability: Capability<RouteSpec> = {
  read: ({ root }) => [
    ...readTable(root, undefined),
    ...root.entries("vrf").flatMap((table) => readTable(table, table.key)),
  ],
  ensure(request) {
    const { root, spec, present } = request;
    const table = tableOf(root, spec).for(spec.nextHops === undefined ? "prefix" : "nextHops");
    const before = (present?.nodes ?? []).map(presentHop);
    const now = before.map(({ hop, node }) => ({ hop, node: node.sameIn(table) })).filter(({ node }) => node.exists());
    const edit = editHops(request, { now, before, discard: { interface: spec.reject ? REJECT : DISCARD } });
    const lines = edit.wanted.map((wanted) => lineFor(request, wanted, edit));
    refuseMixedTags(root, lines);
    for (const [index, wanted] of edit.wanted.entries()) setLine(table, spec, wanted, lines[index]);
    for (const { node } of edit.unwanted) node.for(table.field).remove();
    refuseOtherRoutes(request);
    stateRank(request, "FRR");
  },
  exclusive({ root, spec }) {
    tableOf(root, spec).exclusive([LISTS[ipVersionOf(spec.prefix)]], { leaf: "prefix", values: [spec.prefix] });
  },
  delete: ownedNodesOnly,
  replaces: () => ["nextHops"],
  layoutSchema,
  lacks: { description: "FRR has no description for a route" },
};

function tableOf(root: ConfigNode, { vrf }: RouteSpec): ConfigNode {
  return vrf === undefined ? root : root.at("vrf", vrf);
}

function lineOf(node: ConfigNode): HopLine {
  const [, address, port, tag, distance = DEFAULT_DISTANCE, options = ""] = VIA.exec(node.keys[1] ?? "") ?? [];
  return {
    address: address && plainAddress(address),
    interface: port,
    tag: tag === undefined ? undefined : Number(tag),
    preference: Number(distance),
    options,
  };
}

function presentHop(node: ConfigNode): PresentHop {
  const { address, interface: port } = lineOf(node);
  return { node, hop: { address, interface: port === NULL0 ? DISCARD : port } };
}

function textOf({ address, interface: port, tag, preference, options }: HopLine): string {
  const distance = preference === DEFAULT_DISTANCE ? undefined : preference?.toString();
  return words(address, port, clause("tag", tag), distance, options);
}

/** A next hop keeps the values that no document gives. A new one takes them from the one that it replaces. */
function lineFor(request: Request, wanted: WantedHop, { before }: HopEdit): HopLine {
  const { hop, was } = wanted;
  const models = (was === undefined ? before.map(({ node }) => node) : [was]).map(lineOf);
  const valueOf = (field: "preference" | "tag"): number | undefined => {
    const { value, isInherited } = hopValue(request, wanted, field);
    return isInherited ? common(models.map((model) => model[field])) : value;
  };
  const isSameHop = was !== undefined && presentHop(was).hop.address === hop.address;
  const discardWord = layoutSchema.parse(request.layout).discard ?? DISCARD;
  const presentWord = models.map((model) => model.interface).find((port) => port === NULL0 || port === DISCARD);
  const port = hop.interface === DISCARD ? (presentWord ?? discardWord) : hop.interface;
  return {
    address: hop.address,
    interface: port && withoutUnitZero(port),
    preference: valueOf("preference") ?? DEFAULT_DISTANCE,
    tag: request.spec.nextHops === undefined ? undefined : valueOf("tag"),
    options: isSameHop && !wanted.isListed ? lineOf(was).options : "",
  };
}

function setLine(table: ConfigNode, { prefix }: RouteSpec, { node, was, isListed }: WantedHop, line?: HopLine): void {
  if (line === undefined) return;
  const entry = table.at(LISTS[ipVersionOf(prefix)], prefix, textOf(line));
  if (isListed) entry.create().item();
  else if (entry.text !== node?.text) entry.carry();
  if (was !== undefined && was.text !== entry.text) was.sameIn(table).item().remove();
}

function refuseMixedTags(root: ConfigNode, lines: readonly HopLine[]): void {
  for (const [distance, same] of grouped(lines, ({ preference }) => String(preference)))
    if (new Set(same.map(({ tag }) => tag)).size > 1)
      root.refuse("UnsupportedField", "nextHops", `FRR has one tag for all next hops with preference ${distance}`);
}

/** These lines have the same prefix but are other routes, so the document must not replace them. */
function refuseOtherRoutes({ root, present }: Request): void {
  const other = present?.nodes?.find((node) => OTHER_ROUTE.test(lineOf(node).options));
  if (other === undefined) return;
  const message = `the router also has "${other.keys.join(" ")}", which no field can express; use a Native resource`;
  root.refuse("UnsupportedField", "prefix", message);
}

function readTable(table: ConfigNode, vrf: string | undefined): (Found<RouteSpec> | Unread)[] {
  const lines = IP_VERSIONS.flatMap((version) => table.entries(LISTS[version]));
  return [...grouped(lines, ({ key }) => plainPrefix(key))].map(([prefix, nodes]) => readRoute(prefix, vrf, nodes));
}

function readRoute(prefix: string, vrf: string | undefined, nodes: readonly ConfigNode[]): Found<RouteSpec> | Unread {
  const lines = nodes.map(lineOf);
  const unread = (reason: string): Unread => ({ ...named(prefix, vrf), nodes, reason });
  const option = lines.map(({ options }) => options).find(Boolean);
  if (option !== undefined) return unread(`no field has the option "${option}"`);
  const drop = lines.find((line) => [DISCARD, NULL0, REJECT].includes(line.interface ?? ""));
  if (drop === undefined) {
    const hops = lines.map(({ address, interface: port, tag, preference }) => ({
      address,
      interface: port,
      preference,
      tag,
    }));
    return checked(routeKind, { prefix, vrf, ...rankedHops(hops) }, nodes);
  }
  if (lines.length > 1) return unread("it both forwards and discards");
  if (drop.tag !== undefined) return unread("no field has the tag of a route that discards");
  const target = drop.interface === REJECT ? ({ reject: true } as const) : ({ discard: true } as const);
  const layout = (): Record<string, unknown> => ({ discard: drop.interface === NULL0 ? NULL0 : undefined });
  return { spec: { prefix, vrf, ...target, preference: drop.preference }, nodes, layout };
}
