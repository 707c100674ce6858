/**
 * Where the words of Junos differ from the names in its YANG modules. By default a device serves its modules without the
 * extension that marks some of these (`junos:cli-feature nokeyword`). The tables need only names, so a plan's review can use
 * them without a schema.
 */
import { KEYWORD_KEY, type NamedKey, writtenKeys } from "../../model/keyword-keys.ts";

/** Nodes whose keyword is omitted, each with the parents under which it is. A parent may be `grandparent/parent`; `*` is any. */
const OMITTED: Readonly<Record<string, string>> = {
  // Lists
  "abstract-interface": "gnf",
  apn: "apns",
  "arp-interface": "interfaces",
  blocklist: "blocklists",
  "category-profiles": "security-intelligence/default-policy security-intelligence/policy",
  cause: "header-redirect-set uri-redirect-set",
  "cdr-profile": "cdr-profiles",
  channel: "virtual-channel-groups",
  "charging-profile": "charging-profiles",
  client: "clients",
  "client-address-list": "client-list",
  contents: "file grpc-replay host user",
  "daemon-process": "processes",
  data: "apply-macro",
  definition:
    "flow-descriptions pcc-action-profiles pcc-rulebases pcc-rules pcc-time-of-day-profiles pcef/profile profiles",
  domain: "bridge-domains domains",
  "dynamic-tunnel": "dynamic-tunnels",
  "exclude-hop-list": "exclude-hops",
  "hop-list": "segment-list",
  "ifl-subscribers": "ifl-subscriber",
  instance: "routing-instances",
  interface: "interfaces map-to-interface",
  "interface-list": "interface-set",
  "intf-config": "interface",
  "mac-addr-list-item": "mac-list",
  "other-variables": "predefined-variable-defaults",
  "override-cmerror": "chassis/error fpc/error slot/error",
  "path-list": "path",
  "pim-dense-group-type": "dense-groups",
  "prefix-list": "rtf-prefix-list",
  "prefix-list-item": "*",
  "profile-entity": "distribution-profile",
  "rg-group": "redundancy-groups",
  "rib-list-item": "*",
  "rs-id-object": "redundancy-set",
  "rule-assoc": "pcc-rules",
  "server-group": "server-group",
  servers: "client",
  "snoop-segment": "snoop-segments",
  "transport-profile": "transport-profiles",
  "trigger-profile": "trigger-profiles",
  "tunnel-group": "soft-gre",
  "tunnel-interface": "interfaces",
  "ufd-group-name": "uplink-failure-detection/group",
  "upgrade-group": "upgrade-groups",
  vlan: "vlans",
  "vlan-config": "vlans",
  "vlan-group": "vlan-groups",
  "vmhost-syslog-object": "*",
  // Leafs
  "absolute-rate": "shaping-rate",
  "access-cac-bandwidth": "bandwidth multicast-video-bandwidth video-bandwidth",
  "access-profile-name": "access-profile",
  "acct-terminate-cause": "radius",
  "action-profile-name": "action-profile",
  addr: "server-ip",
  "addr-prefix": "nptv6-prefix prefix",
  "addr-prefix-name": "nptv6-prefix-name prefix-name",
  address: `address-family/inet backup-router block ccc destination-address domain/server if-route-exists
    inet6-backup-router interface/server ipsec-vpn-options/local-gateway locator multicast-client next-hop
    next-ip next-ip6 protector-pe reroute-address/inet reroute-address/inet6 server-group
    server-group/server-group source-address subscriber-ip-address subscriber-ipv6-address test-session/target
    test-session/target-address tftp/server transport-address wildcard-address`,
  age: "file-age",
  "anchoring-device-name": "secondary",
  "ap-name": "access-profile",
  "apn-ctrl-grp-name": "apn-control-group",
  "apn-ctrl-name": "apn-control",
  "apn-string": "apn",
  "as-number": "autonomous-system local-as",
  "ascii-buf": "ascii",
  aspath: "as-path-expand",
  "authentication-source-name": "authentication-source",
  "avg-fd-twoway": "avg-fd-twoway-threshold",
  "avg-fdv-twoway": "avg-fdv-twoway-threshold",
  "avg-flr-backward": "avg-flr-backward-threshold",
  "avg-flr-forward": "avg-flr-forward-threshold",
  bandwidth: "update-threshold-max-reservable",
  "bandwidth-limit": "maximum-bandwidth",
  "bandwidth-value": "bandwidth bw-value",
  "binary-buf": "binary",
  bits: "alternate-priority code-point dscp dscp-ipv6 exp ieee-802.1 ieee-802.1ad inet-precedence inet6-precedence",
  "block-interval": "server-fail",
  "bridge-domain": "server-reject-bridge-domain",
  bundle: "ieee-802.3ad",
  bw: "bandwidth",
  "ca-index": "trusted-ca",
  "cbr-value": "cbr",
  "cdr-profile-name": "cdr-profile",
  cells: "buffer-size",
  "cert-file": "ssl",
  certificate: "local",
  characters: "delimiter realm-delimiter",
  "class-name": "forwarding-class queue",
  "classifier-name": "*",
  codepoint: "mark-diffserv",
  "comment-string": "comment",
  community: "l2vpn-id vrf-target",
  "compute-profile-name": "compute",
  "conditional-metric-value": "*",
  "confederation-as": "confederation",
  "constant-value": "constant",
  content: "footer header title",
  "context-id": "context-identifier",
  "control-channel-name": "control-channel",
  count: "probe-count trigger violation-count",
  "csnp-interval-number": "*",
  "ctx-limit": "global-ctx-limit",
  "ctx-mem-limit": "global-ctx-mem-limit",
  days: "all-certificates ca-identity certificate-id",
  "default-action": "default-policy policies/default-policy",
  "default-rating-group": "default",
  "default-value": `aggregation-interface-set-name interface-set-name other-variables phy-ifd-interface-set-name
    phy-ifd-underlying-intf-set-name`,
  delay: "revert-time",
  "delay-val": "delay-round-trip",
  "delay-value": "delay",
  descr: "description",
  "destination-ip": "probe-ip",
  "dictionary-path": "dictionary",
  dscp: "dscp-code-points",
  "dst-addr": "destination-address",
  "dst-addr-name": "destination-address-name",
  "dynamic-profile-name": "dynamic-profile",
  "end-time": "to",
  "enhanced-hierarchical-policer-name": "enhanced-hierarchical-policer",
  "epd-threshold-plp0": "epd-threshold",
  etype: "ether-type",
  event: "peer",
  "exclude-name": "exclude",
  factor: "sla-export-factor",
  "fc-name": "forwarding-class",
  "feb-slot": "feb",
  file: "debug-log",
  "file-name": "persistent-storage",
  filename: `capture-file interface-traceoptions/file local/file logo-image queue-statistics/file shmlog/file
    statistics/file traceoptions/file traffic-statistics-labeled-path/file traffic-statistics/file`,
  fill: "data-fill",
  filter: "notify-filter",
  "filter-name": "filter ingress-queuing-filter input iq-policing-filter output",
  "flowlabel-value": "flowlabel",
  "forwarding-policy-alias": "forwarding-policy",
  "fpc-slot": "fpc",
  "function-name": "function",
  "gbr-downlink": "guaranteed-bit-rate-downlink",
  "gbr-uplink": "guaranteed-bit-rate-uplink",
  group: "interface-group",
  "group-name": "handover-group ne-group ue-group",
  "group-value": "admin-groups",
  "grpie-prf-name": "grouped-ie-profile",
  high: "to",
  "hold-down-time": "hold-down",
  id: "device-id local-id peer-id",
  identifier: "esi virtual-gateway-esi",
  "identity-context-profile-name": "destination-identity-context-profile",
  "identity-hostname": "hostname",
  "identity-ipv4": "inet",
  "identity-ipv6": "inet6",
  "identity-user": "user-at-hostname",
  "ieset-name": "remove-ie-v1 remove-ie-v2",
  ifl: "l2-ifl",
  "index-number": "index",
  inet: "agent-id source-ip",
  "inet-old-style": "rib-group",
  "insert-before-name": "insert-before",
  "instance-name": "egress-te-backup-ip-forward",
  instantiation: "aggregate",
  "interface-device-name": "interface-group",
  "interface-name":
    "anchor-point interface next-interface peer-interface source-interface switch vtep-source-interface",
  "internal-forwarding-bandwidth-value": "internal-forwarding-bandwidth",
  interval: `commit-interval flat-file-accounting-interval flat-file-rollover-interval link-local-expiry-interval
    probe-interval sla-export-interval`,
  "intf-name": "interface",
  ip: "dest-ip inet server source-ip sw-dip sw-sip",
  "ip-address": "active-signal-route backup-signal-route dest-ip install-on-failure-route",
  "ip-prefix": "address",
  "ip4-address": "address",
  ipaddr: "address host host-address-base to",
  ipv6addr: "to",
  "jitter-val": "jitter",
  "jsrc-partition-name": "jsrc-partition",
  keyname: "authentication-key",
  "l2circuit-name": "protected-l2circuit",
  "label-value": "label",
  limit: `interface-mac-ip-limit interface-mac-limit mac-ip-table-size mac-move-limit mac-table-size maximum-paths
    maximum-prefixes maximum-routes maximum-subscribers`,
  "limit-threshold": "drop-excess hide-excess teardown",
  "limit-value": "egress-time ingress-time jitter-egress jitter-ingress jitter-rtt rtt",
  "link-subscription": "subscription",
  "loc-name": "locator",
  location: "dhcp-snooping-file dhcpv6-snooping-file persistent-file",
  log: "log-type",
  "log-options": "log",
  "logical-system-name": "logical-system target-logical-system",
  "loopback-address": "local-forwarding-ip peer-forwarding-ip",
  loss: "packet-loss",
  low: "destination-port mapped-port pool-default-port-range pool-default-twin-port-range port/range twin-port",
  "lpmap-name": "frame-relay-de",
  "lprewrite-name": "frame-relay-de",
  "lsp-name": "associate-lsp",
  "ma-name": "protect-maintenance-association",
  "mac-address": "inet inet6",
  "mac-ip-limit": "global-mac-ip-limit",
  "mac-limit": "global-mac-limit",
  "mape-domain-name": "allocation-domain",
  "mape-rule-name": "allocation-rule",
  "max-responses": "respond-bad-spi",
  "mbr-downlink": "maximum-bit-rate-downlink",
  "mbr-uplink": "maximum-bit-rate-uplink",
  "mesh-group-number": "mesh-group",
  message: "confirm-commands",
  metric: "override-metric",
  "metric-offset": "effective-aigp igp minimum-effective-aigp minimum-igp",
  "metric-value": "*",
  "metrics-profile-name": "metrics-profile",
  "micro-sid": "micro-srv6-sid",
  "micro-sid-value": "*",
  mode: "overhead-accounting",
  "msg-list-name": "v0 v1 v2",
  "msgie-prf-v1-name": "must-ie-v1",
  "msgie-prf-v2-name": "must-ie-v2",
  "mship-actions": "then",
  "multipath-rule-name": "multipath-rule",
  "name-of-feed":
    "add-destination-identity-to-feed add-destination-ip-to-feed add-source-identity-to-feed add-source-ip-to-feed",
  "ndra-name": "neighbor-discovery-router-advertisement",
  "next-hop-addr": "next-hop",
  nexthop: "spring-te-lsp-next-hop",
  "node-sid": "sid",
  "non-active-hold-prio-value": "*",
  normal: "monitor-cpu monitor-memory monitor-storage",
  "npc-slot": "npc",
  num: "maximum-per-pdn-service-flows",
  number: "algorithm maximum-contexts",
  "overhead-value": "account-layer2-overhead",
  parent: "redundant-parent",
  path: "as-path-group/as-path policy-options/as-path",
  "per-traffic-class-bandwidth": "bandwidth",
  percent: "ingress-egress-mcast maximum maximum/multicast remainder",
  percentage: "degradation sampling-percentage",
  "percentage-value": "max-sessions total-memory",
  period: "sampling-period",
  "pf-name": "port-forwarding-mappings",
  pname: "policy-map",
  "policer-overhead-value": "*",
  "policy-list": "longest-match",
  "policy-map-name": "policy-map",
  "policy-name": "policy",
  "pool-address-name": "address-name",
  "pool-name": "burst-pool location-pool-address overflow-pool pool",
  "port-group-uplink-alias": "port-group-uplink",
  "port-number": "client-port",
  prefix: "destination source",
  "prefix-value": "end-user-prefix",
  priority: "mac-learning-priority",
  "priority-value": "allocation-retention-priority",
  "probe-params-name": "active-probe-params",
  probes: "number-of-probes",
  profile: "advance-policy-based-routing-profile ethernet-aps event-trigger-profiles profiles security-profile",
  "profile-name": `associate-profile category-profiles drop-profile-map-set hcm-profile input-traffic-control-profile
    input-traffic-control-profile-remaining interface-set-input interface-set-output ip-reassembly-profile
    mirror-profile monitoring-profile output-traffic-control-profile output-traffic-control-profile-remaining
    payload-port-profile policy-decision-statistics-profile ppk-profile profile storm-control tunnel-inspection`,
  "proxy-mac-address": "proxy-mac",
  "psd-name": "interface-shared-with peer-psd",
  "qci-value": "default-bearer-qci",
  "range-end": "block-label-range dynamic-label-range lsi-label-range srgb-label-range static-label-range",
  "range-high": "to",
  rate: `adjust-minimum buffer-rate delay-buffer-rate guaranteed-rate input-shaping-rate rate-limit
    report-ingress-shaping-rate shaping-rate shaping-rate-excess-high shaping-rate-excess-low
    shaping-rate-excess-medium-high shaping-rate-excess-medium-low shaping-rate-priority-high
    shaping-rate-priority-low shaping-rate-priority-medium shaping-rate-priority-medium-low
    shaping-rate-priority-strict-high transmit-rate`,
  "rd-type": "route-distinguisher",
  "refresh-interval": "interval",
  "regular-expression": "unicast-tunnel-name-regular-expression",
  "remote-af-name": "peer-gnf",
  "remote-nh-addr": "remote-nexthop",
  "resilient-seed-value": "*",
  retry: "retry-count",
  "retry-timer": "blacklist",
  "return-segment-list-name": "return-path",
  "rewrite-rule-name": "*",
  "ri-name": "routing-instance",
  "rib-group-name": "ipv4 ipv4-color ipv6 ipv6-color tag",
  "ribgroup-name": "rib-group",
  "router-id": "ipv4-source-router-id ipv6-source-router-id",
  "routing-instance-name": "probe-routing-instance routing-instance",
  "rqueue-num": "forwarding-class",
  "rti-name": "ip-forward",
  "rules-action-profile": "pcc-action-profile",
  "sample-rate": "adaptive-sample-rate",
  "sampling-interval": "interval",
  "sampling-ratio": "ratio",
  "seed-value": "hash-seed",
  "server-name": "web-server",
  "service-profile-name": "service-profile",
  "service-set-name": "service-set",
  "session-count": "reduce-timeout send-cookie",
  "set-name": "address-set egress-te-set",
  sid: "end-dt4-sid end-dt46-sid end-dt6-sid",
  "sid-label": "segment",
  size: "burst-size data-size file-size",
  "sla-rule-name": "sla-rule",
  "slice-name": "slice",
  slot: "fpc pic",
  source: "tunnel-destination-mac unnumbered-address",
  "source-end-user-profile-name": "*",
  "standby-mode-choice": "standby-mode",
  "start-time": "time",
  "static-sid": "micro-adjacency-sid",
  "string-key-id": "key-id",
  "subgroup-name": "link-protection-sub-group",
  "switch-type": "local-route-switch",
  symmetrical: "minimum-links",
  "syslog-interval": "ltv-syslog-interval",
  "tag-rule-name": "tag-rule",
  "tag-value": "address/tag",
  "tag2-value": "tag2",
  "target-value": "target",
  "template-name": "label-switched-path-p2mp-template label-switched-path-template template",
  "thres-free": "free-space",
  threshold: "quota-threshold",
  "threshold-percent": "update-threshold",
  time: "maximum-time-in-cache rule-activation-time rule-deactivation-time",
  "time-in-seconds": "recovery-timeout",
  timeout: `auth-phase-failure backoff idle-after-switch-over idle-timeout init-phase-failure per-packet-loss-timeout
    purge-timeout switch-idle-time`,
  "timeout-value": "timeout",
  timer: "mac-persistence-timer",
  "to-vlan-id": "translate",
  "traffic-class-map-name": "*",
  "translation-table-name": "*",
  "transport-profile-name": "transport-profile",
  "tunnel-end-point": "encapsulate",
  type: "jitter-type",
  "type-high": "to",
  "type-val": "type",
  url: "http-redirect-options then/redirect",
  "use-string": "dhcp-option82/vendor-id",
  "user-name": "user",
  "user-value": "aigp-adjust",
  username: "user",
  value: `arguments data equals flags greater-than has-prefix has-suffix interval-range less-than matches parameters
    tags threshold`,
  "vlan-name": "analyzer-vlan server-reject-vlan",
  vlimit: "volume-limit",
  "window-size": "maximum-contention-window minimum-contention-window",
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
  "monitor-cpu/normal": "threshold",
  "monitor-memory/normal": "threshold",
  "monitor-storage/normal": "threshold",
};

/** The keys that have a keyword, as `list/key`. */
const NAMED_KEYS: ReadonlySet<string> = new Set(
  `agent-specifier/aci agent-specifier/ari clock-client/local-ip-address clock-source/local-ip-address control-ports/fpc
  control-ports/port destined-port/translated-port dlv/domain dlv/trusted-anchor drop-profile-map/loss-priority
  drop-profile-map/protocol from-zone/to-zone listening-port/listening-address mac/remote-vtep policy/to-zone-name
  route/routing-instance start-date/stop-date start-time/stop-time upload/destination upload/filename
  virtual-link/neighbor-id virtual-link/transit-area vsi-manager/vsi-instance vsi-manager/vsi-type
  vsi-manager/vsi-version address-range/low address-range/high allowed-proxy-pair/local allowed-proxy-pair/remote
  destination-address-range/low destination-address-range/high destination-port-range/low destination-port-range/high
  local-port-range/low local-port-range/high remote-port-range/low remote-port-range/high source-address-range/low
  source-address-range/high mcc/mnc peer/port`.split(/\s+/u),
);

/** The values of a keyword key that are written as signs. */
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

/** Only one keyword has an underscore, and a leaf that is named like its parent is the parent's value: `metric 10`. */
export function isOmitted(names: Names, isLeaf: boolean, siblings: Names = []): boolean {
  const name = names.at(-1) ?? "";
  // SRX has `port range 1024 to 2048`, and MX `port range low 1024 high 2048`.
  if (name === "ipv4_addr" || (name === "low" && siblings.includes("high"))) return false;
  if (name.includes("_") || (isLeaf && name === names.at(-2))) return true;
  const parents = entryFor(OMITTED, [name])?.split(/\s+/u) ?? [];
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
  keys: readonly NamedKey[],
  word: (value: string) => string,
): readonly string[] {
  return (writtenKeys(keys) ?? keys).flatMap(([name, value]) => {
    if (name === KEYWORD_KEY) return SIGNS.get(value) ?? word(value);
    const keyword = keyKeyword(list, name);
    return keyword === undefined ? word(value) : [keyword, word(value)];
  });
}

/** A list entry with its keyword, if it has one. */
export function junosEntryWords(
  names: Names,
  keys: readonly NamedKey[],
  word: (value: string) => string,
): readonly string[] {
  const list = names.at(-1) ?? "";
  return [...(isOmitted(names, false) ? [] : [renamedKeyword(names) ?? list]), ...junosKeyWords(list, keys, word)];
}
