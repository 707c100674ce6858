/**
 * Where the words of Junos differ from the names in its YANG modules, which do not say so. The tables need only names, so a
 * plan's review can use them without a schema.
 */

/** Nodes whose keyword is omitted, each with the parents under which it is. A parent may be `grandparent/parent`; `*` is any. */
const OMITTED: Readonly<Record<string, string>> = {
  // Lists
  "arp-interface": "interfaces",
  channel: "virtual-channel-groups",
  "client-address-list": "client-list",
  contents: "file host user",
  "daemon-process": "processes",
  data: "apply-macro",
  domain: "bridge-domains",
  "hop-list": "segment-list",
  instance: "routing-instances",
  interface:
    "configuration/interfaces class-of-service/interfaces logical-systems/interfaces groups/interfaces dynamic-profiles/interfaces tenants/interfaces map-to-interface",
  "interface-list": "interface-set",
  "intf-config": "interface",
  "mac-addr-list-item": "mac-list",
  "path-list": "path",
  "pim-dense-group-type": "dense-groups",
  "prefix-list": "rtf-prefix-list",
  "prefix-list-item": "*",
  "rib-list-item": "*",
  "server-group": "server-group",
  servers: "client",
  "vmhost-syslog-object": "*",
  vlan: "vlans",
  "vlan-config": "vlans",
  // Leafs
  "absolute-rate": "shaping-rate",
  "access-profile-name": "access-profile",
  "action-profile-name": "action-profile",
  "addr-prefix": "nptv6-prefix prefix",
  "addr-prefix-name": "nptv6-prefix-name prefix-name",
  address:
    "backup-router inet6-backup-router ccc destination-address source-address if-route-exists address-family/inet local-gateway multicast-client next-hop next-ip next-ip6 protector-pe server server-group/server-group transport-address",
  "anchoring-device-name": "secondary",
  "as-number": "autonomous-system local-as",
  aspath: "as-path-expand",
  bandwidth: "update-threshold-max-reservable",
  "bandwidth-limit": "maximum-bandwidth",
  "bandwidth-value": "bandwidth",
  bits: "dscp dscp-ipv6 exp ieee-802.1 ieee-802.1ad inet-precedence",
  "block-interval": "server-fail",
  bundle: "ieee-802.3ad",
  "authentication-source-name": "authentication-source",
  "ca-index": "trusted-ca",
  "cbr-value": "cbr",
  certificate: "local",
  characters: "delimiter realm-delimiter",
  "class-name": "queue",
  "classifier-name": "*",
  "comment-string": "comment",
  community: "l2vpn-id vrf-target",
  "conditional-metric-value": "*",
  "confederation-as": "confederation",
  "context-id": "context-identifier",
  "control-channel-name": "control-channel",
  count: "probe-count trigger violation-count",
  "csnp-interval-number": "*",
  "default-action": "policies/default-policy",
  delay: "revert-time",
  "delay-value": "delay",
  dscp: "dscp-code-points",
  "dst-addr": "destination-address",
  "dst-addr-name": "destination-address-name",
  "dynamic-profile-name": "dynamic-profile",
  "fc-name": "forwarding-class",
  file: "debug-log",
  "file-name": "persistent-storage",
  filename: "capture-file statistics/file traceoptions/file",
  filter: "notify-filter",
  "filter-name": "ingress-queuing-filter input iq-policing-filter output",
  group: "interface-group",
  "group-value": "admin-groups",
  high: "to",
  "hold-down-time": "hold-down",
  identifier: "esi",
  "identity-hostname": "hostname",
  "identity-ipv4": "inet",
  "identity-ipv6": "inet6",
  "identity-user": "user-at-hostname",
  "index-number": "index",
  "inet-old-style": "rib-group",
  "interface-device-name": "interface-group",
  "interface-name": "interface next-interface peer-interface vtep-source-interface",
  interval: "commit-interval probe-interval",
  ip: "dest-ip server source-ip sw-dip sw-sip",
  "ip-prefix": "address",
  ipaddr: "address host host-address-base to",
  ipv6addr: "to",
  keyname: "authentication-key",
  "jsrc-partition-name": "jsrc-partition",
  "l2circuit-name": "protected-l2circuit",
  "label-value": "label",
  limit:
    "interface-mac-ip-limit interface-mac-limit mac-ip-table-size mac-table-size maximum-paths maximum-prefixes maximum-routes maximum-subscribers",
  "limit-threshold": "teardown",
  "link-subscription": "subscription",
  location: "dhcp-snooping-file dhcpv6-snooping-file",
  "logical-system-name": "logical-system target-logical-system",
  low: "destination-port mapped-port pool-default-port-range pool-default-twin-port-range port/range twin-port",
  "lpmap-name": "frame-relay-de",
  "lsp-name": "associate-lsp",
  "mac-ip-limit": "global-mac-ip-limit",
  "mac-limit": "global-mac-limit",
  "max-responses": "respond-bad-spi",
  "mesh-group-number": "mesh-group",
  message: "confirm-commands",
  metric: "override-metric",
  "metric-offset": "effective-aigp igp minimum-effective-aigp minimum-igp",
  "metric-value": "*",
  "micro-sid-value": "*",
  "non-active-hold-prio-value": "*",
  mode: "overhead-accounting",
  "next-hop-addr": "next-hop",
  normal: "monitor-cpu monitor-memory monitor-storage",
  number: "maximum-contexts",
  "overhead-value": "account-layer2-overhead",
  parent: "redundant-parent",
  path: "policy-options/as-path as-path-group/as-path",
  "per-traffic-class-bandwidth": "bandwidth",
  percent: "remainder",
  "pf-name": "port-forwarding-mappings",
  "policer-overhead-value": "*",
  "policy-list": "longest-match",
  "policy-map-name": "policy-map",
  "policy-name": "policy",
  "pool-name": "overflow-pool pool",
  "port-number": "client-port",
  prefix: "destination source",
  profile: "advance-policy-based-routing-profile",
  "profile-name":
    "input-traffic-control-profile input-traffic-control-profile-remaining output-traffic-control-profile output-traffic-control-profile-remaining storm-control",
  "range-end": "block-label-range dynamic-label-range lsi-label-range static-label-range",
  "range-high": "to",
  rate: "delay-buffer-rate guaranteed-rate rate-limit report-ingress-shaping-rate shaping-rate transmit-rate",
  "psd-name": "interface-shared-with peer-psd",
  "rd-type": "route-distinguisher",
  "refresh-interval": "interval",
  "remote-nh-addr": "remote-nexthop",
  "resilient-seed-value": "*",
  retry: "retry-count",
  "rewrite-rule-name": "*",
  "ri-name": "routing-instance",
  "ribgroup-name": "rib-group",
  "routing-instance-name": "probe-routing-instance routing-instance",
  "rqueue-num": "forwarding-class",
  "rti-name": "ip-forward",
  "seed-value": "hash-seed",
  "server-name": "web-server",
  "service-profile-name": "service-profile",
  "set-name": "address-set egress-te-set",
  "sid-label": "segment",
  size: "burst-size data-size",
  source: "unnumbered-address",
  "source-end-user-profile-name": "*",
  "statistics-timeout-value": "*",
  "string-key-id": "key-id",
  "switch-type": "local-route-switch",
  "target-value": "target",
  "template-name": "label-switched-path-template template",
  "time-in-seconds": "recovery-timeout",
  timeout: "idle-after-switch-over idle-timeout switch-idle-time",
  "timeout-value": "timeout",
  "to-vlan-id": "translate",
  "traffic-class-map-name": "*",
  "translation-table-name": "*",
  "type-high": "to",
  "type-val": "type",
  "user-name": "user",
  "user-value": "aigp-adjust",
  value: "arguments data interval-range threshold",
  "vlan-name": "server-reject-vlan",
};

/** Keywords that are not the node's name. */
const RENAMED: Readonly<Record<string, string>> = {
  "as-path/as-number": "aggregator",
  "dest-nat-rule-match": "match",
  "src-nat-rule-match": "match",
  "static-nat-rule-match": "match",
  "ieee-802.3ad": "802.3ad",
  "member-range/end-range": "to",
  "security/policies/policy": "from-zone",
  "setup-priority": "priority",
  "snmp/system-name": "name",
  "compute-profile/setup-priority": "bandwidth-reservation-priority",
  "input-priority-map/ieee-802.1p": "ieee802.1p",
};

/** Leafs whose value follows that of a sibling, as in `priority 7 0`. */
const FOLLOWERS: Readonly<Record<string, string>> = {
  "setup-priority": "reservation-priority",
  "as-path/as-number": "address",
};

/** The keys that have a keyword, as `list/key`. */
const NAMED_KEYS: ReadonlySet<string> = new Set(
  `agent-specifier/aci agent-specifier/ari clock-client/local-ip-address clock-source/local-ip-address control-ports/fpc
  control-ports/port destined-port/translated-port dlv/domain dlv/trusted-anchor drop-profile-map/loss-priority
  drop-profile-map/protocol from-zone/to-zone listening-port/listening-address mac/remote-vtep policy/to-zone-name
  route/routing-instance start-date/stop-date start-time/stop-time upload/destination upload/filename
  virtual-link/neighbor-id virtual-link/transit-area vsi-manager/vsi-instance vsi-manager/vsi-type
  vsi-manager/vsi-version`.split(/\s+/u),
);

/** Some lists have a keyword as one key, and its argument as the next: `route-filter 10.0.0.0/8 upto /24`. */
export const KEYWORD_KEY = "choice-ident";
export const ARGUMENT_KEY = "choice-value";
export const KEYWORDS_WITH_ARGUMENT: readonly string[] = ["upto", "through", "prefix-length-range", "address-mask"];
export const SIGNS: ReadonlyMap<string, string> = new Map([
  ["equal-literal", "="],
  ["plus-literal", "+"],
  ["minus-literal", "-"],
]);

/** The local names of a node and of its parent and grandparent, outermost first. */
export type Names = readonly string[];

export function isJunosRoot(id: string): boolean {
  return /^(?:junos(?:-\w+)?-conf-root|configuration):configuration$/u.test(id);
}

function suffixes(names: Names): readonly string[] {
  return names.slice(-3).map((_, at, last) => last.slice(at).join("/"));
}

function entryFor(table: Readonly<Record<string, string>>, names: Names): string | undefined {
  const key = suffixes(names).find((each) => Object.hasOwn(table, each));
  return key === undefined ? undefined : table[key];
}

/** No keyword has an underscore, and a leaf that is named like its parent is the parent's value: `metric 10`. */
export function isOmitted(names: Names, isLeaf: boolean): boolean {
  const name = names.at(-1) ?? "";
  if (name.includes("_") || (isLeaf && name === names.at(-2))) return true;
  const parents = entryFor(OMITTED, [name])?.split(" ") ?? [];
  return ["*", ...suffixes(names.slice(0, -1))].some((parent) => parents.includes(parent));
}

export function renamedKeyword(names: Names): string | undefined {
  return entryFor(RENAMED, names);
}

export function followerName(names: Names): string | undefined {
  return entryFor(FOLLOWERS, names);
}

export function keyKeyword(list: string, key: string): string | undefined {
  return NAMED_KEYS.has(`${list}/${key}`) ? key.replace(/-name$/u, "") : undefined;
}

/** The words of a list entry's keys. `word` quotes a value. */
export function junosKeyWords(
  list: string,
  keys: readonly (readonly [name: string, value: string])[],
  word: (value: string) => string,
): readonly string[] {
  return keys.flatMap(([name, value]) => {
    if (name === KEYWORD_KEY) return SIGNS.get(value) ?? word(value);
    if (
      name === ARGUMENT_KEY &&
      !keys.some(([key, text]) => key === KEYWORD_KEY && KEYWORDS_WITH_ARGUMENT.includes(text))
    )
      return value === "" ? [] : word(value);
    const keyword = keyKeyword(list, name);
    return keyword === undefined ? word(value) : [keyword, word(value)];
  });
}

/** A list entry with its keyword, if it has one. */
export function junosEntryWords(
  names: Names,
  keys: Parameters<typeof junosKeyWords>[1],
  word: (value: string) => string,
): readonly string[] {
  const list = names.at(-1) ?? "";
  return [...(isOmitted(names, false) ? [] : [renamedKeyword(names) ?? list]), ...junosKeyWords(list, keys, word)];
}
