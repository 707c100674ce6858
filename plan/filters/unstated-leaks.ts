/** The predicted leaks that a request must state. Routes between managed devices do not leak. */
import { PrefixNames, readPrefixName, statedName } from "../state/prefix-names.ts";
import { DEFAULT_ROUTES, type ForeignAggregate, type Leak } from "../state/predict-leaks.ts";
import { isPeerAmong } from "../state/reach.ts";
import { statedOn } from "../state/stated-losses.ts";
import { keyParts } from "../state/totals.ts";
import { namesText } from "../text/value-text.ts";
import type { UnstatedLoss } from "./route-warnings.ts";

export interface DeviceLeaks {
  readonly name: string;
  readonly leaks?: readonly Leak[] | undefined;
  readonly aggregates?: readonly ForeignAggregate[] | undefined;
  /** The addresses of its managed neighbors. */
  readonly managed: readonly string[];
  /** The sessions whose documents say `allRoutes`. That states the routes of a new session or address family. */
  readonly open?: readonly string[];
}

export function unstatedLeaks(device: DeviceLeaks, expectGain: readonly string[] | undefined): readonly UnstatedLoss[] {
  const stated = statedOn(device.name, expectGain);
  return [...unstatedSessions(device, stated), ...unstatedAggregates(device, stated)];
}

function unstatedSessions(device: DeviceLeaks, stated: readonly string[]): UnstatedLoss[] {
  const { name, leaks = [], managed, open = [] } = device;
  const isForeign = (session: string): boolean => !isPeerAmong(managed, session);
  const isStated = ({ session, routes, sources, prefix }: Leak): boolean =>
    stated.includes(session) ||
    ((sources ?? prefix) !== undefined && open.includes(session)) ||
    (prefix !== undefined && new PrefixNames(stated).has(prefix, keyParts(session).vrf)) ||
    (routes === "a default route" && stated.includes(defaultRouteOf(session)));
  return leaks
    .filter((leak) => isForeign(leak.session) && (leak.sources?.some(isForeign) ?? true) && !isStated(leak))
    .map(({ session, routes, prefix }) => {
      const sent = prefix === undefined ? routes : `${routes} ${prefix}`;
      const { name: peer, vrf } = keyParts(session);
      return {
        problem: `${name} would advertise ${sent} to the external peer ${session}`,
        statements: [statedName(prefix ?? peer, vrf)],
        isGain: true,
      };
    });
}

function unstatedAggregates(
  { name, aggregates = [], managed }: DeviceLeaks,
  stated: readonly string[],
): UnstatedLoss[] {
  const named = new PrefixNames(stated);
  return aggregates.flatMap((aggregate) => {
    const { prefix, vrf } = readPrefixName(aggregate.name);
    if (named.has(prefix, vrf) || aggregate.sources.some((session) => isPeerAmong(managed, session))) return [];
    return {
      problem: `${name} would originate ${prefix}, although its routes all come from ${namesText(aggregate.sources)}`,
      statements: [statedName(prefix, vrf)],
      isGain: true,
    };
  });
}

function defaultRouteOf(session: string): string {
  return DEFAULT_ROUTES[session.includes(":") ? "ipv6" : "ipv4"];
}
