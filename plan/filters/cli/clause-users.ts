/**
 * Which users of a route map evaluate a `match` clause. Another user may skip the clause, so that it matches every route:
 * IOS skips `match community` when it redistributes static routes, and FRR's ospfd skips `match ipv6 address`.
 */
import type { Platform } from "./platforms.ts";

/** The words after `match`, and the lines that are known to evaluate such a clause. The first row for a clause counts. */
type Row = readonly [clause: RegExp, users: readonly RegExp[]];

const ADDRESS = /^ip(?:v6)? address /u;
const BGP_LIST = /^(?:as-path|(?:ext|large-)?community) /u;
const BGP_VALUE = /^(?:local-preference|origin|rpki) /u;

const ANY = /^/u;
const ROUTER = /^router /u;
const REDISTRIBUTION = /^router .* (?:redistribute|distribute-list) /u;
/** The lines of IOS and EOS whose routes come from BGP's table: inside the BGP process, and anywhere. */
const WITHIN_BGP = /^router bgp (?!.* (?:redistribute|network|default-originate) )/u;
const BGP_ROUTES = [WITHIN_BGP, /^(?:ipv6 )?router .* redistribute bgp /u, /^(?:ip )?vrf .* (?:import|export) /u];

const BGPD = /^router bgp /u;
const ZEBRA = /(?:^|> )ip(?:v6)? (?:protocol|nht|import-table) /u;
const DUAL_STACK_DAEMONS = [BGPD, /^router isis /u, ZEBRA];

const ROWS: Readonly<Record<Platform, readonly Row[]>> = {
  frr: [
    [/^ip address /u, [...DUAL_STACK_DAEMONS, /^router (?:ospf|rip) /u]],
    [/^ipv6 address prefix-list /u, [...DUAL_STACK_DAEMONS, /^router (?:ospf6|ripng) /u]],
    [/^ipv6 address /u, [...DUAL_STACK_DAEMONS, /^router ripng /u]],
    [BGP_LIST, [BGPD]],
    [BGP_VALUE, [BGPD]],
    [/^(?:source-vrf|metric) /u, [BGPD]],
    [/^(?:tag|interface) /u, [BGPD, /^router (?:ospf|rip)/u, ZEBRA]],
    [/^source-protocol /u, [ZEBRA]],
  ],
  ios: [
    [ADDRESS, [ANY]],
    [BGP_LIST, BGP_ROUTES],
    [BGP_VALUE, [WITHIN_BGP]],
    [/^metric /u, [ROUTER]],
    [/^(?:tag|source-protocol|route-type) /u, [REDISTRIBUTION]],
    [/^interface /u, [REDISTRIBUTION, /^ip nat /u]],
  ],
  eos: [
    [ADDRESS, [ANY]],
    [BGP_LIST, BGP_ROUTES],
    [BGP_VALUE, [WITHIN_BGP]],
    [/^(?:metric|source-protocol|route-type) /u, [ROUTER]],
    [/^(?:tag|interface) /u, [REDISTRIBUTION]],
  ],
  other: [
    [ADDRESS, [ANY]],
    [BGP_LIST, [ANY]],
  ],
};

/** `users` are the lines outside all filters that use the map. */
export function isEvaluatedByAll(platform: Platform, line: string, users: readonly string[]): boolean {
  const words = line.replace(/^match /u, "");
  const [, evaluating] = ROWS[platform].find(([clause]) => clause.test(words)) ?? [];
  return evaluating !== undefined && users.every((user) => evaluating.some((each) => each.test(user)));
}
