import { grouped } from "../../../../model/grouped.ts";
import { type Capability, type Found, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { SYSLOG_PORT, type Severity, type SyslogSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { SEVERITY_KEYWORDS, replacedServer } from "../../../mapping/log-severity.ts";
import { refuseTransport, unreadServer } from "../../../mapping/servers.ts";
import { unreadFields } from "../../../mapping/unread-fields.ts";
import { clause } from "../../../mapping/line-words.ts";
import { type Platform, refuseUnmatched, unmatchedLines, unmatchedReason } from "../lines.ts";
import { type LogHost, claimLogHosts, logHostLine, logHostOf, logHosts } from "../log-hosts.ts";
import { isAddress, requireServerVrf, sourceAddressOf, sourceInterface } from "../servers.ts";

type Request = ResourceRequest<SyslogSpec>;

const TRAP = "logging-trap";
const OTHER_TRAP = /^logging trap /u;
const OTHER_SOURCE = /^logging (?:vrf \S+ )?(?:source|local)-interface /u;
const OTHER_HOST = /^logging (?:(?:vrf \S+ )?host |\d+\.\d)/u;

export function syslogCapability(platform: Platform): Capability<SyslogSpec> {
  return {
    read: ({ root }) => readSyslog(root, platform),
    ensure(request) {
      const { root, spec } = request;
      const off = offLine(root);
      if (off !== undefined) root.refuse("InvalidArgument", "servers", `"${off}" stops all messages; delete it first`);
      requireServerVrf(request, platform);
      for (const server of spec.servers) setHost(request, server, platform);
      setSeverity(request, platform);
      setSource(request, platform);
    },
    exclusive({ root, spec }) {
      claimLogHosts(root, spec.vrf, platform);
    },
    delete: ownedNodesOnly,
    notes: {
      sourceAddress: "as its interface",
      severity: "for all servers of the device",
      ...(platform === "ios" && { servers: "no host names" }),
    },
  };
}

/** The line with which the device sends nothing to its servers. */
function offLine(root: ConfigNode): string | undefined {
  return root.exists("no-logging-trap") ? "no logging trap" : unmatchedLines(root, /^no logging on$/u)[0]?.key;
}

function readSyslog(root: ConfigNode, platform: Platform): (Found<SyslogSpec> | Unread)[] {
  const off = offLine(root);
  const plain: LogHost[] = [];
  const unread: Unread[] = unmatchedLines(root, OTHER_HOST).map((line) =>
    unreadServer(
      line,
      line.key.replace(/^logging (?:vrf \S+ )?(?:host )?/u, ""),
      undefined,
      "the profile has no pattern for it",
    ),
  );
  for (const host of logHosts(root, platform)) {
    const reason = obstacleOf(host, plain);
    if (reason === undefined) plain.push(host);
    else unread.push(unreadServer(host.node, host.address, host.vrf, reason));
  }
  const objects = [...grouped(plain, ({ vrf }) => vrf ?? "").values()].map((hosts): Found<SyslogSpec> | Unread => {
    const vrf = hosts[0]?.vrf;
    if (off === undefined) return readServers(root, vrf, hosts, platform);
    return { ...named("", vrf), nodes: hosts.map(({ node }) => node), reason: `"${off}" stops all messages` };
  });
  return [...objects, ...unread];
}

/** The kind has one UDP port for each address. */
function obstacleOf(host: LogHost, earlier: readonly LogHost[]): string | undefined {
  if (host.transport !== "udp") return `it uses ${host.transport.toUpperCase()}`;
  const isRepeated = earlier.some(({ address, vrf }) => address === host.address && vrf === host.vrf);
  return isRepeated || host.hasSeveralPorts ? "it has several UDP ports" : undefined;
}

function readServers(
  root: ConfigNode,
  vrf: string | undefined,
  hosts: readonly LogHost[],
  platform: Platform,
): Found<SyslogSpec> {
  const servers = hosts.map(({ address, port }) => ({ address, port }));
  const source = sourceLeaf(root, vrf, platform).value("");
  const unmatchedSource = unmatchedReason(root, OTHER_SOURCE);
  const sourceAddress = unmatchedSource === undefined ? sourceAddressOf(root, source, servers) : undefined;
  const severity = severityOf(root);
  const options = hosts.map((host) => host.options).find(Boolean);
  const hasName = platform === "ios" && hosts.some(({ address }) => !isAddress(address));
  return {
    spec: { servers, severity, vrf, sourceAddress },
    nodes: hosts.map(({ node }) => node),
    unportable: hasName ? "a server has a host name" : options && `no field has the option "${options}" of a server`,
    ...unreadFields({
      severity: severity === undefined && (unmatchedReason(root, OTHER_TRAP) ?? "its level is unknown"),
      sourceAddress:
        unmatchedSource ?? (sourceAddress === undefined && source && `its source ${source} has no fixed address`),
    }),
  };
}

/** A changed line keeps the other options of the server, or of the one that it replaces. */
function setHost(request: Request, { address, port }: SyslogSpec["servers"][number], platform: Platform): void {
  const { spec, previous, present } = request;
  const root = request.root.for("servers");
  // The put may hide a line that it replaces.
  const before = (present?.nodes ?? []).map((node) => logHostOf(node, platform));
  const lines = [...before, ...logHosts(root, platform)].filter(
    (host) => host.address === address && host.vrf === spec.vrf,
  );
  const old = lines.find(({ transport }) => transport === "udp");
  if (old === undefined && lines[0] !== undefined) refuseTransport(root, address, lines[0].transport);
  if (old === undefined && platform === "ios" && !isAddress(address))
    root.refuse("InvalidArgument", "servers", `IOS would store the address of ${address}; give that address`);
  const model = old ?? before.find((host) => host.address === replacedServer(request));
  const statedPort = previous?.servers.find((each) => each.address === model?.address)?.port !== undefined;
  const wanted = port ?? (statedPort ? undefined : model?.port) ?? SYSLOG_PORT;
  const oldLine = old?.node.sameIn(root).for("servers").item();
  if (old?.port === wanted) {
    oldLine?.create();
    return;
  }
  oldLine?.remove();
  logHostLine(root, { address, vrf: spec.vrf, port: wanted, options: model?.options ?? "" }, platform)
    .create()
    .item();
}

function severityOf(root: ConfigNode): Severity | undefined {
  if (unmatchedLines(root, OTHER_TRAP).length > 0) return undefined;
  const text = root.value(TRAP) ?? "informational";
  return SEVERITY_KEYWORDS.find(([, keyword], number) => keyword === text || String(number) === text)?.[0];
}

function setSeverity({ root, spec, existing }: Request, platform: Platform): void {
  const { severity } = spec;
  if (severity === undefined) return;
  const leaf = root.for("severity").at(TRAP);
  const present = severityOf(root);
  refuseUnmatched(root, OTHER_TRAP, "severity");
  if (severity === present) {
    if (leaf.exists()) leaf.share("", leaf.value(""));
    return;
  }
  if (logHosts(root, platform).some(({ vrf }) => vrf !== spec.vrf))
    root.warn("severity", "the device has one severity, so this also changes it for the servers of other VRFs");
  if (severity !== "informational") leaf.share("", SEVERITY_KEYWORDS.find(([each]) => each === severity)?.[1]);
  else if (existing !== undefined) leaf.remove();
  else {
    const message = `the device has one severity for all servers; give its present one, ${present ?? "unknown"}`;
    root.refuse("InvalidArgument", "severity", message);
  }
}

/** On IOS the key of the line is its end, such as `vrf MGMT`. */
function sourceLine(root: ConfigNode, vrf: string | undefined, platform: Platform): ConfigNode {
  if (platform === "ios") return root.at("logging-source-interface", clause("vrf", vrf) ?? "");
  return vrf === undefined ? root.at("logging-source-interface") : root.at("logging-vrf-source-interface", vrf);
}

function sourceLeaf(root: ConfigNode, vrf: string | undefined, platform: Platform): ConfigNode {
  const line = sourceLine(root, vrf, platform);
  return line.keys.length === 0 ? line : line.at("port|value");
}

function setSource(request: Request, platform: Platform): void {
  const { vrf } = request.spec;
  const root = request.root.for("sourceAddress");
  const source = sourceInterface(request, sourceLeaf(root, vrf, platform).value(""), platform);
  if (source === undefined) return;
  refuseUnmatched(root, OTHER_SOURCE, "sourceAddress");
  const line = sourceLine(root, vrf, platform);
  // The line cannot exist without its interface.
  if (line.keys.length > 0) line.create("subtree");
  sourceLeaf(root, vrf, platform).set("", source);
}
