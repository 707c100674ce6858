/** Whether a value holds the word, address or prefix that a user looks for. */
import {
  type Prefix,
  bitsOf,
  contains,
  formatAddress,
  parseAddress,
  parseAddressOrPrefix,
} from "../../services/addresses/address.ts";

export interface Hit {
  readonly match: "exact" | "text" | "inside" | "covers";
  /** Lower is closer. Of covering prefixes, the longest is closest. */
  readonly rank: number;
}

export interface TextMatcher {
  readonly kind: "text" | "address" | "prefix";
  readonly test: (value: string) => Hit | undefined;
}

const EXACT: Hit = { match: "exact", rank: 0 };
const TEXT: Hit = { match: "text", rank: 1 };
const INSIDE: Hit = { match: "inside", rank: 2 };

/** An address in any text, with its length or netmask. */
const ADDRESSES = {
  4: /(?<!\d|\d\.)(\d{1,3}(?:\.\d{1,3}){3})(?!\.?\d)(?:\/(\d{1,2})(?![.]?\d)|(?=[ /](255(?:\.\d{1,3}){3}))|)/g,
  6: /(?<![a-z\d]|(?<![a-z\d])[a-f\d]{0,4}:)((?:[a-f\d]{0,4}:){2,8}(?:\d{1,3}(?:\.\d{1,3}){3}|[a-f\d]{1,4}|(?<=::)))(?![a-z\d]|:[a-f\d])(?:\/(\d{1,3}))?/gi,
} as const;

export function textMatcher(text: string): TextMatcher {
  const wanted = parseAddressOrPrefix(text.replace(/%[\w.-]+$/u, ""));
  if (wanted === undefined) return { kind: "text", test: wordTest(text) };
  return { kind: wanted.length === bitsOf(wanted.version) ? "address" : "prefix", test: addressTest(wanted) };
}

export function closer(a: Hit | undefined, b: Hit | undefined): Hit | undefined {
  return a === undefined || (b !== undefined && b.rank < a.rank) ? b : a;
}

/** Ignores case. A number is never split, so `eth1` is not in `eth10`. */
function wordTest(text: string): TextMatcher["test"] {
  const literal = text.replace(/[\\^$.*+?()[\]{}|]/gu, "\\$&");
  const pattern = new RegExp(
    `${/^\d/u.test(text) ? "(?<!\\d)" : ""}${literal}${/\d$/u.test(text) ? "(?!\\d)" : ""}`,
    "iu",
  );
  return (value) => (!pattern.test(value) ? undefined : value.length === text.length ? EXACT : TEXT);
}

function addressTest(wanted: Prefix): TextMatcher["test"] {
  const { version } = wanted;
  const [pattern, bits] = [ADDRESSES[version], bitsOf(version)];
  const octets = version === 4 ? formatAddress(wanted).split(".") : [];
  const starts = [0, 1, 2, 3, 4].map((count) => octets.slice(0, count).join("."));
  return (value) => {
    if (!value.includes(version === 4 ? "." : ":")) return undefined;
    let best: Hit | undefined;
    for (let found = pattern.exec(value); found !== null; found = pattern.exec(value)) {
      const [, written = "", digits, mask] = found;
      const length = Math.min(bits, digits === undefined ? (maskLength(mask) ?? bits) : Number(digits));
      // IPv4 has one spelling, and comparing text is much faster than parsing.
      if (!written.startsWith(starts[Math.min(length, wanted.length) >> 3] ?? "")) continue;
      const address = parseAddress(written);
      if (address !== undefined) best = closer(best, relation({ ...address, length }, wanted));
    }
    return best;
  };
}

function relation(found: Prefix, wanted: Prefix): Hit | undefined {
  const bits = bitsOf(wanted.version);
  if (found.value === wanted.value && (found.length === wanted.length || wanted.length === bits)) return EXACT;
  if (contains(wanted, found)) return INSIDE;
  return contains(found, wanted) ? { match: "covers", rank: INSIDE.rank + bits - found.length } : undefined;
}

function maskLength(mask: string | undefined): number | undefined {
  if (mask === undefined) return undefined;
  return /^(1+)0*$/u.exec(parseAddress(mask)?.value.toString(2) ?? "")?.[1]?.length;
}
