import type { ResourceRequest } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";

export function native(root: ConfigNode): ConfigNode {
  return root.at("Cisco-IOS-XE-native:native");
}

/** Routers and switches advertise the same switchport nodes, so the modules do not tell them apart. */
export function isSwitch({ root, providerConfig }: ResourceRequest<unknown>): boolean {
  const { platform } = configSchema.parse(providerConfig);
  return platform === undefined ? native(root).entries("switch").length > 0 : platform === "switch";
}

/** The model has one list for each type of interface, keyed by the rest of the name. */
export function typeAndNumber(name: string): readonly [type: string, number: string] {
  const [, type = "", number = ""] = /^([A-Za-z-]+)(\d.*)$/u.exec(name) ?? [];
  return [type === "Port-channel" && number.includes(".") ? "Port-channel-subinterface/Port-channel" : type, number];
}

/** IOS-XE takes a source interface where other families take a source address. */
export function interfaceWith(root: ConfigNode, address: string | undefined, field: string): string | undefined {
  if (address === undefined) return undefined;
  const interfaces = native(root).for(field).at("interface");
  const port = [...interfaces.entries(""), ...interfaces.entries("Port-channel-subinterface")].find(
    (each) =>
      each.value("ip/address/primary/address") === address ||
      each.entries("ipv6/address/prefix-list").some(({ key }) => key.toLowerCase().startsWith(`${address}/`)),
  );
  if (port === undefined) interfaces.waitFor(`an interface with primary address ${address}`);
  port?.dependOn("");
  return port && `${port.path.at(-1)?.name ?? ""}${port.key}`;
}
