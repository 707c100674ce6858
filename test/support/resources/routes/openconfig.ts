/**
 * By the OpenConfig models, other routes enter the BGP table only through a table connection. A route that no policy of a
 * chain decides gets the default policy, which rejects unless it is set.
 */
import { type NativeNode, nearest, required } from "./native-node.ts";
import { type Attributes, type Evaluator, type Route, accepted, asNumber, isInSet, versionOf } from "./route.ts";

const PROTOCOLS = { bgp: "BGP", static: "STATIC", connected: "DIRECTLY_CONNECTED", ospf: "OSPF" } as const;
const KNOWN =
  /^(?:config\/name|conditions\/(?:config\/install-protocol-eq|match-prefix-set|match-protocol-instance)|actions\/(?:config\/policy-result|bgp-actions\/(?:config\/set-(?:local-pref|med|med-action)|set-as-path-prepend)))$/u;

export const evaluateOpenconfig: Evaluator = (root, session, route) => {
  const instance = required(
    root.one("network-instances/network-instance", session.vrf ?? "default"),
    "the network instance",
  );
  const bgp = required(instance.one("protocols/protocol", "BGP")?.one("bgp"), "BGP");
  const neighbor = required(bgp.one("neighbors/neighbor", session.peer), session.peer);
  const sessions = [neighbor, bgp.one("peer-groups/peer-group", neighbor.text("config/peer-group") ?? "")];
  const version = versionOf(route.prefix).toUpperCase();
  const families = sessions.map((level) => level?.one("afi-safis/afi-safi", `${version}_UNICAST`));
  if (nearest(families, "config/enabled")?.text("config/enabled") !== "true") return "rejected";

  const attributes: Attributes = { path: route.path ?? [] };
  const passes = (levels: readonly (NativeNode | undefined)[], list: string): boolean =>
    decide(root, nearest(levels, list)?.texts(list) ?? [], route, attributes) ??
    nearest(levels, `default-${list}`)?.text(`default-${list}`) === "ACCEPT_ROUTE";
  if (route.protocol !== "bgp") {
    const connection = instance.one("table-connections/table-connection", PROTOCOLS[route.protocol], "BGP", version);
    if (!passes([connection?.one("config")], "import-policy")) return "rejected";
  }
  const levels = sessions.flatMap((level, index) => [families[index], level]);
  if (
    !passes(
      levels.map((level) => level?.one("apply-policy/config")),
      `${session.direction}-policy`,
    )
  )
    return "rejected";
  const peerAs = asNumber(nearest(sessions, "config/peer-as")?.text("config/peer-as"));
  return accepted(attributes, session, asNumber(bgp.text("global/config/as")), peerAs);
};

/** Also changes the attributes. Undefined if no statement decides. */
function decide(root: NativeNode, chain: readonly string[], route: Route, attributes: Attributes): boolean | undefined {
  const statements = chain.flatMap((name) =>
    required(root.one("routing-policy/policy-definitions/policy-definition", name), `policy ${name}`).all(
      "statements/statement",
    ),
  );
  for (const statement of statements.filter((each) => matches(root, each.expectOnly(KNOWN), route))) {
    const set = statement.one("actions/bgp-actions");
    attributes.med = set?.number("config/set-med") ?? attributes.med;
    attributes.localPreference = set?.number("config/set-local-pref") ?? attributes.localPreference;
    const prepend = set?.one("set-as-path-prepend/config");
    if (prepend !== undefined)
      attributes.path = [
        ...Array<number>(prepend.number("repeat-n") ?? 1).fill(asNumber(prepend.text("asn"))),
        ...attributes.path,
      ];
    const result = statement.text("actions/config/policy-result");
    if (result === "ACCEPT_ROUTE" || result === "REJECT_ROUTE") return result === "ACCEPT_ROUTE";
  }
  return undefined;
}

function matches(root: NativeNode, statement: NativeNode, route: Route): boolean {
  const protocol =
    statement.text("conditions/config/install-protocol-eq") ??
    statement.text("conditions/match-protocol-instance/config/protocol-identifier");
  if (protocol !== undefined && protocol !== PROTOCOLS[route.protocol]) return false;
  const match = statement.one("conditions/match-prefix-set/config");
  const name = match?.text("prefix-set");
  if (name === undefined) return true;
  const set = required(root.one("routing-policy/defined-sets/prefix-sets/prefix-set", name), `prefix set ${name}`);
  return isInSet(route, set.all("prefixes/prefix")) !== (match?.text("match-set-options") === "INVERT");
}
