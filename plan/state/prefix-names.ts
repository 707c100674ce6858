/** Prefixes as a check names them: `192.0.2.0/24` or `192.0.2.0/24@red`. */
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import type { RouteScope } from "./prefix-source.ts";
import type { KeyParts } from "./totals.ts";

const DEFAULT_VRF = "default";

export interface PrefixName extends RouteScope {
  readonly prefix: string;
}

function partsOf(text: string): { readonly prefix: string; readonly vrf: string | undefined } {
  const [prefix = "", ...vrf] = text.split("@");
  return { prefix: canonicalPrefix(prefix), vrf: vrf.length === 0 ? undefined : vrf.join("@") };
}

/** Without a VRF, it is in the default one. */
export function readPrefixName(text: string): PrefixName {
  const { prefix, vrf } = partsOf(text);
  return { prefix, vrf: vrf === DEFAULT_VRF ? undefined : vrf, family: prefix.includes(":") ? "ipv6" : "ipv4" };
}

export function prefixName(prefix: string, vrf: string = DEFAULT_VRF): string {
  return `${prefix}@${vrf}`;
}

/** A prefix or a peer as a request states it. The default VRF is not named. */
export function statedName(subject: string, vrf: string | undefined): string {
  return vrf === undefined ? subject : prefixName(subject, vrf);
}

/** Unlike the peers `192.0.2.*` and the ports `Gi0/*`. */
const LOOKS_LIKE_PREFIX = /^[\da-f*]*[.:][\da-f.:*]*\//iu;

/** The prefixes in a list such as `except`. Without a VRF, an entry holds in all of them. */
export class PrefixNames {
  readonly #exact: ReadonlySet<string>;
  readonly #wild: readonly string[];

  constructor(entries: readonly string[] = []) {
    const names = entries.filter((each) => LOOKS_LIKE_PREFIX.test(each)).map(partsOf);
    const patterns = names.map(({ prefix, vrf }) => statedName(prefix, vrf));
    this.#exact = new Set(patterns.filter((each) => !each.includes("*")));
    this.#wild = patterns.filter((each) => each.includes("*"));
  }

  has(prefix: string, vrf: string | undefined): boolean {
    const isNamed = (name: string): boolean =>
      this.#exact.has(name) || this.#wild.some((each) => matchesWildcard(each, name));
    return isNamed(prefix) || isNamed(prefixName(prefix, vrf));
  }

  /** The entries without a wildcard that hold in this routing table. */
  countIn({ vrf, family }: Pick<KeyParts, "vrf" | "family">): number {
    const names = [...this.#exact].map(readPrefixName).filter((name) => name.family === family);
    return new Set(names.map(({ prefix }) => prefix).filter((prefix) => this.has(prefix, vrf))).size;
  }
}
