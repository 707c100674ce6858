/** The algorithms that Tenure offers, and those that a server offered. */
import type { Duplex } from "node:stream";
import type { Algorithms, ServerHostKeyAlgorithm } from "ssh2";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { invalidConfig } from "./errors.ts";
import type { HostSettings } from "./openssh-config.ts";

/** Offered only on request (RFC 9142), and then after all others. */
const LEGACY = {
  kex: ["diffie-hellman-group14-sha1", "diffie-hellman-group-exchange-sha1", "diffie-hellman-group1-sha1"],
  serverHostKey: ["ssh-dss"],
  cipher: ["aes256-cbc", "aes192-cbc", "aes128-cbc", "3des-cbc"],
  hmac: ["hmac-sha1-96", "hmac-md5", "hmac-md5-96"],
} as const;

type Category = keyof typeof LEGACY;

export interface AlgorithmChoice {
  /** The legacy algorithms among these are offered. */
  readonly legacy: readonly string[];
  /** The default algorithms that match are not offered. */
  readonly disabled: Readonly<Partial<Record<Category, RegExp>>>;
}

const CATEGORIES = [
  ["kex", "key exchange", "KexAlgorithms"],
  ["serverHostKey", "host key", "HostKeyAlgorithms"],
  ["cipher", "cipher", "Ciphers"],
  ["hmac", "MAC", "MACs"],
] as const;

/** As in OpenSSH, `+` and `^` add to the defaults, `-` removes from them, and a plain list replaces them. */
export function configuredAlgorithms(settings: HostSettings): AlgorithmChoice {
  const legacy: string[] = [];
  const disabled: Partial<Record<Category, RegExp>> = {};
  for (const [category, , keyword] of CATEGORIES) {
    const [list = "+"] = settings(keyword.toLowerCase());
    const names = list.replace(/^[+^-]/u, "").split(",");
    const named = `(?:${names.map(patternOf).join("|")})$`;
    if (list.startsWith("-")) disabled[category] = new RegExp(`^${named}`, "u");
    else legacy.push(...names);
    if (!/^[+^-]/u.test(list)) disabled[category] = new RegExp(`^(?!${named})`, "u");
  }
  return { legacy, disabled };
}

function patternOf(name: string): string {
  return name
    .replaceAll(/[$()+.[\\\]^{|}]/gu, "\\$&")
    .replaceAll("?", ".")
    .replaceAll(/\*+/gu, ".*");
}

export const LEGACY_ALGORITHMS: readonly string[] = Object.values(LEGACY).flat();

const HOST_KEY_ALGORITHMS: readonly ServerHostKeyAlgorithm[] = [
  "ssh-ed25519",
  "ecdsa-sha2-nistp256",
  "ecdsa-sha2-nistp384",
  "ecdsa-sha2-nistp521",
  "rsa-sha2-512",
  "rsa-sha2-256",
  "ssh-rsa",
];

/** One RSA key serves three signature algorithms (RFC 8332). */
export function keyTypeOf(algorithm: string): string {
  return algorithm.startsWith("rsa-sha2-") ? "ssh-rsa" : algorithm;
}

export function hostKeyAlgorithms(
  { legacy, disabled }: AlgorithmChoice,
  preferredTypes: readonly string[],
): ServerHostKeyAlgorithm[] {
  const rank = (algorithm: string): number => (preferredTypes.includes(keyTypeOf(algorithm)) ? 0 : 1);
  const all = [
    ...HOST_KEY_ALGORITHMS.filter((name) => disabled.serverHostKey?.test(name) !== true),
    ...LEGACY.serverHostKey.filter((name) => legacy.includes(name)),
  ];
  // The library would read an empty list as its defaults.
  if (all.length === 0) throw invalidConfig("HostKeyAlgorithms leaves no algorithm that Tenure supports");
  return all.sort((a, b) => rank(a) - rank(b));
}

export function clientAlgorithms(
  { legacy, disabled }: AlgorithmChoice,
  serverHostKey: ServerHostKeyAlgorithm[],
): Algorithms {
  const changes = <Name extends string>(
    names: readonly Name[],
    unwanted: RegExp | undefined,
  ): Record<"remove" | "append" | "prepend", Name[]> => ({
    // The library applies these in order. Its manual allows a RegExp, which its types lack.
    remove: unwanted === undefined ? [] : [unwanted as unknown as Name],
    append: names.filter((name) => legacy.includes(name)),
    prepend: [],
  });
  return {
    serverHostKey,
    kex: changes(LEGACY.kex, disabled.kex),
    cipher: changes(LEGACY.cipher, disabled.cipher),
    hmac: changes(LEGACY.hmac, disabled.hmac),
  };
}

export type ServerOffer = Readonly<Record<Category, readonly string[]>>;

const MAX_GREETING_BYTES = 65_536;
/** Packet length, padding length, message number and cookie. */
const KEXINIT_HEADER_BYTES = 4 + 1 + 1 + 16;

/** The library does not expose the server's KEXINIT, which is sent in clear text (RFC 4253, 7.1). */
export function watchOffer(stream: Duplex): () => ServerOffer {
  const chunks: Buffer[] = [];
  let size = 0;
  const collect = (chunk: Buffer): void => {
    chunks.push(chunk);
    size += chunk.length;
    if (size > MAX_GREETING_BYTES) stream.off("data", collect);
  };
  stream.on("data", collect);
  return () => parseOffer(Buffer.concat(chunks));
}

function parseOffer(greeting: Buffer): ServerOffer {
  const version = /^SSH-[^\n]*\n/mu.exec(greeting.toString("latin1"));
  let offset = version === null ? greeting.length : version.index + version[0].length + KEXINIT_HEADER_BYTES;
  const lists: string[][] = [];
  while (lists.length < 5 && offset + 4 <= greeting.length) {
    const end = offset + 4 + greeting.readUInt32BE(offset);
    const names = greeting.toString("latin1", offset + 4, end).split(",");
    lists.push(names.filter((name) => /^[!-~]{1,64}$/u.test(name) && !/^(ext-info|kex-strict)-/u.test(name)));
    offset = end;
  }
  const [kex = [], serverHostKey = [], cipher = [], , hmac = []] = lists;
  return { kex, serverHostKey, cipher, hmac };
}

/** Undefined if the error is not a failed negotiation. */
export function negotiationError(
  error: Error,
  target: string,
  offer: ServerOffer,
  { disabled }: AlgorithmChoice,
): ProviderError | undefined {
  const category = CATEGORIES.find(([, word]) => error.message.includes("no matching") && error.message.includes(word));
  if (category === undefined) return undefined;
  const [list, word, keyword] = category;
  const remedy = offer[list].some((name) => LEGACY_ALGORITHMS.includes(name))
    ? "enable a current algorithm on the device, or allow old ones for it with --ssh-legacy-algorithms"
    : "enable another algorithm on the device; Tenure supports none of these";
  const isDisabled = offer[list].some((name) => disabled[list]?.test(name));
  return new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `SSH with ${target} failed: no matching ${word} algorithm; it offers ${offer[list].join(", ")}`,
    remedy: isDisabled ? `allow one of these under ${keyword} in the worker's SSH configuration` : remedy,
  });
}
