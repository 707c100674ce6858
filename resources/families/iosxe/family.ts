import type { ModelFamily } from "../../family.ts";
import { cdpKind } from "./kinds/cdp.ts";
import { configSchema } from "./config.ts";
import { aclCapability } from "./kinds/acl.ts";
import { prefixListCapability } from "./kinds/prefix-list.ts";
import { policyCapability } from "./kinds/routing-policy.ts";
import { bannerCapability } from "./kinds/banner.ts";
import { lldpCapability } from "./kinds/lldp.ts";
import { snmpCapability } from "./kinds/snmp.ts";
import { userCapability } from "./kinds/user.ts";
import { interfaceCapability } from "./kinds/interface.ts";
import { lagCapability } from "./kinds/lag.ts";
import { vlanCapability } from "./kinds/vlan.ts";
import { vrfCapability } from "./kinds/vrf.ts";
import { VPN_NAMES, bgpCapability } from "./kinds/bgp.ts";
import { ospfCapability } from "./kinds/ospf.ts";
import { peerCapability } from "./kinds/bgp-peer.ts";
import { routeCapability } from "./kinds/static-route.ts";
import { syslogCapability } from "./kinds/syslog.ts";
import { dnsCapability } from "./kinds/dns.ts";
import { ntpCapability } from "./kinds/ntp.ts";
import { asPathListCapability, communityListCapability } from "./kinds/bgp-lists.ts";
import { dynamicPeerCapability, groupCapability } from "./kinds/bgp-group.ts";
import { isisCapability } from "./kinds/isis.ts";
import { peerDocuments } from "../../mapping/peer-documents.ts";

export const iosxe: ModelFamily = {
  name: "iosxe",
  version: 8,
  recognises: ({ module }) => module === "Cisco-IOS-XE-native",
  kinds: {
    VRF: vrfCapability,
    VLAN: vlanCapability,
    LAG: lagCapability,
    Interface: interfaceCapability,
    ACL: aclCapability,
    StaticRoute: routeCapability,
    OSPF: ospfCapability,
    PrefixList: prefixListCapability,
    RoutingPolicy: policyCapability,
    BGP: bgpCapability,
    BGPGroup: groupCapability,
    BGPPeer: peerDocuments({
      peers: peerCapability,
      groups: groupCapability,
      vpnNames: VPN_NAMES,
      activatesEach: true,
    }),
    BGPDynamicPeer: dynamicPeerCapability,
    CommunityList: communityListCapability,
    ASPathList: asPathListCapability,
    ISIS: isisCapability,
    NTP: ntpCapability,
    DNS: dnsCapability,
    Syslog: syslogCapability,
    User: userCapability,
    SNMP: snmpCapability,
    LLDP: lldpCapability,
    Banner: bannerCapability,
  },
  filterLists:
    /^\/native\/(?:route-map|policy\/(?:class|policy)-map|(?:(?:ip|ipv6|mac)\/)?(?:as-path\/)?[\w-]*(?:access|prefix|community)-lists?(?:\/[\w-]+)*)$/u,
  nativeFeatures: {
    EVPN: ["native/l2vpn"],
    Multicast: ["native/ip/pim", "native/ip/multicast-routing", "native/ip/igmp"],
    MPLS: ["native/mpls"],
  },
  vendorKinds: { CDP: cdpKind },
  partLists: {
    Interface: /^\/native\/router\/.+\/passive-interface(?:\/interface)?$/u,
    VRF: /^\/native\/(?:(?:ip|ipv6)\/route|router\/bgp\/address-family\/with-vrf\/ipv[46])\/vrf$/u,
  },
  addressPaths: ["native/interface/.+", "native/interface/Port-channel-subinterface/.+"].flatMap((port) => [
    `${port}/ip/address/primary/address`,
    `${port}/ip/address/secondary`,
    `${port}/ipv6/address/prefix-list`,
  ]),
  configSchema,
};
