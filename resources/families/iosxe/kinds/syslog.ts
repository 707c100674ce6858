import { type Capability, type ResourceRequest, type Unread, ownedNodesOnly } from "../../../family.ts";
import { IP_VERSIONS, type IpVersion, ipVersionOf } from "../../../kinds/fields.ts";
import { plainAddress } from "../../../kinds/notation.ts";
import { SYSLOG_PORT, type Severity, type SyslogSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { SEVERITY_KEYWORDS, replacedServer } from "../../../mapping/log-severity.ts";
import { unreadServer } from "../../../mapping/servers.ts";
import { interfaceWith, native } from "../native.ts";
import { sourceFor, warnOfOtherSource, requireServerVrf } from "../servers.ts";
import { keep } from "../values.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

interface Host {
  readonly entry: ConfigNode;
  readonly address: string;
  readonly vrf: string | undefined;
  readonly ports: readonly number[];
}

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const logging = native(root).at("logging");
    const all = udpHosts(logging);
    const unread = otherHosts(logging);
    if (all.length === 0 && logging.exists("trap/severity"))
      return [{ name: "", nodes: [logging.at("trap")], reason: "it has a severity but no UDP server" }, ...unread];
    const found = [...new Set(all.map(({ vrf }) => vrf))].map((vrf) => {
      const hosts = all.filter((host) => host.vrf === vrf);
      const servers = [...new Map(hosts.map(({ address, ports }) => [address, { address, port: ports[0] }])).values()];
      const source = sourceOf(logging, vrf)?.name;
      const sourceAddress = sourceFor(root, source, servers);
      const spec = { servers, severity: severityOf(logging), vrf, sourceAddress };
      return unreadIfAbsent(
        { spec, nodes: hosts.map(({ entry }) => entry) },
        { sourceAddress: source && `its source ${source} has no fixed address` },
      );
    });
    return [...found, ...unread];
  },
  ensure(request) {
    const { root, spec } = request;
    const logging = native(root).at("logging");
    if (spec.vrf !== undefined) requireServerVrf(root, spec.vrf, spec.servers);
    for (const server of spec.servers) setHost(logging.for("servers"), server, request);
    setSeverity(logging.for("severity"), request);
    if (spec.sourceAddress !== undefined) setSource(request, spec.sourceAddress);
  },
  exclusive({ root, spec: { vrf } }) {
    const lists = IP_VERSIONS.flatMap((version) =>
      [false, true].map((hasTransport) => hostList(version, vrf !== undefined, hasTransport)),
    );
    native(root)
      .at("logging")
      .exclusive(lists, vrf === undefined ? undefined : { leaf: "vrf|vrf-name", values: [vrf] });
  },
  delete: ownedNodesOnly,
  notes: { sourceAddress: "as its interface", severity: "for all servers of the device" },
};

/** There is one list for each combination of IP version, VRF and transport. */
function hostList(version: IpVersion, hasVrf: boolean, hasTransport: boolean): string {
  const list = `${version}-host${hasVrf ? "-vrf" : ""}${hasTransport ? "-transport" : ""}-list`;
  return version === "ipv6" ? `host/ipv6/${list}` : `host/${list}`;
}

function allHosts(logging: ConfigNode): ConfigNode[] {
  const lists = IP_VERSIONS.flatMap((version) =>
    [false, true].flatMap((hasVrf) => [hostList(version, hasVrf, false), hostList(version, hasVrf, true)]),
  );
  return lists.flatMap((list) => logging.entries(list));
}

function udpHosts(logging: ConfigNode): Host[] {
  return allHosts(logging)
    .map((entry) => {
      const ports = ["port-config", "port"].flatMap((list) => entry.entries(`transport/udp/${list}`));
      const hasDefault = !entry.name.includes("transport") || entry.exists("transport/udp/default-port");
      return {
        entry,
        address: plainAddress(entry.key),
        vrf: entry.keys[1],
        ports: [...ports.map(({ key }) => Number(key)), ...(hasDefault ? [SYSLOG_PORT] : [])],
      };
    })
    .filter(({ ports }) => ports.length > 0);
}

/** The destinations besides one UDP port for each address. */
function otherHosts(logging: ConfigNode): Unread[] {
  const seen = new Set<string>();
  const repeated = udpHosts(logging).filter(({ address, vrf, ports }) => {
    const count = seen.size;
    return seen.add(`${address} ${vrf ?? ""}`).size === count || new Set(ports).size > 1;
  });
  return [
    ...allHosts(logging).flatMap((host) =>
      host
        .at("transport")
        .children()
        .filter(({ name }) => name !== "udp")
        .map(({ name }) => unreadServer(host, host.key, host.keys[1], `it uses ${name.toUpperCase()}`)),
    ),
    ...repeated.map(({ entry, address, vrf }) => unreadServer(entry, address, vrf, "it has several UDP ports")),
    ...IP_VERSIONS.flatMap((version) => logging.entries(`host/fqdn/${version}`)).map((host) =>
      unreadServer(host, host.key, undefined, "it is in the list fqdn"),
    ),
    ...[logging.at("hostip")]
      .filter((leaf) => leaf.exists() && allHosts(logging).every(({ key }) => key !== leaf.value("")))
      .map((leaf) => unreadServer(leaf, leaf.value("") ?? "", undefined, "it is in the leaf hostip")),
  ];
}

function setHost(
  logging: ConfigNode,
  server: SyslogSpec["servers"][number],
  request: ResourceRequest<SyslogSpec>,
): void {
  const { address } = server;
  const {
    spec: { vrf },
    previous,
    present: object,
  } = request;
  const earlierPort = previous?.servers.find((each) => each.address === address)?.port;
  const port = server.port ?? (earlierPort === undefined ? undefined : SYSLOG_PORT);
  const hosts = udpHosts(logging).filter((host) => host.address === address && host.vrf === vrf);
  const present = hosts.find(({ ports }) => port === undefined || ports.includes(port));
  if (present !== undefined) {
    present.entry.create();
    for (const { entry } of hosts) entry.item();
    const transport = present.entry.at("transport");
    for (const other of transport.children()) if (other.name !== "udp") other.disown();
    for (const each of transport.at("udp").children()) {
      const number = each.name === "default-port" ? SYSLOG_PORT : Number(each.key);
      if (number === port) keep(each);
      else if (number !== earlierPort) each.disown();
    }
    if (hosts.flatMap(({ ports }) => ports).length > 1) logging.deviates("servers.port");
    return;
  }
  const hasPort = port !== undefined && port !== SYSLOG_PORT;
  const list = hostList(ipVersionOf(address), vrf !== undefined, hasPort);
  const entry = logging
    .at(list, ...(vrf === undefined ? [address] : [address, vrf]))
    .create()
    .item();
  const earlier = (of: string | undefined): ConfigNode | undefined =>
    object?.nodes?.find(({ key }) => plainAddress(key) === of);
  entry.succeeds(earlier(address) ?? earlier(replacedServer(request)));
  for (const host of hosts) if (host.entry.name !== entry.name) host.entry.remove();
  if (!hasPort) return;
  const ports = hosts.find((host) => host.entry.name === entry.name)?.ports ?? [];
  const unstated = ports.filter((each) => each !== earlierPort);
  // A document without an earlier port is meant to replace a server's only port.
  if (unstated.length > (earlierPort === undefined ? 1 : 0))
    logging.warn("servers", `${address} loses its other UDP ports: ${unstated.join(", ")}`);
  const udp = entry.at("transport/udp").only();
  if (udp.supports("port-config")) udp.at("port-config", port).create();
  else udp.set("port", port);
}

function severityOf(logging: ConfigNode): Severity | undefined {
  const text = logging.value("trap/severity") ?? "informational";
  return SEVERITY_KEYWORDS.find(([, keyword], number) => keyword === text || String(number) === text)?.[0];
}

function setSeverity(logging: ConfigNode, { spec, existing }: ResourceRequest<SyslogSpec>): void {
  const leaf = logging.at("trap/severity");
  const present = severityOf(logging);
  if (spec.severity === undefined) return;
  if (spec.severity !== present && udpHosts(logging).some(({ vrf }) => vrf !== spec.vrf))
    logging.warn("severity", "the device has one severity, so this also changes it for the servers of other VRFs");
  if (spec.severity === present) {
    if (leaf.exists()) leaf.share("", leaf.value(""));
  } else if (spec.severity !== "informational")
    leaf.share("", SEVERITY_KEYWORDS.find(([severity]) => severity === spec.severity)?.[1]);
  else if (existing === undefined) {
    const message = `the device has one severity for all servers; give its present one, ${present ?? "unknown"}`;
    logging.refuse("InvalidArgument", "severity", message);
  }
  // IOS does not show the default level in its configuration.
  else logging.remove(logging.at("trap").children().length > 1 ? "trap/severity" : "trap");
}

function sourceOf(logging: ConfigNode, vrf: string | undefined): { name: string; node: ConfigNode } | undefined {
  const conf = logging.at("source-interface-conf");
  const node = vrf === undefined ? conf.at("interface-name-non-vrf") : conf.at("source-interface-vrf", vrf);
  const name = node.value(vrf === undefined ? "" : "interface-name");
  if (name !== undefined) return { name, node };
  const entry = logging.entries("source-interface").find((each) => each.value("vrf") === vrf);
  return entry && { name: entry.key, node: entry };
}

function setSource(request: ResourceRequest<SyslogSpec>, address: string): void {
  const [{ root }, { vrf }] = [request, request.spec];
  const logging = native(root).for("sourceAddress").at("logging");
  const present = sourceOf(logging, vrf);
  const source = interfaceWith(root, address, { field: "sourceAddress", vrf, present: present?.name });
  if (source === undefined) return;
  warnOfOtherSource(request, source);
  if (present?.name === source) {
    keep(present.node);
    return;
  }
  if (present?.node.name === "source-interface") present.node.remove();
  if (!logging.supports("source-interface-conf")) logging.at("source-interface", source).create().set("vrf", vrf);
  else if (vrf === undefined) logging.set("source-interface-conf/interface-name-non-vrf", source);
  else logging.at("source-interface-conf/source-interface-vrf", vrf).create().set("interface-name", source);
}
