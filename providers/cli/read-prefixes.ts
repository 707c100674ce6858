/** The prefixes of a CLI device, from the show commands in `shell.prefixes`. */
import { ipv4Prefix } from "../../model/values/canonical-address.ts";
import { DEFAULT_VRF } from "../../plan/cli/access/session-route.ts";
import type { CountRule, ListingRule, PrefixRules, ScopedCommands } from "../../plan/device/profile/cli-tables.ts";
import type { PeerScope, PrefixSource, RoutePath, RouteScope } from "../../plan/state/prefix-source.ts";
import { groupsIn, refusalIn } from "./output-groups.ts";
import { type ListedEntry, parseListing } from "./prefix-listing.ts";
import { type RunCommand, refusedCommand, showCommand, unknownOutput } from "./show-command.ts";

const LINK_LOCAL_OR_MULTICAST = /^(?:169\.254\.|2(?:2[4-9]|3\d)\.|fe[89ab][\da-f]:|ff[\da-f]{2}:)/u;

type Values = Readonly<Record<string, string>>;

interface Listing {
  readonly command: string;
  readonly entries: readonly ListedEntry[];
}

export function cliPrefixSource(rules: PrefixRules, run: RunCommand): PrefixSource {
  const { bgp } = rules;
  const protocols = new Map(Object.entries(rules.protocols ?? {}));
  const list = async (rule: ListingRule, scope: RouteScope, values: Values = {}): Promise<Listing> => {
    const command = commandIn(rule, scope, values);
    return { command, entries: parseListing(rule, command, await run(command)) };
  };
  const peerPrefixes = async (rule: ListingRule, scope: PeerScope): Promise<readonly string[]> => {
    const { entries } = await list(rule, scope, { peer: scope.peer });
    return [...new Set(entries.map(({ prefix }) => prefix))];
  };
  return {
    async routes(scope) {
      const paths = usablePaths(await list(rules.routes, scope), protocols);
      return paths.filter(({ prefix }) => !LINK_LOCAL_OR_MULTICAST.test(prefix));
    },
    async route(scope, prefix) {
      const paths = usablePaths(await list(rules.route, scope, prefixValues(prefix)), protocols);
      return paths.filter((path) => path.prefix === prefix);
    },
    bgpTable:
      bgp &&
      (async (scope) => (await list(bgp, scope)).entries.filter(({ isBest }) => isBest).map(({ prefix }) => prefix)),
    received: (scope) => peerPrefixes(rules.received, scope),
    sent: (scope) => peerPrefixes(rules.sent, scope),
    prePolicy: async (scope) => (rules.prePolicy === undefined ? [] : peerPrefixes(rules.prePolicy, scope)),
    prePolicyCount: async (scope) => (rules.prePolicy === undefined ? 0 : peerCount(rules.prePolicy.count, scope, run)),
  };
}

function commandIn(rule: ScopedCommands, { vrf, family }: RouteScope, values: Values): string {
  const commands = vrf === undefined ? rule : (rule.inVrf ?? rule);
  return showCommand(commands[family], { ...values, vrf: vrf ?? DEFAULT_VRF });
}

/** Adds up the group `count`. In an output for several peers, the group `name` tells them apart. */
async function peerCount(rule: CountRule, scope: PeerScope, run: RunCommand): Promise<number> {
  const { peer } = scope;
  const command = commandIn(rule, scope, { peer });
  const output = await run(command);
  const refusal = refusalIn(output);
  if (refusal !== undefined) throw refusedCommand(command, refusal);
  const own = groupsIn(output, rule.patterns).filter(({ name = peer }) => name === peer);
  if (own.length === 0) throw unknownOutput(command, `no count for ${peer}`);
  return own.reduce((sum, { count = "0" }) => sum + Number(count), 0);
}

function prefixValues(prefix: string): Values {
  if (prefix.includes(":")) return { prefix };
  const [address = "", length = ""] = prefix.split("/");
  const [mask = ""] = ipv4Prefix(`255.255.255.255/${length}`).split("/");
  return { prefix, address, mask };
}

/** A prefix whose best route discards the traffic has no usable path, whatever its other routes are. */
function usablePaths({ command, entries }: Listing, protocols: ReadonlyMap<string, string>): readonly RoutePath[] {
  const discarding = entries.filter(({ isBest, hops }) => isBest && !hops.some((hop) => hop.isUsable));
  const discarded = new Set(discarding.map(({ prefix }) => prefix));
  const paths: RoutePath[] = [];
  for (const { prefix, protocol: code, hops } of entries) {
    if (code === undefined || hops.length === 0) throw unknownOutput(command, `the route ${prefix} is incomplete`);
    if (discarded.has(prefix)) continue;
    const protocol = protocols.get(code) ?? code;
    for (const { port, isUsable } of hops) if (isUsable) paths.push({ prefix, protocol, port });
  }
  return paths;
}
