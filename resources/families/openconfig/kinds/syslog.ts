import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type SyslogSpec, syslogKind } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { ownedEntry } from "../entries.ts";
import { foundAs, valuesAt, withoutModule } from "../found.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM, SOURCE, notes, serverEntry, onlyServers, byVrf, setSource, setVrf } from "../system.ts";

const PORT = "config/remote-port|arista-ports";

export const syslogCapability: Capability<SyslogSpec> = {
  read(request) {
    const remote = request.root.at(`${SYSTEM}/logging/remote-servers`);
    return byVrf(request, remote, remote.entries("remote-server")).map(([vrf, servers]) => {
      const fields = {
        servers: servers.map((each) => ({ address: each.key, port: common(valuesAt(each, PORT).map(Number)) })),
        severity: common(servers.map((each) => common(selectorsOf(each).map(severityOf)))),
        vrf,
        sourceAddress: common(servers.map((each) => each.value(SOURCE))),
      };
      return foundAs(syslogKind, named("", vrf), fields, servers);
    });
  },
  ensure({ root, spec, existing }) {
    const remote = root.at(`${SYSTEM}/logging/remote-servers`);
    for (const { address, port } of spec.servers) {
      const server = serverEntry(remote, "remote-server", "host", address);
      server.set(PORT, port);
      setSource(server, SOURCE, spec.sourceAddress);
      setVrf(root, server, spec.vrf);
      // A server that is added gets the severity of the others.
      const isKept = server.exists() && !server.isOwn;
      const severity = spec.severity ?? (isKept ? undefined : (existing?.spec?.severity ?? "informational"));
      if (severity === undefined || (severity === "informational" && !server.supports("selectors"))) continue;
      ownedEntry(server.for("severity"), "selectors/selector", { facility: "ALL", severity: severity.toUpperCase() });
      for (const other of selectorsOf(server)) if (severityOf(other) !== severity) other.for("severity").remove();
    }
  },
  exclusive(request) {
    onlyServers(request, "logging/remote-servers", "remote-server");
  },
  delete: ownedNodesOnly,
  notes,
};

/** Those for all facilities. */
function selectorsOf(server: ConfigNode): ConfigNode[] {
  return server.entries("selectors/selector").filter(({ key }) => withoutModule(key) === "ALL");
}

function severityOf(selector: ConfigNode): string | undefined {
  return selector.keys[1]?.toLowerCase();
}
