/** Evaluates the outbound policy in an FRR configuration, route by route. It shares nothing with the planner or the profile. */

/** One for each combination that the random policies can tell apart. */
export const ROUTES = Array.from({ length: 64 }, (_, at) => ({
  prefix: `10.${at % 4}.${at}.0/${at & 4 ? 25 : 24}`,
  communities: [...(at & 8 ? ["64500:1"] : []), ...(at & 16 ? ["64500:2"] : [])],
  origin: at & 32 ? 64511 : 64510,
}));

const LISTS = {
  "prefix-list": { start: "ip prefix-list", matches: matchesPrefix },
  community: {
    start: "bgp community-list standard",
    matches: (rule, { communities }) => rule.split(" ").every((each) => communities.includes(each)),
  },
  "as-path": {
    start: "bgp as-path access-list",
    matches: (rule, { origin }) => new RegExp(rule, "u").test(`_${origin}`),
  },
};

/** The metric of each prefix that the peer receives; 0 without one. */
export function advertised(config, peer) {
  const has = (setting) => config.includes(` neighbor ${peer} ${setting}`);
  if (!(has("remote-as") || has("peer-group")) || has("shutdown")) return {};
  const group = find(config, ` neighbor ${peer} peer-group (\\S+)`)[0]?.[0];
  const bound = (kind) =>
    [peer, group].flatMap((name) => find(config, `  neighbor ${name} ${kind} (\\S+) out`))[0]?.[0];
  const lists = [list(config, "prefix-list", bound("prefix-list")), list(config, "as-path", bound("filter-list"))];
  const metricOf = routeMap(config, bound("route-map"));
  const passed = ROUTES.filter((route) => lists.every((permits) => permits(route)) && metricOf(route) !== undefined);
  return Object.fromEntries(passed.map((route) => [route.prefix, metricOf(route)]));
}

function find(config, line) {
  return Array.from(config.matchAll(new RegExp(`^${line}$`, "gmu")), (match) => match.slice(1));
}

function list(config, kind, name) {
  if (name === undefined) return () => true;
  const { start, matches } = LISTS[kind];
  const entries = find(config, `${start} ${name} seq (\\d+) (\\w+) (.*)`).sort(([a], [b]) => a - b);
  return (route) => entries.find(([, , rule]) => matches(rule, route))?.[1] === "permit";
}

function routeMap(config, name) {
  if (name === undefined) return () => 0;
  const entries = find(config, `route-map ${name} (\\w+) (\\d+)((?:\\n .*)*)`).map(([action, seq, body]) => ({
    seq,
    conditions: find(body, " match (?:ip address )?(\\S+) (\\S+)").map(([kind, used]) => list(config, kind, used)),
    metric: action === "permit" ? Number(find(body, " set metric (\\d+)")[0]?.[0] ?? 0) : undefined,
  }));
  entries.sort((a, b) => a.seq - b.seq);
  return (route) => entries.find(({ conditions }) => conditions.every((holds) => holds(route)))?.metric;
}

function matchesPrefix(rule, { prefix }) {
  const [, network, bits, ge, le] = /^(\S+)\/(\d+)(?: ge (\d+))?(?: le (\d+))?$/u.exec(rule);
  const [address, length] = prefix.split("/");
  const start = (text) => text.split(".").reduce((sum, octet) => sum * 256 + Number(octet), 0) >>> (32 - bits);
  return (
    start(address) === start(network) &&
    Number(length) >= Number(ge ?? bits) &&
    Number(length) <= Number(le ?? (ge ? 32 : bits))
  );
}
