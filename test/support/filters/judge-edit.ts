/** Checks the product's answer for an edit against first-match evaluation of single packets and routes. */
import { familyOf, parseAddress } from "./addresses.ts";
import { boundaryPackets } from "./boundary-packets.ts";
import { boundaryRoutes, clausesOf, valuePicker } from "./boundary-routes.ts";
import { fateFrom, packetAction } from "./packet-action.ts";
import { packetRules } from "./packet-rules.ts";
import { claimsOf, contradictions } from "./product-answer.ts";
import { remembered } from "./remembered.ts";
import { chainAction, listsOf, routeAction } from "./route-action.ts";
import { rulesNamed, selectorAction } from "./selector-action.ts";
import { sessionFilters } from "./session-filters.ts";

const SAMPLES = 200;

/** `fateOf` is the reference. It returns undefined for a sample that it does not understand. */
function check(change, samples, fateOf) {
  const fates = samples.map((sample) => fateOf(sample));
  const claims = (change === undefined ? [] : claimsOf(change)).map((claim) => ({
    ...claim,
    real: fateOf(claim.example),
  }));
  const faultsAt = (sample, fate) => {
    if (change !== undefined) return contradictions(change, sample, fate);
    return fate === "same" ? [] : [`${JSON.stringify(sample)} is ${fate}, but nothing is reported`];
  };
  const wrongClaims = claims.filter(({ real, fate }) => real !== undefined && real !== fate);
  const faults = [
    ...wrongClaims.map(
      ({ example, text, real, fate }) => `${text}: ${JSON.stringify(example)} is ${real}, not ${fate}`,
    ),
    ...samples.flatMap((sample, at) => (fates[at] === undefined ? [] : faultsAt(sample, fates[at]))),
  ];
  return { faults, isComplete: [...fates, ...claims.map(({ real }) => real)].every(Boolean) };
}

/** Another filter has no family of its own, so it gets routes of the families that it names, or else of those in the answer. */
function familiesOf(filter, change) {
  if (/^(?:prefix|access) list/u.test(filter.kind)) return [filter.family];
  const clauses = filter.entries.flatMap((entry) => entry.clauses);
  const named = new Set(
    clauses.map(({ text }) => /^(?:match|set) (ip|ipv6) (?:address|next-hop)/u.exec(text)?.[1]).filter(Boolean),
  );
  if (named.size > 0) return [...named].map((word) => (word === "ip" ? "ipv4" : word));
  const answered = new Set(
    (change === undefined ? [] : claimsOf(change)).map(({ example }) => familyOf(example.prefix)),
  );
  return answered.size === 0 ? ["ipv4"] : [...answered];
}

/** An IOS access list that only a routing policy uses is reported as a filter of routes. */
const isAboutRoutes = (change) => change?.kind === "access-list";

function checkSelector(dice, versions, map, change) {
  const names = clausesOf([map]).flatMap(({ text }) => listsOf(text)?.names ?? []);
  // The list without a name is missing, and so adds a rule for all packets.
  const lists = [names.flatMap((name) => rulesNamed(versions[0], name)), rulesNamed(versions[0], "")];
  const otherValues = valuePicker(dice, versions[0]);
  const packets = boundaryPackets(dice, "ipv4", lists, SAMPLES).map((packet) => ({ ...packet, ...otherValues() }));
  const fateOf = (packet) => fateFrom(...versions.map((filters) => selectorAction(filters, map.name, packet)));
  return check(change, packets, fateOf);
}

function checkFilter(dice, versions, filter, answer) {
  const { platform } = versions[0];
  const kind = filter.kind.replaceAll(/\W/gu, " ");
  const change = answer.filters.find(
    (each) => each.name === filter.name && each.kind.replaceAll(/\W/gu, " ").endsWith(kind),
  );
  if (change?.isSelector) return checkSelector(dice, versions, filter, change);
  const routeFate = (route) => fateFrom(...versions.map((filters) => routeAction(filters, filter, route)));
  if (filter.kind !== "access list" || platform === "frr" || isAboutRoutes(change)) {
    const routes = familiesOf(filter, change).flatMap((family) =>
      boundaryRoutes(dice, family, versions, filter, SAMPLES),
    );
    return check(change, routes, routeFate);
  }
  const lists = versions.map((filters) =>
    packetRules(platform, filter.family, filters.get(filter.kind, filter.name, filter.family)),
  );
  const packetFate = (packet) => fateFrom(...lists.map((rules) => packetAction(rules, packet)));
  return check(change, boundaryPackets(dice, filter.family, lists, SAMPLES), packetFate);
}

function isSameSession(one, other) {
  const isSameChannel = ["vrf", "family", "direction"].every((field) => one[field] === other[field]);
  return isSameChannel && parseAddress(one.peer) === parseAddress(other.peer);
}

function checkSessions(dice, versions, filter, answer) {
  const routesOf = remembered((family) => boundaryRoutes(dice, family, versions, filter, SAMPLES));
  const sessions = sessionFilters(versions[0]).map((session) => ({
    ...session,
    at: answer.routing.findIndex((change) => change.sessions.some((each) => isSameSession(each, session))),
  }));
  const filtered = sessions.filter(({ chain, at, mayBeClosed }) => !mayBeClosed && (chain.length > 0 || at >= 0));
  const alike = Map.groupBy(filtered, ({ chain, family, at }) => JSON.stringify([chain, family, at]));
  return [...alike.values()].flatMap(([{ peer, direction, chain, family, at }]) => {
    const fateOf = (route) => fateFrom(...versions.map((filters) => chainAction(filters, chain, route)));
    return check(answer.routing[at], routesOf(family), fateOf).faults.map((fault) => `${peer} ${direction}: ${fault}`);
  });
}

/** `isComplete`: the reference understood every sample and example of the edited filter. */
export function judgeEdit(dice, before, { filter, after }, answer) {
  const { faults, isComplete } = checkFilter(dice, [before, after], filter, answer);
  return { faults: [...faults, ...checkSessions(dice, [before, after], filter, answer)], isComplete };
}
