/** IPv4 and IPv6 addresses and prefixes as integers. Reading is strict, and writing is canonical (RFC 5952). */
import ipaddr from "ipaddr.js";

export type IpVersion = 4 | 6;

export interface Address {
  readonly version: IpVersion;
  readonly value: bigint;
}

/** `value` may have host bits, as in an interface address; `networkOf` clears them. */
export interface Prefix extends Address {
  readonly length: number;
}

export function bitsOf(version: IpVersion): number {
  return version === 4 ? 32 : 128;
}

/** Undefined also for the forms that programs read differently: `10.1`, octal and hexadecimal parts, zones. */
export function parseAddress(text: string): Address | undefined {
  if (text.length > 45) return undefined;
  if (isIpv4(text)) return { version: 4, value: valueOf(ipaddr.IPv4.parse(text)) };
  // ipaddr.js reads ::1.2.3.4 as ::ffff:1.2.3.4, so a dotted end is added here.
  const end = text.lastIndexOf(":") + 1;
  const dotted = isIpv4(text.slice(end)) ? ipaddr.IPv4.parse(text.slice(end)) : undefined;
  const groups = dotted === undefined ? text : `${text.slice(0, end)}0:0`;
  const written = groups.split("::").flatMap((half) => (half === "" ? [] : half.split(":")));
  if (!written.every((group) => /^[0-9a-f]{1,4}$/iu.test(group))) return undefined;
  if ((groups.includes("::") && written.length > 7) || !ipaddr.IPv6.isValid(groups)) return undefined;
  return { version: 6, value: valueOf(ipaddr.IPv6.parse(groups)) + (dotted === undefined ? 0n : valueOf(dotted)) };
}

/** ipaddr.js rejects a text by throwing, which is slow. */
function isIpv4(text: string): boolean {
  return /^\d+\.[\d.]+$/u.test(text) && ipaddr.IPv4.isValidFourPartDecimal(text);
}

/** Reads `ADDRESS/LENGTH` and keeps the host bits. */
export function parsePrefix(text: string): Prefix | undefined {
  const [, written, digits] = /^([^/]+)\/(0|[1-9]\d{0,2})$/u.exec(text) ?? [];
  const address = written === undefined ? undefined : parseAddress(written);
  const length = Number(digits);
  return address === undefined || length > bitsOf(address.version) ? undefined : { ...address, length };
}

/** An address without a length is a /32 or /128. */
export function parseAddressOrPrefix(text: string): Prefix | undefined {
  const address = parseAddress(text);
  return address === undefined ? parsePrefix(text) : { ...address, length: bitsOf(address.version) };
}

function valueOf(address: ipaddr.IPv4 | ipaddr.IPv6): bigint {
  return address.toByteArray().reduce((value, byte) => (value << 8n) | BigInt(byte), 0n);
}

export function formatAddress({ version, value }: Address): string {
  const count = bitsOf(version) / 8;
  const bytes = Array.from({ length: count }, (_, index) => Number((value >> BigInt(8 * (count - 1 - index))) & 0xffn));
  return version === 4 ? new ipaddr.IPv4(bytes).toString() : new ipaddr.IPv6(bytes).toRFC5952String();
}

export function formatPrefix(prefix: Prefix): string {
  return `${formatAddress(prefix)}/${String(prefix.length)}`;
}

/** The number of addresses. */
export function sizeOf({ version, length }: Pick<Prefix, "version" | "length">): bigint {
  return 1n << BigInt(bitsOf(version) - length);
}

export function networkOf(prefix: Prefix): Prefix {
  return { ...prefix, value: prefix.value - (prefix.value % sizeOf(prefix)) };
}

export function contains(outer: Prefix, inner: Prefix): boolean {
  return (
    outer.version === inner.version &&
    outer.length <= inner.length &&
    networkOf({ ...inner, length: outer.length }).value === networkOf(outer).value
  );
}

/** How many subnets of `length` the prefix has; 0 if that length is shorter than its own, or too long for its version. */
export function subnetCount(prefix: Prefix, length: number): bigint {
  return length < prefix.length || length > bitsOf(prefix.version) ? 0n : 1n << BigInt(length - prefix.length);
}

/** Counts from 0, or from the end if `index` is negative. Undefined: out of range. */
export function subnetAt(prefix: Prefix, length: number, index: bigint): Prefix | undefined {
  const count = subnetCount(prefix, length);
  if (index >= count || index < -count) return undefined;
  const { version, value } = networkOf(prefix);
  return { version, length, value: value + (index < 0n ? count + index : index) * sizeOf({ version, length }) };
}
