/**
 * Which lines of a dialect are filters and BGP peers. Each string is a regular expression over a line and its blocks,
 * joined by ` > `. `docs/reference/dialects.md` lists the named groups.
 */
export interface PolicySource {
  readonly filters: readonly FilterSource[];
  readonly peers?: PeerSource;
  /** Lines that originate routes. */
  readonly origins?: readonly string[];
}

export interface FilterSource {
  readonly kind: string;
  readonly entry: string;
  readonly uses: readonly string[];
  /** Its rules are prefixes with `ge` and `le`. */
  readonly prefixes?: boolean;
  /** The rules that match every route. */
  readonly any?: readonly string[];
  /** What it does if it is not defined, and if it is defined without entries. Default: deny. */
  readonly missing?: "permit" | "deny";
  readonly empty?: "permit" | "deny";
  /** The directions in which an edit needs a soft refresh of the peers that it is bound to. */
  readonly refresh?: readonly ("in" | "out")[];
  /** The line that makes an entry of a map depend on the filter `$name`. */
  readonly asClause?: string;
  /** The command that deletes the map `$name`, if it would outlive its last entry. */
  readonly removal?: string;
  /** The lines inside an entry. */
  readonly clauses?: Readonly<Partial<Record<ClauseRole, string>>>;
}

export const CLAUSE_ROLES = ["match", "set", "call", "continue"] as const;
export type ClauseRole = (typeof CLAUSE_ROLES)[number];

export const PEER_ROLES = [
  "peer",
  "group",
  "member",
  "binding",
  "down",
  "active",
  "inactive",
  "strict",
  "lenient",
  "limit",
  "fallback",
] as const;
export type PeerRole = (typeof PEER_ROLES)[number];

export interface PeerSource {
  /** Finds the router, address family and peer of a line. */
  readonly scope: string;
  readonly roles: Readonly<Partial<Record<PeerRole, string>>>;
  /** The address families that are active by default. */
  readonly families?: readonly string[];
  /** By default a peer without a filter exchanges no routes. */
  readonly strict?: boolean;
  /** Commands in the router's block: shut down `$peer`; create peers in that state. */
  readonly hold?: string;
  readonly holdNew?: string;
  /** Commands that create the map `$name` with one `permit` entry, and bind it to `$peer` in a `$direction`. */
  readonly guard?: { readonly entry: string; readonly binding: string };
  readonly refresh?: RefreshSource;
}

export interface RefreshSource {
  /** Commands in configuration mode: for `$peer`; for the peers of a listen range, which are in `$group`. */
  readonly command?: string;
  readonly range?: string;
  /** Restarts the session of `$peer`. Warnings name it; it is never sent. */
  readonly restart?: string;
  /** Its named groups in the router's line are further variables. */
  readonly router?: string;
  /** A new or removed binding needs a refresh too. */
  readonly bindings?: boolean;
}
