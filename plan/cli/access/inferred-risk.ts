/** Finds the changes that may cut Tenure's session from the configuration alone, by the roles of its lines. */
import type { DataTree } from "../../../model/tree.ts";
import { isLoopbackAddress, prefixContains } from "../../../model/values/address-bits.ts";
import type { DeviceProfile } from "../../device/device-profile.ts";
import { type ManagementAccess, isOnOwnHost } from "../../management-path.ts";
import { type Gap, linesText } from "../order/gaps.ts";
import { type PlacedLine, distinctLines, pathOf } from "../placed-lines.ts";
import { type LineChoice, NetworkChange } from "../roles/network-change.ts";
import type { Block, Network } from "../roles/network.ts";
import { matchedLines } from "../roles/role-index.ts";
import { ifAllAreCut, linkThreats } from "./link-threats.ts";
import { harmfulWithNamed, permittedSources } from "./named-lines.ts";
import {
  type SessionEnd,
  type Threats,
  addressedPorts,
  leavesThrough,
  onlyRouteBack,
  routeThreats,
} from "./route-threats.ts";
import { NO_RISK, type SessionRisk, joinedRisks } from "./session-guard.ts";
import { addressFamily, lengthOf } from "./session-route.ts";

interface KnownSession extends ManagementAccess {
  /** The provider option `managementSource`. */
  readonly statedSource?: string | undefined;
}

const UNKNOWN_END =
  "Tenure connects to an address that no interface has (state it with tenure device set NAME --provider-option managementAddress=ADDRESS), so its session may use any of them";

export function inferredRisk(
  { roles, shell, options }: DeviceProfile,
  access: ManagementAccess,
  before: DataTree,
  after: DataTree,
  gaps: readonly Gap[] = [],
): SessionRisk {
  if (roles === undefined) return NO_RISK;
  const interrupted = gaps.flatMap(({ paths }) => paths);
  const change = new NetworkChange(roles, before, after, interrupted);
  const stated = (name: string): string | undefined =>
    typeof options?.[name] === "string" ? options[name] : undefined;
  const session = {
    ...access,
    address: stated("managementAddress") ?? access.address,
    statedSource: stated("managementSource"),
  };
  // A path that the device reports is more exact.
  const path = shell?.access === undefined ? pathRisk(change, session) : NO_RISK;
  // A gap in the rules for logins does not end an open session.
  return joinedRisks(path, loginRisk(new NetworkChange(roles, before, after), session));
}

/** Changes to terminal lines, SSH and AAA. */
function loginRisk(change: NetworkChange, session: KnownSession): SessionRisk {
  const { before, after } = change;
  const source = sourceOf(before, session);
  const logins: LineChoice = (side) => matchedLines(side.all("login"));
  const isLocalUser = after.all("user").some(({ value }) => value === session.user);
  const stopsAt = (line: PlacedLine): boolean => isLocalUser && after.has(line, "localFallback");
  return riskOf("Tenure logs in over SSH", {
    likely: harmfulWithNamed(change, logins, { source, stopsAt }),
    possible: harmfulWithNamed(change, logins, { source }),
  });
}

/** Changes to interfaces, VLANs and routes. */
function pathRisk(change: NetworkChange, session: KnownSession): SessionRisk {
  if (isLoopbackAddress(session.statedSource)) return NO_RISK;
  const { before } = change;
  const source = sourceOf(before, session);
  const family = addressFamily(source ?? session.address ?? "");
  const origins = permittedSources(before);
  const showsLogins = (): boolean => before.all("user").length + before.all("login").length > 0;
  // A session on the worker's own host needs no route.
  const guardsSessions = session.lacksTimer === true && !isOnOwnHost(session, showsLogins);
  const threatsTo = (port: Block): Threats => endThreats(change, { port, family, source, origins, guardsSessions });
  const ends = endsOf(before, session);
  const countsAll = guardsSessions || !isLoopbackAddress(session.address);
  if (ends.length === 0) return riskOf(UNKNOWN_END, guessedThreats(change, threatsTo, countsAll));

  const addresses = ends.flatMap((port) => addressLines(port, session));
  const routes = ends.flatMap((port) => onlyRouteBack(before, { port, family, source, origins }) ?? []);
  const carriers = [...addresses, ...routes];
  const threats = joined([{ likely: change.lost(addresses), possible: [] }, ...ends.map(threatsTo)]);
  return { ...riskOf(`Tenure's session ends at ${ends.map(({ name }) => name).join(" or ")}`, threats), carriers };
}

/** Behind NAT, every interface counts. At a loopback address, only the probable ones do, unless a lock-out would last. */
function guessedThreats(change: NetworkChange, threatsTo: (port: Block) => Threats, countsAll: boolean): Threats {
  const ports = addressedPorts(change.before);
  const all = joined(ports.map(threatsTo));
  if (countsAll) return all;
  const defaults = change.before.routes.filter(({ prefix }) => lengthOf(prefix) === 0);
  const svis = ports.filter((port) => port.has("svi"));
  const marked = ports.filter((port) => port.has("management") || defaults.some((route) => leavesThrough(route, port)));
  const probable = marked.length === 0 && svis.length === 1 ? svis : marked;
  return {
    likely: [...joined(probable.map(threatsTo)).likely, ...ifAllAreCut(svis.map((port) => linkThreats(change, port)))],
    possible: [...all.likely, ...all.possible],
  };
}

function endThreats(change: NetworkChange, end: SessionEnd): Threats {
  const { likely, possible } = routeThreats(change, end);
  return { likely: [...linkThreats(change, end.port, end.guardsSessions), ...likely], possible };
}

function endsOf({ ports }: Network, session: KnownSession): readonly Block[] {
  return [...ports.values()].filter((port) => addressLines(port, session).length > 0);
}

function addressLines(port: Block, { address }: KnownSession): readonly PlacedLine[] {
  if (address === undefined) return [];
  const isOwn = (own: string | undefined): boolean => own !== undefined && prefixContains(`${own}/128`, address);
  return matchedLines(port.all("address").filter(({ groups }) => isOwn(groups["address"])));
}

/** Where the device's address is translated, the worker's may be too. */
function sourceOf(network: Network, session: KnownSession): string | undefined {
  const isDirect = endsOf(network, session).length > 0 && !isLoopbackAddress(session.localAddress);
  return session.statedSource ?? (isDirect ? session.localAddress : undefined);
}

function joined(threats: readonly Threats[]): Threats {
  return { likely: threats.flatMap(({ likely }) => likely), possible: threats.flatMap(({ possible }) => possible) };
}

function riskOf(reason: string, { likely, possible }: Threats): SessionRisk {
  const named = distinctLines(likely.length > 0 ? likely : possible);
  if (named.length === 0) return NO_RISK;
  return { carriers: [], changed: likely.map(pathOf), message: `${reason}, and the plan changes ${linesText(named)}` };
}
