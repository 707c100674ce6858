/** The addresses in an ACL entry, as devices print them. */

const ALL = 2 ** 32 - 1;

export function ipv4Number(text: string): number | undefined {
  const octets = /^\d+(?:\.\d+){3}$/u.test(text) ? text.split(".").map(Number) : [];
  if (octets.length === 0 || octets.some((each) => each > 255)) return undefined;
  return octets.reduce((sum, each) => sum * 256 + each);
}

/** `any`, `host A`, or the address without the bits that the wildcard ignores. */
export function withWildcard(address: string, wildcard: string): string | undefined {
  const bits = ipv4Number(address);
  const ignored = ipv4Number(wildcard);
  if (bits === undefined || ignored === undefined) return undefined;
  if (ignored === ALL) return "any";
  const network = [24, 16, 8, 0].map((shift) => ((bits & ~ignored) >>> shift) & 255).join(".");
  return ignored === 0 ? `host ${network}` : `${network} ${wildcard}`;
}

/** The same, with a prefix length where one can express the wildcard. */
export function wildcardAsPrefix(address: string, wildcard: string): string | undefined {
  const ignored = ipv4Number(wildcard) ?? 0;
  const text = withWildcard(address, wildcard);
  const isPrefix = ignored > 0 && (ignored & (ignored + 1)) === 0;
  return isPrefix ? text?.replace(/ .*/u, `/${String(Math.clz32(ignored))}`) : text;
}

export function prefixAsHost(prefix: string | undefined): string | undefined {
  return prefix?.replace(/^.*\/0$/u, "any").replace(/^([\d.]+)\/32$|^(.*)\/128$/u, "host $1$2");
}
