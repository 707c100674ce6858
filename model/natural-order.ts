/** The order of lists for people: 2 before 10, eth2 before eth10, addresses by value. Not for digests or stored data. */
import { compareText } from "./compare-text.ts";

const WIDTH = 20;
const HEX_GROUPS = /(?<![\w:])[\da-f]{0,4}(?::[\da-f]{0,4}){2,7}(?![\w:])/giu;
const NUMBER = /(?<=^|['"\0])-\d+|\d+/gu;

/** For `sort`. It is 0 only for equal strings, and the same in every locale. */
export function compareNatural(a: string, b: string): number {
  return compareText(sortKey(a), sortKey(b)) || compareText(a, b);
}

/** A sorted copy; faster than `compareNatural` on long lists. Values with equal texts keep their order. */
export function sortNaturally<T>(values: Iterable<T>, textOf: (value: T) => string): T[] {
  return Array.from(values, (value) => {
    const text = textOf(value);
    return { value, text, key: sortKey(text) };
  })
    .sort((a, b) => compareText(a.key, b.key) || compareText(a.text, b.text))
    .map(({ value }) => value);
}

/** Keys compare as plain strings. */
export function sortKey(text: string): string {
  return (text.includes(":") ? text.replace(HEX_GROUPS, decimalGroups) : text).replace(NUMBER, padded);
}

function padded(number: string): string {
  if (!number.startsWith("-")) return number.padStart(WIDTH, "0");
  return `-${padded(number.slice(1)).replace(/\d/gu, (digit) => String(9 - Number(digit)))}`;
}

/** An IPv6 or MAC address with all its groups in decimal. The leading colon puts it after IPv4 addresses. */
function decimalGroups(address: string): string {
  const [head = [], tail] = address.split("::").map((part) => (part === "" ? [] : part.split(":")));
  if (tail === undefined && head.length < 6) return address;
  const zeros = tail === undefined ? [] : Array<string>(Math.max(0, 8 - head.length - tail.length)).fill("0");
  return [...head, ...zeros, ...(tail ?? [])].map((group) => `:${String(Number.parseInt(`0${group}`, 16))}`).join("");
}
