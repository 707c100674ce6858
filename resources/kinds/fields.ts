/** Field types that several kinds share. */
import { z } from "zod";
import { ipv6Address, ipv6AddressAndPrefix } from "../../model/values/canonical-address.ts";

export function integer(min: number, max: number): z.ZodInt {
  const error = `expected an integer from ${String(min)} to ${String(max)}`;
  return z.int({ error, abort: true }).min(min, error).max(max, error);
}

export function listOf<T extends z.ZodType>(
  item: T,
  key: (each: z.output<T>) => unknown = (each) => each,
): z.ZodArray<T> {
  return z
    .array(item)
    .refine((items) => new Set(items.map(key)).size === items.length, "an entry is listed twice")
    .meta({ uniqueItems: true });
}

export const name = z.string().regex(/^[!-~]{1,255}$/u, "expected a name without spaces");
/** Some devices turn values into command lines, so a line break could start another command. */
export const text = z.string().regex(/^\P{Cc}{1,1000}$/u, "expected one line of text");
export const description = text.optional();
export const enabled = z.boolean().default(true).describe("false shuts it down.");
export const vlanId = integer(1, 4094);
export const asNumber = integer(1, 4_294_967_295);
export const vrf = name
  .transform((given) => (given === "default" ? undefined : given))
  .optional()
  .describe("Name of a VRF. Default: the default VRF.");

const ADDRESS = "expected an IPv4 or IPv6 address";
const DOMAIN = /^(?=.{1,253}$)(?:[\w-]+\.)*[A-Za-z][\w-]*\.?$/u;

export const ipAddress = z.union([z.ipv4(ADDRESS), z.ipv6(ADDRESS)], ADDRESS).transform(ipv6Address);
export const domainName = z.string().regex(DOMAIN, "expected a domain name");
export const host = z
  .union([z.ipv4(), z.ipv6(), domainName], "expected an IP address or a host name")
  .transform(ipv6Address);
export const ipv4Prefix = z.cidrv4("expected an address with its prefix length, such as 192.0.2.1/24");
export const ipv6Prefix = z
  .cidrv6("expected an address with its prefix length, such as 2001:db8::1/64")
  .transform(ipv6AddressAndPrefix);

export const secret = z.strictObject(
  { secretRef: z.string().describe("env:NAME, file:/PATH or command:/PATH on the Tenure server.") },
  "expected { secretRef: env:NAME }; a literal secret is refused",
);

export const IP_VERSIONS = ["ipv4", "ipv6"] as const;
export type IpVersion = (typeof IP_VERSIONS)[number];

/** A host name counts as IPv4. */
export function ipVersionOf(address: string): IpVersion {
  return address.includes(":") ? "ipv6" : "ipv4";
}

export function splitPrefix(prefix: string): { readonly address: string; readonly length: number } {
  const [address = "", length] = prefix.split("/");
  return { address, length: Number(length) };
}
