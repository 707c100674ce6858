import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { SyslogSpec } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM, notes, clientVrf, client } from "../system.ts";

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const logging = root.at(`${SYSTEM}/logging`);
    const nodes = logging.entries("remote-server").filter(isUdp);
    const spec = {
      servers: nodes.map((server) => ({ address: server.key, port: server.number("remote-port") })),
      severity: common(nodes.map((server) => severityOf(logging, server).value(""))) as SyslogSpec["severity"],
      vrf: clientVrf(root, logging),
      sourceAddress: common(nodes.map((server) => server.value("source-address"))),
    };
    return nodes.length > 0 ? [{ spec, nodes }] : [];
  },
  ensure({ root, spec, existing }) {
    const logging = root.at(`${SYSTEM}/logging`);
    const hasNew = spec.servers.some(({ address }) => !logging.at("remote-server", address).exists());
    if (hasNew || spec.vrf !== undefined || logging.exists("network-instance")) client(root, "logging", spec.vrf);
    for (const { address, port } of spec.servers) {
      const server = logging.for("servers").at("remote-server", address).create();
      if (!isUdp(server))
        root.refuse("InvalidArgument", "servers", `${address} is configured for TCP; delete it first`);
      server.set("remote-port", port);
      server.set("source-address", spec.sourceAddress, "sourceAddress");
      // A server without a severity receives nothing.
      const fallback = server.exists() ? undefined : (existing?.spec?.severity ?? "informational");
      severityOf(logging, server).set("", spec.severity ?? fallback, "severity");
    }
  },
  exclusive({ root }) {
    root.exclusive([`${SYSTEM}/logging/remote-server`]);
  },
  delete: ownedNodesOnly,
  notes: { ...notes, severity: "for the subsystem facility" },
};

function isUdp(server: ConfigNode): boolean {
  return server.value("transport") !== "tcp";
}

function severityOf(logging: ConfigNode, server: ConfigNode): ConfigNode {
  return server.at("facility", logging.value("subsystem-facility") ?? "local6").at("priority/match-above");
}
