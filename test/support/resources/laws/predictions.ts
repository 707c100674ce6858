/** Compares what a plan says about filters with what the independent evaluators do to the device's own nodes. */
import { filterChanges } from "../../../../services/filters/filter-changes.ts";
import { evaluateRoute } from "../routes/evaluate-route.ts";
import { NativeNode } from "../routes/native-node.ts";
import { ROUTES } from "../routes/random-routing.ts";

function fateBetween(passed: boolean, passes: boolean): string {
  return passed === passes ? "same" : passes ? "permitted" : "denied";
}

/** For a device with one ACL, at this crossing. */
export function mispredictedPackets(before, after, evaluator, crossing, packets): string[] {
  const [old, next] = [before, after].map((tree) => NativeNode.of(tree));
  const change = filterChanges(undefined, before, after).filters.find(({ usedBy }) => usedBy.length > 0);
  return packets.flatMap((packet) => {
    const fate = fateBetween(evaluator(old, crossing, packet), evaluator(next, crossing, packet));
    const predicted = change?.fateOf(packet) ?? "same";
    return predicted === fate ? [] : `${JSON.stringify(packet)}: ${fate}, not ${predicted}`;
  });
}

/** For the BGP routes of the peers' own IP versions. An unknown fate is not wrong. */
export function mispredictedRoutes(family: string, before, after, addresses: readonly string[]): string[] {
  const { routing } = filterChanges(undefined, before, after);
  const sessions = addresses.flatMap((peer) => ["import", "export"].map((direction) => ({ peer, direction })));
  return sessions.flatMap((session) => {
    const isIpv6 = session.peer.includes(":");
    const own = {
      peer: session.peer,
      family: isIpv6 ? "ipv6" : "ipv4",
      direction: session.direction === "import" ? "in" : "out",
    };
    const change = routing.find((each) =>
      each.sessions.some((one) => Object.keys(own).every((key) => one[key] === own[key])),
    );
    const routes = ROUTES.filter(({ protocol, prefix }) => protocol === "bgp" && prefix.includes(":") === isIpv6);
    return routes.flatMap((route) => {
      const [old, next] = [before, after].map((tree) => evaluateRoute(family, tree, session, route));
      const verdict = fateBetween(old !== "rejected", next !== "rejected");
      const fate = verdict === "same" && JSON.stringify(old) !== JSON.stringify(next) ? "modified" : verdict;
      const predicted = change?.fateOf({ prefix: route.prefix, asPath: route.path.join(" ") }) ?? "same";
      // An external peer gets no local preference, whatever the policy sets.
      const isRight = predicted === fate || predicted === "unknown" || (predicted === "modified" && fate === "same");
      return isRight ? [] : `${JSON.stringify(own)} ${route.prefix}: ${fate}, not ${predicted}`;
    });
  });
}
