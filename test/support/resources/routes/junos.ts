/**
 * Junos applies an export chain to every active route of the table. A route that no policy decides is advertised only if
 * it came from BGP. A route filter tries only its entries with the longest prefix that contains the route.
 */
import { type NativeNode, nearest, required } from "./native-node.ts";
import {
  type Attributes,
  type Evaluator,
  type Route,
  accepted,
  asNumber,
  asNumbers,
  contains,
  isWithin,
  lengthOf,
  maximumLength,
  versionOf,
} from "./route.ts";

const FAMILIES = { ipv4: "inet", ipv6: "inet6" } as const;
const KNOWN =
  /^(?:term|from\/(?:family|protocol|prefix-list|route-filter-list)|then\/(?:accept|reject|next|metric\/metric|local-preference\/local-preference|as-path-prepend|as-path-expand\/aspath))$/u;

export const evaluateJunos: Evaluator = (root, session, route) => {
  const configuration = required(root.one("configuration"), "configuration");
  const instance =
    session.vrf === undefined ? configuration : configuration.one("routing-instances/instance", session.vrf);
  const bgp = required(instance?.one("protocols/bgp"), "BGP");
  const group = required(
    bgp.all("group").find((each) => each.one("neighbor", session.peer)),
    session.peer,
  );
  const levels = [group.one("neighbor", session.peer), group, bgp];
  const inherited = (path: string): string | undefined => nearest(levels, path)?.text(path);
  const families = nearest(levels, "family");
  const version = versionOf(route.prefix);
  if (!(families?.has(`family/${FAMILIES[version]}/unicast|any`) ?? version === versionOf(session.peer)))
    return "rejected";
  const system = "routing-options/autonomous-system/as-number";
  const localAs = asNumber(inherited("local-as/as-number") ?? instance?.text(system) ?? configuration.text(system));
  const peerAs = group.text("type") === "internal" ? localAs : asNumber(inherited("peer-as"));

  const attributes: Attributes = { path: route.path ?? [] };
  /** `as-path-prepend` acts after the local AS was added, `as-path-expand` before. */
  let prepended: number[] = [];
  const chain = nearest(levels, session.direction)?.texts(session.direction) ?? [];
  const decide = (): boolean => {
    for (const name of chain) {
      const policy = required(configuration.one("policy-options/policy-statement", name), `policy ${name}`);
      for (const term of [...policy.all("term"), policy]) {
        if (!matches(configuration, term.expectOnly(KNOWN), route)) continue;
        attributes.med = term.number("then/metric/metric") ?? attributes.med;
        attributes.localPreference =
          term.number("then/local-preference/local-preference") ?? attributes.localPreference;
        attributes.path = [...asNumbers(term.text("then/as-path-expand/aspath")), ...attributes.path];
        prepended = [...asNumbers(term.text("then/as-path-prepend")), ...prepended];
        if (term.has("then/accept|reject")) return term.has("then/accept");
        if (term.text("then/next") === "policy") break;
      }
    }
    const withoutPolicy = inherited(
      `defaults/ebgp/no-policy/${session.direction === "import" ? "receive" : "advertise"}`,
    );
    if (chain.length === 0 && peerAs !== localAs && withoutPolicy?.startsWith("reject") === true) return false;
    return route.protocol === "bgp";
  };
  if (!decide()) return "rejected";
  const result = accepted(attributes, session, localAs, peerAs);
  return { ...result, path: [...prepended, ...result.path] };
};

function matches(configuration: NativeNode, term: NativeNode, route: Route): boolean {
  const family = FAMILIES[versionOf(route.prefix)];
  if ((term.text("from/family") ?? family) !== family) return false;
  const names = { bgp: "bgp", static: "static", connected: "direct", ospf: family === "inet" ? "ospf" : "ospf3" };
  if (term.has("from/protocol") && !term.texts("from/protocol").includes(names[route.protocol])) return false;
  const lists = term
    .all("from/prefix-list|route-filter-list")
    .map(({ name, key }) => required(configuration.one(`policy-options/${name}`, key), `${name} ${key}`));
  return lists.length === 0 || lists.some((list) => isInList(list, route));
}

function isInList(list: NativeNode, route: Route): boolean {
  const containing = list.all("rf_list|prefix-list-item").filter(({ key }) => contains(key, route.prefix));
  const longest = Math.max(...containing.map(({ key }) => lengthOf(key)));
  return containing
    .filter(({ key }) => lengthOf(key) === longest)
    .some(({ values: [prefix = "", type = "exact", argument = ""] }) => {
      const [first = 0, second = 0] = (argument.match(/\d+/gu) ?? []).map(Number);
      if (type === "exact") return isWithin(route, prefix, longest, longest);
      if (type === "orlonger") return isWithin(route, prefix, longest, maximumLength(prefix));
      if (type === "longer") return isWithin(route, prefix, longest + 1, maximumLength(prefix));
      if (type === "upto") return isWithin(route, prefix, longest, first);
      if (type === "prefix-length-range") return isWithin(route, prefix, first, second);
      throw new Error(`the route evaluator does not know the match type ${type}`);
    });
}
