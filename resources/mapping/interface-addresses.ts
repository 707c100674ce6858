/** Rules for the addresses of an interface that hold on several families. */
import { compareText } from "../../model/compare-text.ts";
import type { ResourceRequest } from "../family.ts";
import { IP_VERSIONS, splitPrefix } from "../kinds/fields.ts";
import type { InterfaceSpec } from "../kinds/interface.ts";
import { addressBits, plainAddress, prefixContains } from "../kinds/notation.ts";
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
  if (present !== undefined && keepsPrimary(request, present.key)) {
    const bits = addressBits(addressOf(present.key));
    if (listed.some((each) => each.exists("primary") || addressBits(addressOf(each.key)) < bits))
      present.share("primary", true);
    return;
  }
  const others = all.filter(({ key }) => key !== first.key);
  if (listed.length === 1 && (request.exclusive !== false || others.length === 0)) {
    if (first.exists("primary") && !first.at("primary").isUnowned) first.set("primary", true);
    return;
  }
  if (present?.key === first.key && !first.exists("primary") && listed.every((each) => each.exists())) return;
  first.set("primary", true);
  if (present?.key !== first.key) for (const other of others) if (other.exists("primary")) other.remove("primary");
}

/** A virtual address moves along with a changed address, but works only inside its subnet. */
export function warnOfVirtualAddresses({ root, spec, present, dropped }: Request): void {
  const addressesIn = (node: ConfigNode): ConfigNode[] =>
    node.name === "address" ? [node] : node.children().flatMap(addressesIn);
  const valuesIn = (node: ConfigNode): string[] =>
    /^virtual-\S*address$/u.test(node.name) ? [node.value("") ?? node.key] : node.children().flatMap(valuesIn);
  for (const version of IP_VERSIONS) {
    const gone = dropped(version).map(addressOf);
    const added = spec[version].filter((prefix) => present?.spec?.[version].includes(prefix) === false);
    const [entry] = gone.length === 0 || added.length === 0 ? [] : (present?.nodes ?? []);
    const outside = (entry === undefined ? [] : addressesIn(entry))
      .filter(({ key }) => gone.includes(plainAddress(addressOf(key))))
      .flatMap(valuesIn)
      .filter((address) => !added.some((prefix) => prefixContains(prefix, address)));
    if (outside.length > 0)
      root.warn(version, `the virtual address ${outside.join(", ")} is outside ${added.join(", ")}; change it too`);
  }
}

/** `entries` are in an exclusive list, but `read` does not give them, so no effect names their loss. */
export function warnOfUnreadAddresses(root: ConfigNode, version: string, entries: readonly ConfigNode[]): void {
  if (entries.length > 0) root.warn(version, `exclusive also deletes ${entries.map(({ key }) => key).join(", ")}`);
}
