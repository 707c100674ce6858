/** References to interfaces. */
import { splitName } from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";

export const PORTS = "openconfig-interfaces:interfaces/interface";

export function requireInterface(root: ConfigNode, name: string): void {
  const { port, unit } = splitName(name);
  const entry = root.at(PORTS, port).require(`interface ${port}`, "config/name", "config/type");
  if (unit > 0) entry.at("subinterfaces/subinterface", unit).require(`interface ${name}`, "config/index");
}

export function referredInterface(parent: ConfigNode): string | undefined {
  const port = parent.value("interface-ref/config/interface");
  const unit = parent.number("interface-ref/config/subinterface") ?? 0;
  return port === undefined || unit === 0 ? port : `${port}.${String(unit)}`;
}

/** Addresses are on subinterface 0, so a reference names it if the port has one. */
export function referToInterface(root: ConfigNode, parent: ConfigNode, name: string): void {
  const { port, unit } = splitName(name);
  const config = parent.at("interface-ref/config");
  const subinterface = root.at(PORTS, port).at("subinterfaces/subinterface", unit);
  const namesUnit = referredInterface(parent) === name ? config.exists("subinterface") : subinterface.exists();
  config.share("interface", port);
  if (unit === 0 && !(namesUnit && config.supports("subinterface"))) return;
  config.share("subinterface", unit);
  subinterface.dependOn("", "config/index");
}
