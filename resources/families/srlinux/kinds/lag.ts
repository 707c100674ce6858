import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import type { LagSpec } from "../../../kinds/lag.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { numberLeaf, plainFields } from "../../../mapping/plain-fields.ts";
import { configSchema } from "../config.ts";
import { INTERFACE } from "../network.ts";

export const MEMBER_OF = "ethernet/aggregate-id";
const LAG_NAME = /^lag\d+$/u;
const PLAIN = plainFields({ minLinks: numberLeaf("min-links") });

export const lagCapability: Capability<LagSpec> = {
  read({ root }) {
    const ports = root.entries(INTERFACE);
    const members = new Map(
      ports.filter(({ key }) => LAG_NAME.test(key)).map(({ key }): [string, ConfigNode[]] => [key, []]),
    );
    for (const port of ports) members.get(port.value(MEMBER_OF) ?? "")?.push(port);
    return [...members].flatMap(([name, own]): (Found<LagSpec> | Unread)[] => {
      const lag = root.at(INTERFACE, name).at("lag");
      const nodes = [lag, ...own.map((port) => port.at(MEMBER_OF))];
      if (own.length === 0) return lag.exists() ? [{ name, nodes, reason: "it has no members" }] : [];
      return [
        {
          spec: { name, members: own.map(({ key }) => key), lacp: lacpOf(lag), ...PLAIN.read(lag) },
          nodes,
        },
      ];
    });
  },
  ensure({ root, spec, existing, providerConfig, dropped }) {
    if (!LAG_NAME.test(spec.name)) root.refuse("InvalidArgument", "name", "expected a name such as lag1");
    const lag = root.for("name").at(INTERFACE, spec.name).share().at("lag");
    if (existing === undefined || lag.exists()) lag.create();
    PLAIN.write(lag, spec);
    lag.set("member-speed", configSchema.parse(providerConfig).portSpeed);
    if (spec.lacp !== undefined) setLacp(lag.for("lacp"), spec.lacp);
    for (const name of spec.members) {
      const port = root.for("members").at(INTERFACE, name).share();
      const present = port.value(MEMBER_OF);
      if (present !== undefined && present !== spec.name)
        root.refuse("InvalidArgument", "members", `${name} is a member of ${present}; remove it from that LAG first`);
      else if (present === undefined && (port.exists("vlan-tagging") || port.entries("subinterface").length > 0))
        root.refuse("InvalidArgument", "members", `${name} has subinterfaces or vlan-tagging; delete them first`);
      else port.item(MEMBER_OF).set(MEMBER_OF, spec.name);
    }
    // Only a member may have a priority.
    for (const name of dropped("members")) root.at(INTERFACE, name).drop("ethernet/lacp-port-priority");
  },
  delete: ownedNodesOnly,
  notes: { members: "portSpeed gives member-speed" },
};

function lacpOf(lag: ConfigNode): LagSpec["lacp"] {
  if (lag.value("lag-type") !== "lacp") return "off";
  return lag.value("lacp/lacp-mode") === "PASSIVE" ? "passive" : "active";
}

function setLacp(lag: ConfigNode, lacp: NonNullable<LagSpec["lacp"]>): void {
  const isChanged = lacpOf(lag) !== lacp;
  if (isChanged || lag.exists("lag-type")) lag.set("lag-type", lacp === "off" ? "static" : "lacp");
  if (lacp !== "off" && (isChanged || lag.exists("lacp"))) lag.set("lacp/lacp-mode", lacp.toUpperCase());
  if (lacp === "off" && isChanged) lag.remove("lacp");
}
