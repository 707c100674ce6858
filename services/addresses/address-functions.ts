/** The address functions of expressions. Each takes constant time, and throws for a wrong argument or a result out of range. */
import { UnsignedInt } from "@marcbachmann/cel-js/evaluator";
import {
  type Prefix,
  bitsOf,
  contains,
  formatAddress,
  formatPrefix,
  networkOf,
  sizeOf,
  subnetAt,
  subnetCount,
} from "./address.ts";

/** As `parseAddressOrPrefix`. */
type ReadAddress = (text: string) => Prefix | undefined;

interface AddressFunction {
  readonly parameters: readonly string[];
  readonly run: (read: ReadAddress, ...args: readonly unknown[]) => string | bigint | boolean;
}

export const ADDRESS_FUNCTIONS: ReadonlyMap<string, AddressFunction> = new Map<string, AddressFunction>([
  ["cidrHost", { parameters: ["prefix", "n"], run: (read, prefix, n) => host(prefixOf(read, prefix), integerOf(n)) }],
  [
    "cidrSubnet",
    {
      parameters: ["prefix", "length", "n"],
      run: (read, prefix, length, n) => subnet(prefixOf(read, prefix), Number(integerOf(length)), integerOf(n)),
    },
  ],
  ["cidrAddress", { parameters: ["prefix"], run: (read, prefix) => formatAddress(prefixOf(read, prefix)) }],
  ["cidrLength", { parameters: ["prefix"], run: (read, prefix) => BigInt(prefixOf(read, prefix).length) }],
  ["cidrNetwork", { parameters: ["prefix"], run: (read, prefix) => formatPrefix(networkOf(prefixOf(read, prefix))) }],
  ["cidrNetmask", { parameters: ["prefix"], run: (read, prefix) => netmask(prefixOf(read, prefix)) }],
  ["cidrWildcard", { parameters: ["prefix"], run: (read, prefix) => wildcard(prefixOf(read, prefix)) }],
  [
    "cidrContains",
    { parameters: ["prefix", "x"], run: (read, prefix, x) => contains(prefixOf(read, prefix), eitherOf(read, x)) },
  ],
  ["ipAdd", { parameters: ["address", "n"], run: (read, address, n) => add(read, address, integerOf(n)) }],
  ["ipVersion", { parameters: ["x"], run: (read, x) => BigInt(eitherOf(read, x).version) }],
]);

/** The message for a call of an address function with the wrong number of arguments. */
export function wrongArgumentCount(name: string, count: number): string | undefined {
  const parameters = ADDRESS_FUNCTIONS.get(name)?.parameters;
  if (parameters === undefined || parameters.length === count) return undefined;
  return `wrong number of arguments; write ${name}(${parameters.join(", ")})`;
}

function host(prefix: Prefix, index: bigint): string {
  const found = subnetAt(prefix, bitsOf(prefix.version), index);
  if (found === undefined) throw outOfRange(prefix, `address ${String(index)}`, sizeOf(prefix));
  return formatAddress(found);
}

function subnet(prefix: Prefix, length: number, index: bigint): string {
  const count = subnetCount(prefix, length);
  if (count === 0n) {
    const lengths = `${String(prefix.length)} to ${String(bitsOf(prefix.version))}`;
    throw new RangeError(`a subnet of ${formatPrefix(prefix)} has a length from ${lengths}, not ${String(length)}`);
  }
  const found = subnetAt(prefix, length, index);
  if (found === undefined) throw outOfRange(prefix, `/${String(length)} subnet ${String(index)}`, count);
  return formatPrefix(found);
}

function outOfRange(prefix: Prefix, wanted: string, count: bigint): RangeError {
  return new RangeError(`${formatPrefix(prefix)} has no ${wanted}; they are numbered from 0 to ${String(count - 1n)}`);
}

function netmask(prefix: Prefix): string {
  return formatAddress({ ...prefix, value: sizeOf({ ...prefix, length: 0 }) - sizeOf(prefix) });
}

function wildcard(prefix: Prefix): string {
  return formatAddress({ ...prefix, value: sizeOf(prefix) - 1n });
}

/** An address with a length keeps it, and must stay in its subnet. */
function add(read: ReadAddress, text: unknown, offset: bigint): string {
  const from = eitherOf(read, text);
  const bare = typeof text === "string" && !text.includes("/");
  const within = networkOf(bare ? { ...from, length: 0 } : from);
  const sum = { ...from, value: from.value + offset };
  if (sum.value >= within.value && sum.value < within.value + sizeOf(within))
    return bare ? formatAddress(sum) : formatPrefix(sum);
  const space = bare ? `the IPv${String(from.version)} address space` : formatPrefix(within);
  throw new RangeError(`${formatAddress(from)} plus ${String(offset)} is outside ${space}`);
}

function prefixOf(read: ReadAddress, value: unknown): Prefix {
  const prefix = typeof value === "string" && value.includes("/") ? read(value) : undefined;
  if (prefix === undefined) throw wrong(value, "a prefix such as 192.0.2.0/24 or 2001:db8::/32");
  return prefix;
}

function eitherOf(read: ReadAddress, value: unknown): Prefix {
  const prefix = typeof value === "string" ? read(value) : undefined;
  if (prefix === undefined) throw wrong(value, "an IP address or prefix such as 192.0.2.1 or 2001:db8::/32");
  return prefix;
}

function integerOf(value: unknown): bigint {
  if (typeof value === "bigint") return value;
  if (value instanceof UnsignedInt) return BigInt(value.toString());
  throw wrong(value, "an integer; convert it with int(..)");
}

/** A parameter may be a secret, so only a string that resembles an address is quoted. */
function wrong(value: unknown, expected: string): TypeError {
  const quoted = typeof value === "string" && /^(?=.*[.:])[\da-f.:/ ]{1,60}$/iu.test(value);
  return new TypeError(`${quoted ? `"${value}"` : "an argument"} is not ${expected}`);
}
