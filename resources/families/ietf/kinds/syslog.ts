import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type SyslogSpec, syslogKind } from "../../../kinds/system.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { commonSource, sourceInterface } from "../interface.ts";
import { unsupported } from "../system.ts";

const REMOTE = "ietf-syslog:syslog/actions/remote";
const SELECTORS = "filter/facility-list";

export const syslogCapability: Capability<SyslogSpec> = {
  read({ root }) {
    const destinations = root.entries(`${REMOTE}/destination`).filter((each) => each.entries("udp/udp").length > 0);
    if (destinations.length === 0) return [];
    const servers = destinations
      .flatMap((each) => each.entries("udp/udp"))
      .map((each) => ({ address: each.key, port: each.number("port") }));
    const severities = new Set(destinations.map(severityOf));
    const spec = {
      servers,
      severity: severities.size === 1 ? [...severities][0] : undefined,
      sourceAddress: commonSource(root, destinations, "source-interface"),
    };
    return [checked(syslogKind, spec, destinations)];
  },
  ensure({ root, spec, existing }) {
    const remote = root.at(REMOTE).for("servers");
    for (const { address, port } of spec.servers) {
      const destination = destinationOf(remote, address).create();
      const present = destination.at("udp/udp", address).exists();
      destination.at("udp/udp", address).create().set("port", port);
      const severity = spec.severity ?? (present ? undefined : (existing?.spec?.severity ?? "informational"));
      if (severity !== undefined) {
        const name = severity === "informational" ? "info" : severity;
        for (const other of destination.entries(SELECTORS))
          if (other.key === "all" && other.keys[1] !== name) other.remove();
        destination.for("severity").at(SELECTORS, "all", name).create();
      }
      destination.set("source-interface", sourceInterface(root, spec.sourceAddress), "sourceAddress");
    }
  },
  exclusive({ root, spec }) {
    const remote = root.at(REMOTE);
    remote.exclusive(["destination"]);
    for (const { address } of spec.servers) destinationOf(remote, address).exclusive(["udp/udp"]);
  },
  delete: ownedNodesOnly,
  unsupported,
};

function destinationOf(remote: ConfigNode, address: string): ConfigNode {
  const present = remote.entries("destination").find((each) => each.at("udp/udp", address).exists());
  return remote.at("destination", present?.key ?? address);
}

const SEVERITIES = ["emergency", "alert", "critical", "error", "warning", "notice", "informational", "debug"] as const;

function severityOf(destination: ConfigNode): SyslogSpec["severity"] {
  const [selector, ...others] = destination.entries(SELECTORS);
  if (selector?.key !== "all" || others.length > 0 || selector.value("advanced-compare/compare") === "equals")
    return undefined;
  return SEVERITIES.find((each) => (each === "informational" ? "info" : each) === selector.keys[1]);
}
