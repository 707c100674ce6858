/**
 * The lines of syslog servers. The text after `host` is a key, so an edit replaces the line.
 *
 *     IOS        logging host ipv6 2001:DB8::1 vrf MGMT transport udp port 5514
 *     IOS 12     logging 192.0.2.1
 *     EOS        logging vrf MGMT host 192.0.2.1 5514 protocol tcp
 */
import { ipVersionOf } from "../../kinds/fields.ts";
import { plainAddress } from "../../kinds/notation.ts";
import { SYSLOG_PORT } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { clause, words } from "../../mapping/line-words.ts";
import { type Platform } from "./lines.ts";
import { spelledHost } from "./servers.ts";

export interface Destination {
  readonly address: string;
  readonly vrf: string | undefined;
  readonly port: number;
  /** The words that no field has, such as `session-id hostname`. */
  readonly options: string;
}

export interface LogHost extends Destination {
  readonly node: ConfigNode;
  readonly transport: string;
  readonly hasSeveralPorts: boolean;
}

const LISTS = ["logging-host", "logging-address", "logging-vrf-host"];

export function logHosts(root: ConfigNode, platform: Platform): LogHost[] {
  return LISTS.flatMap((list) => root.entries(list)).map((node) => logHostOf(node, platform));
}

export function logHostOf(node: ConfigNode, platform: Platform): LogHost {
  return platform === "ios" ? iosHost(node) : eosHost(node);
}

function iosHost(node: ConfigNode): LogHost {
  const [, host = "", vrf, rest = ""] = /^(?:fqdn ipv[46] |ipv6 )?(\S+)(?: vrf (\S+))?(.*)$/u.exec(node.key) ?? [];
  const [text = "", transport = "udp", port = SYSLOG_PORT] = / transport (\S+)(?: port (\d+))?/u.exec(rest) ?? [];
  const options = rest.replace(text, "").trim();
  return { node, address: plainAddress(host), vrf, port: Number(port), options, transport, hasSeveralPorts: false };
}

function eosHost(node: ConfigNode): LogHost {
  const [, host = "", numbers = "", rest = ""] = /^(\S+)((?: \d+(?= |$))*)(.*)$/u.exec(node.keys.at(-1) ?? "") ?? [];
  const [text = "", transport = "udp"] = / protocol (\S+)/u.exec(rest) ?? [];
  const ports = numbers.split(" ").slice(1).map(Number);
  return {
    node,
    address: plainAddress(host),
    vrf: node.keys.length > 1 && node.key !== "default" ? node.key : undefined,
    port: ports[0] ?? SYSLOG_PORT,
    options: rest.replace(text, "").trim(),
    transport,
    hasSeveralPorts: ports.length > 1,
  };
}

/** The line for a UDP server, as the device would print it. */
export function logHostLine(
  root: ConfigNode,
  { address, vrf, port, options }: Destination,
  platform: Platform,
): ConfigNode {
  const ownPort = port === SYSLOG_PORT ? undefined : String(port);
  if (platform === "eos") {
    const text = words(address, ownPort, options);
    return vrf === undefined ? root.at("logging-host", text) : root.at("logging-vrf-host", vrf, text);
  }
  const host = words(ipVersionOf(address) === "ipv6" && "ipv6", spelledHost(address, platform));
  const text = words(host, clause("vrf", vrf), clause("transport udp port", ownPort), options);
  const omitsKeyword = root.entries("logging-address").length > 0 || root.value("version")?.startsWith("12.") === true;
  return root.at(omitsKeyword && text === address ? "logging-address" : "logging-host", text);
}

/** Allows only the resource's servers in its VRF. */
export function claimLogHosts(root: ConfigNode, vrf: string | undefined, platform: Platform): void {
  if (platform === "ios") root.exclusive(["logging-host"], { leaf: "host", after: "vrf", values: [vrf ?? ""] });
  if (vrf === undefined) root.exclusive([platform === "ios" ? "logging-address" : "logging-host"]);
  else root.exclusive(["logging-vrf-host"], { leaf: "vrf", values: [vrf] });
}
