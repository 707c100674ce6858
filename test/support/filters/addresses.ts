/** Addresses as integers. A block is a base and a wildcard, whose one bits may differ. */
import { isIP } from "node:net";
import { remembered } from "./remembered.ts";

export const BITS = { ipv4: 32, ipv6: 128 };

export const familyOf = (text) => (text.includes(":") ? "ipv6" : "ipv4");
export const ones = (count) => (1n << BigInt(count)) - 1n;
export const isInBlock = (address, { base, wildcard }) => (address | wildcard) === (base | wildcard);

/** Undefined if the text is no address. */
export const parseAddress = remembered((text = "") => {
  if (isIP(text) === 4) return text.split(".").reduce((sum, byte) => (sum << 8n) + BigInt(byte), 0n);
  if (isIP(text) !== 6) return undefined;
  const hexadecimal = new URL(`http://[${text}]`).hostname.slice(1, -1);
  const [head, tail = []] = hexadecimal.split("::").map((part) => part.split(":").filter(Boolean));
  const groups = [...head, ...Array(8 - head.length - tail.length).fill("0"), ...tail];
  return BigInt(`0x${groups.map((group) => group.padStart(4, "0")).join("")}`);
});

export function formatAddress(family, address) {
  if (family === "ipv4") return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join(".");
  const groups = address.toString(16).padStart(32, "0").match(/.{4}/gu);
  return new URL(`http://[${groups.join(":")}]`).hostname.slice(1, -1);
}

/** Undefined if the text is no prefix. */
export const parsePrefix = remembered((text = "") => {
  const [, address, digits] = /^(.+)\/(\d+)$/u.exec(text) ?? [];
  const family = familyOf(text);
  const base = parseAddress(address);
  const length = Number(digits);
  if (base === undefined || length > BITS[family]) return undefined;
  return { family, base, length, wildcard: ones(BITS[family] - length) };
});

export function formatPrefix(family, address, length) {
  return `${formatAddress(family, address & ~ones(BITS[family] - length))}/${length}`;
}
