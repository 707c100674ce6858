/** The prefixes of a CLI device, from the show commands in `shell.prefixes`. */
import { ipv4Prefix } from "../../model/values/canonical-address.ts";
import { DEFAULT_VRF } from "../../plan/cli/access/session-route.ts";
import type { PrefixRules } from "../../plan/device/profile/cli-tables.ts";
import type { PeerScope, PrefixSource, RoutePath, RouteScope } from "../../plan/state/prefix-source.ts";
import { type ListedEntry, parseListing } from "./prefix-listing.ts";
import { type RunCommand, showCommand, unknownOutput } from "./show-command.ts";

const LINK_LOCAL_OR_MULTICAST = /^(?:169\.254\.|2(?:2[4-9]|3\d)\.|fe[89ab][\da-f]:|ff[\da-f]{2}:)/u;

type ListName = Exclude<keyof PrefixSource, "known">;
type Values = Readonly<Record<string, string>>;

interface Listing {
  readonly command: string;
  readonly entries: readonly ListedEntry[];
}

export function cliPrefixSource(rules: PrefixRules, run: RunCommand): PrefixSource {
  const protocols = new Map(Object.entries(rules.protocols ?? {}));
  const list = async (name: ListName, { vrf, family }: RouteScope, values: Values = {}): Promise<Listing> => {
    const rule = rules[name];
    const commands = vrf === undefined ? rule : (rule.inVrf ?? rule);
    const command = showCommand(commands[family], { ...values, vrf: vrf ?? DEFAULT_VRF });
    return { command, entries: parseListing(rule, command, await run(command)) };
  };
  const peerPrefixes = async (name: "received" | "sent", scope: PeerScope): Promise<readonly string[]> => {
    const { entries } = await list(name, scope, { peer: scope.peer });
    return [...new Set(entries.map(({ prefix }) => prefix))];
  };
  return {
    async routes(scope) {
      const paths = usablePaths(await list("routes", scope), protocols);
      return paths.filter(({ prefix }) => !LINK_LOCAL_OR_MULTICAST.test(prefix));
    },
    async known(scope) {
      const { entries } = await list("routes", scope);
      return [...new Set(entries.map(({ prefix }) => prefix))].filter((each) => !LINK_LOCAL_OR_MULTICAST.test(each));
    },
    async route(scope, prefix) {
      const paths = usablePaths(await list("route", scope, prefixValues(prefix)), protocols);
      return paths.filter((path) => path.prefix === prefix);
    },
    received: (scope) => peerPrefixes("received", scope),
    sent: (scope) => peerPrefixes("sent", scope),
  };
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
