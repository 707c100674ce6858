/** Rules for the addresses of an interface that hold on several families. */
import { compareText } from "../../model/compare-text.ts";
import type { ResourceRequest } from "../family.ts";
import { type IpVersion, IP_VERSIONS, splitPrefix } from "../kinds/fields.ts";
import type { InterfaceSpec } from "../kinds/interface.ts";
import { addressBits, prefixContains } from "../../model/values/address-bits.ts";
import type { ConfigNode } from "./config-node.ts";

type Request = ResourceRequest<InterfaceSpec>;

export const MIXED_MTUS = "it has different MTUs for IPv4 and IPv6";

const addressOf = (prefix: string): string => splitPrefix(prefix).address;

/** A document that only adds addresses does not displace a primary address that it never listed. */
export function keepsPrimary({ spec, exclusive, dropped }: Request, primary: string | undefined): boolean {
  if (exclusive !== false || primary === undefined) return false;
  return ![...spec.ipv4, ...dropped("ipv4")].map(addressOf).includes(addressOf(primary));
}

/** For a list `address` in which the primary address is the one so marked, else the lowest. */
export function primaryFirst(ip: ConfigNode): ConfigNode[] {
  const rank = (entry: ConfigNode): string => (entry.exists("primary") ? "" : addressBits(addressOf(entry.key)));
  return ip.entries("address").sort((a, b) => compareText(rank(a), rank(b)));
}

/** Marks the primary address in such a list, unless it is so anyway. `listed` are the entries of the document. */
export function markPrimary(request: Request, ip: ConfigNode, listed: readonly ConfigNode[]): void {
  const [first] = listed;
  const all = primaryFirst(ip);
  const [present] = all;
  if (first === undefined) return;
  const bits = ({ key }: ConfigNode): string => addressBits(addressOf(key));
  const isOutranked = (entry: ConfigNode): boolean =>
    listed.some((each) => each.exists("primary") || bits(each) < bits(entry));
  if (present !== undefined && keepsPrimary(request, present.key)) {
    if (isOutranked(present)) present.share("primary", true);
    return;
  }
  const others = all.filter(({ key }) => key !== first.key);
  if (listed.length === 1 && (request.exclusive !== false || others.length === 0)) {
    if (first.exists("primary") && !first.at("primary").isUnowned) first.set("primary", true);
    return;
  }
  if (present?.key === first.key && !isOutranked(first)) return;
  first.set("primary", true);
  if (present?.key !== first.key) for (const other of others) if (other.exists("primary")) other.remove("primary");
}

/** A virtual address stays when an address changes, but works only inside a subnet of the interface. */
export function warnOfVirtualAddresses(request: Request, valuesIn = virtualAddresses): void {
  const { root, spec, present, dropped } = request;
  const [entry] = present?.nodes ?? [];
  for (const version of IP_VERSIONS) {
    const [gone, added] = [dropped(version), newAddresses(request, version)];
    if (entry === undefined || gone.length === 0 || added.length === 0) continue;
    const isIn = (prefixes: readonly string[], address: string): boolean =>
      prefixes.some((prefix) => prefixContains(prefix, address));
    const outside = valuesIn(entry).filter((address) => isIn(gone, address) && !isIn(spec[version], address));
    if (outside.length > 0)
      root.warn(version, `the virtual address ${outside.join(", ")} is outside ${added.join(", ")}; change it too`);
  }
}

function virtualAddresses(node: ConfigNode): string[] {
  return /^virtual-\S*address$/u.test(node.name)
    ? [node.value("") ?? node.key]
    : node.children().flatMap(virtualAddresses);
}

/** `entries` are in an exclusive list, but `read` does not give them, so no effect names their loss. */
export function warnOfUnreadAddresses(root: ConfigNode, version: string, entries: readonly ConfigNode[]): void {
  if (entries.length > 0) root.warn(version, `exclusive also deletes ${entries.map(({ key }) => key).join(", ")}`);
}

/** An exclusive list has only static addresses. Deleting DHCP with them could cut off the device. */
export function warnOfDynamicAddresses({ root, spec, present }: Request, field: string): void {
  const version = IP_VERSIONS.find((each) => each === field && spec[each].length === 0);
  const dynamic = version && present?.unreadFields?.[version];
  if (dynamic !== undefined)
    root.warn(field, `${dynamic}; that stays, because exclusive deletes only static addresses`);
}

/** For families that store the addresses of a LAG member. */
export function warnOfMemberAddresses(request: Request, lag: string | undefined): void {
  const version = IP_VERSIONS.find((each) => newAddresses(request, each).length > 0);
  if (lag !== undefined && version !== undefined)
    request.root.warn(version, `${request.spec.name} is a member of ${lag}, so it cannot use addresses of its own`);
}

export function newAddresses({ spec, present }: Request, version: IpVersion): string[] {
  return spec[version].filter((prefix) => present?.spec?.[version].includes(prefix) !== true);
}
