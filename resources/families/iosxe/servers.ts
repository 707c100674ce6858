/** What NTP, DNS and Syslog share. */
import type { ResourceRequest } from "../../family.ts";
import { IP_VERSIONS, ipVersionOf } from "../../kinds/fields.ts";
import type { NtpSpec, SyslogSpec } from "../../kinds/system.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { sourceAddressOf } from "./native.ts";
import { requireVrf } from "./network.ts";

/** The default VRF, then the entries of the list `vrf`. */
export function perVrf(parent: ConfigNode): { readonly vrf: string | undefined; readonly node: ConfigNode }[] {
  return [{ vrf: undefined, node: parent }, ...parent.entries("vrf").map((node) => ({ vrf: node.key, node }))];
}

export function inVrf(parent: ConfigNode, vrf: string | undefined): ConfigNode {
  return vrf === undefined ? parent : parent.at("vrf", vrf);
}

/** With the address families of these servers. A host name may resolve to either. */
export function requireServerVrf(
  root: ConfigNode,
  vrf: string,
  servers: readonly { readonly address: string }[],
): ConfigNode {
  const versions = servers.flatMap(({ address }) => (/^[\d.]+$|:/u.test(address) ? ipVersionOf(address) : IP_VERSIONS));
  return requireVrf(root, vrf, [...new Set(versions)]);
}

/** The address of a source interface in the IP version of the servers, if it has one. */
export function sourceFor(
  root: ConfigNode,
  name: string | undefined,
  servers: readonly { readonly address: string }[],
): string | undefined {
  const [ipv4, ipv6] = [sourceAddressOf(root, name, "ipv4"), sourceAddressOf(root, name, "ipv6")];
  return servers.every(({ address }) => ipVersionOf(address) === "ipv6") ? (ipv6 ?? ipv4) : (ipv4 ?? ipv6);
}

/** The device stores the interface, and picks the address itself. */
export function warnOfOtherSource(
  { root, spec, present, dropped }: ResourceRequest<NtpSpec> | ResourceRequest<SyslogSpec>,
  name: string,
): void {
  const staying = present?.spec?.servers.filter(({ address }) => !dropped("servers").includes(address)) ?? [];
  const used = sourceFor(root, name, [...spec.servers, ...staying]);
  if (used !== spec.sourceAddress)
    root.deviates(
      "sourceAddress",
      `the source is interface ${name}, whose address for these servers is ${used ?? "unknown"}`,
    );
}
