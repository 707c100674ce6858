/** Where IOS, EOS and FRR read the same filter lines differently. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import type { PolicySource } from "../../../codec/cli/policy-source.ts";

/** `other` is any other dialect with a `policy`. Its filters are compared by their prefixes and their text alone. */
export type Platform = "ios" | "eos" | "frr" | "other";

/** An EOS session commits atomically, so its dialect has no `policy` for the order of commands. */
const EOS_POLICY: PolicySource = {
  filters: [
    {
      kind: "route-map",
      entry: String.raw`^route-map (?<name>\S+) (?<action>permit|deny) (?<seq>\d+)`,
      clauses: { match: "^match ", set: "^set ", continue: String.raw`^continue ?(?<seq>\d+)?$` },
      missing: "permit",
      uses: [String.raw` (?:(?:sub-)?route-map(?: invert-result)?|(?:match|attribute|advertise)-map) (?<name>\S+)`],
    },
    {
      kind: "ipv6 prefix-list",
      entry: String.raw`^ipv6 prefix-list (?<name>\S+)(?: (?:> )?(?:seq \d+ )?(?<action>permit|deny) (?<rule>.+))?`,
      prefixes: true,
      missing: "permit",
      empty: "permit",
      uses: [String.raw`\bipv6\b.*?(?<variant> (?:resolved-)?next-hop)? prefix-list (?<name>\S+)`],
    },
    {
      kind: "ip prefix-list",
      entry: String.raw`^ip prefix-list (?<name>\S+)(?: (?:> )?(?:seq \d+ )?(?<action>permit|deny) (?<rule>.+))?`,
      prefixes: true,
      missing: "permit",
      empty: "permit",
      uses: [String.raw`(?<variant> (?:resolved-)?next-hop| router-id)? prefix-list (?<name>\S+)`],
    },
    {
      kind: "access-list",
      entry: String.raw`^ip access-list (?:standard )?(?<name>\S+) > (?:\d+ )?(?<action>permit|deny) `,
      missing: "permit",
      uses: [String.raw`> match ip address access-list (?<name>\S+)`],
    },
    {
      kind: "as-path list",
      entry: String.raw`^ip as-path access-list (?<name>\S+) (?<action>permit|deny) `,
      uses: [String.raw`> match (?:invert-result )?as-path (?!length )(?<name>.+)`],
    },
    ...["community", "extcommunity", "large-community"].map((type) => ({
      kind: `${type} list`,
      entry: String.raw`^ip ${type}-list (?:standard |expanded |regexp )?(?<name>\S+) (?<action>permit|deny) `,
      uses: [
        `> match (?:invert-result )?${type} (?:or-results )?(?!instances )(?<name>.+?)(?<variant> exact-match)?$`,
        `> set ${type} (?:filter )?${type}-list (?<name>.+?)(?: additive| delete)?$`,
      ],
    })),
  ],
  origins: ["^router bgp .* > (?:network|redistribute|aggregate-address) "],
  peers: {
    scope: String.raw`^(?<router>router bgp \S+(?: > vrf \S+)?) > (?:address-family (?<family>[^>]+) > )?(?:(?:no )?(?:neighbor (?!interface )|neighbor interface |bgp listen range )(?<peer>\S+))?`,
    families: ["ipv4"],
    roles: {
      peer: String.raw`^router bgp .*> (?:neighbor(?: interface)?|bgp listen range) \S+ (?:remote-as|peer.group) `,
      group: String.raw`> neighbor \S+ peer.group$`,
      member: String.raw`> (?:neighbor(?: interface)?|bgp listen range) \S+ peer.group (?<value>\S+)`,
      binding: String.raw`^router bgp .*> neighbor \S+ (?:route-map|prefix-list) \S+ (?<value>in|out)$`,
      down: String.raw`> neighbor \S+ shutdown$`,
      active: String.raw`> (?:neighbor \S+ activate|bgp default (?<family>ipv6)-unicast)$`,
      inactive: String.raw`> no (?:neighbor \S+ activate|bgp default ipv4-unicast)$`,
    },
  },
};

const PLATFORMS: Readonly<Record<string, Platform>> = { "ios-cli": "ios", "eos-cli": "eos", frr: "frr" };

export function platformOf(family: { readonly name: string } | undefined): Platform {
  return PLATFORMS[family?.name ?? ""] ?? "other";
}

export function policyOf(platform: Platform, { policy }: Dialect): PolicySource | undefined {
  return policy ?? (platform === "eos" ? EOS_POLICY : undefined);
}
