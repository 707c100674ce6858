/**
 * The evidence for each show command that a profile parses. A recording counts only if it is of exactly that command.
 * The recordings stay outside this repository: TENURE_DIALOGUE_DIR holds a clone of each, under the last part of its name.
 */
export interface Recording {
  /** On GitHub. */
  readonly repository: string;
  /** A file or a folder. */
  readonly path: string;
}

/** A test that sends the command to a running router. */
export interface RealRouter {
  readonly test: string;
}

const inRepository =
  (repository: string, folder: string) =>
  (path: string): Recording => ({ repository, path: `${folder}/${path}` });

const ntc = inRepository("networktocode/ntc-templates", "tests");
const genie = inRepository("CiscoTestAutomation/genieparser", "src/genie/libs/parser/iosxe/tests");
const napalm = inRepository("napalm-automation/napalm", "test/ios/mocked_data");
const muninn = inRepository("ChartinoLabs/Muninn", "tests/parsers/iosxe");
/** Each of its reports has the outputs of many commands, under Markdown headings. */
const eantc = inRepository("krikoon73/cc_eantc_2025", "eantc2024/testbeds");

const EOS_VRF = eantc("srv6/tests/3.01-l3vpn-final/test_results_2024-02-21:13:20:52.384038/PE41-J2-161_merged.md");

function servedIn(test: string, commands: readonly string[]): Readonly<Record<string, RealRouter>> {
  return Object.fromEntries(commands.map((command) => [command, { test: `test/peers/${test}.test.ts` }]));
}

/** By profile and command. */
export const EVIDENCE: Readonly<Record<string, Readonly<Record<string, Recording | RealRouter>>>> = {
  "cisco-ios-cli": {
    "show privilege": genie("ShowPrivilege"),
    "show vtp status": genie("ShowVtpStatus"),
    "show vlan brief": genie("ShowVlanBrief"),
    "show snmp user": ntc("cisco_ios/show_snmp_user"),
    "show interfaces": ntc("cisco_ios/show_interfaces"),
    "show ip bgp all neighbors": muninn("show_ip_bgp_all_neighbors/001_live_device"),
    "show bgp ipv4 unicast neighbors": napalm("test_get_bgp_neighbors/normal/show_bgp_ipv4_unicast_neighbors.txt"),
    "show bgp ipv6 unicast neighbors": napalm("test_get_bgp_neighbors/normal/show_bgp_ipv6_unicast_neighbors.txt"),
    "show bgp vpnv4 unicast all neighbors": napalm(
      "test_get_bgp_neighbors/vrfs_mdt/show_bgp_vpnv4_unicast_all_neighbors.txt",
    ),
    "show bgp ipv4 multicast neighbors": napalm(
      "test_get_bgp_neighbors/mcast_ipv6/show_bgp_ipv4_multicast_neighbors.txt",
    ),
    "show bgp ipv4 mdt all neighbors": napalm("test_get_bgp_neighbors/vrfs_mdt/show_bgp_ipv4_mdt_all_neighbors.txt"),
    "show bgp l2vpn vpls all neighbors": genie("ShowBgpAllNeighbors/cli/equal/golden_output3_output.txt"),
    "show ip ospf neighbor": ntc("cisco_ios/show_ip_ospf_neighbor"),
    "show isis neighbors": ntc("cisco_ios/show_isis_neighbors"),
    "show lldp neighbors": ntc("cisco_ios/show_lldp_neighbors"),
    "show vrf": muninn("show_vrf/001_live_device"),
    "show ip route summary": ntc("cisco_ios/show_ip_route_summary"),
    "show ip route vrf {vrf} summary": genie("ShowIpRouteSummary/cli/equal/golden_output_3_output.txt"),
    "show ipv6 route summary": genie("ShowIpv6RouteSummary/cli/equal"),
    "show ip route": muninn("show_ip_route/001_live_device"),
    "show ip route vrf {vrf}": muninn("show_ip_route/003_vrf1_eigrp_ospf_isis_rip"),
    "show ipv6 route": muninn("show_ipv6_route/001_default_vrf_ecmp"),
    "show ipv6 route vrf {vrf}": muninn("show_ipv6_route/003_vrf1_isis_rip"),
    "show ip route {address} {mask}": napalm("test_get_route_to/normal/show_ip_route_1_0_4_0_255_255_255_0.txt"),
    "show ip route vrf {vrf} {address} {mask}": napalm(
      "test_get_route_to/normal/show_ip_route_vrf_TEST_1_0_4_0_255_255_255_0.txt",
    ),
    "show ipv6 route {prefix}": genie("ShowIpv6RouteWord/cli/equal/golden_output_with_lisp_ipv6_route_output.txt"),
    "show bgp vpnv4 unicast vrf {vrf} neighbors {peer} advertised-routes": genie(
      "ShowBgpNeighborsAdvertisedRoutes/cli/equal/golden_output6_output.txt",
    ),
    "show bgp vpnv4 unicast vrf {vrf} neighbors {peer} received-routes": genie(
      "ShowBgpNeighborsReceivedRoutes/cli/equal/golden_output3_output.txt",
    ),
  },
  "arista-eos-cli": {
    "show interfaces": ntc("arista_eos/show_interfaces"),
    "show lldp neighbors": ntc("arista_eos/show_lldp_neighbors"),
    "show ip route vrf {vrf}": EOS_VRF,
    "show ipv6 route vrf {vrf}": EOS_VRF,
  },
  "cisco-nxos-cli": { "show interface": ntc("cisco_nxos/show_interface") },
  "cisco-iosxr-cli": { "show interfaces": ntc("cisco_xr/show_interfaces") },
  frr: {
    ...servedIn("frr-network", ["show daemons", "show watchfrr"]),
    ...servedIn("frr-access", [
      "show ip route vrf {vrf} {address}",
      "show ip route vrf {vrf} summary",
      "show ipv6 route vrf {vrf} summary",
      "show bgp vrf {vrf} ipv4 unicast {prefix}",
    ]),
    ...servedIn("frr-prefixes", [
      "show interface vrf all",
      "show bgp vrf all neighbors",
      "show bgp vrf all summary",
      "show ip ospf vrf all neighbor",
      "show isis vrf all neighbor detail",
      ...["ip", "ipv6"].flatMap((family) => [
        `show ${family} route vrf all summary`,
        `show ${family} route vrf {vrf}`,
        `show ${family} route vrf {vrf} {prefix}`,
      ]),
      ...["ipv4", "ipv6"].flatMap((family) => [
        `show bgp vrf {vrf} ${family} unicast neighbors {peer} routes`,
        `show bgp vrf {vrf} ${family} unicast neighbors {peer} advertised-routes`,
        `show bgp vrf {vrf} ${family} unicast neighbors {peer} received-routes`,
        `show bgp vrf {vrf} ${family} unicast neighbors {peer} prefix-counts`,
      ]),
    ]),
    ...servedIn("frr-filter-routes", ["show bgp vrf {vrf} ipv4 unicast"]),
  },
};

/** By profile. Their patterns follow the output of a related command, such as the one for another VRF or family. */
export const WITHOUT_EVIDENCE: Readonly<Record<string, readonly string[]>> = {
  "cisco-ios-cli": [
    "show bgp vpnv6 unicast all neighbors",
    "show bgp ipv6 multicast neighbors",
    "show bgp l2vpn evpn neighbors",
    "show ipv6 route vrf {vrf} summary",
    "show ipv6 route vrf {vrf} {prefix}",
    "show bgp ipv4 unicast neighbors {peer} routes",
    "show bgp ipv6 unicast neighbors {peer} routes",
    "show bgp vpnv4 unicast vrf {vrf} neighbors {peer} routes",
    "show bgp vpnv6 unicast vrf {vrf} neighbors {peer} routes",
    "show bgp ipv4 unicast neighbors {peer} advertised-routes",
    "show bgp ipv6 unicast neighbors {peer} advertised-routes",
    "show bgp vpnv6 unicast vrf {vrf} neighbors {peer} advertised-routes",
    "show bgp ipv4 unicast neighbors {peer} received-routes",
    "show bgp ipv6 unicast neighbors {peer} received-routes",
    "show bgp vpnv6 unicast vrf {vrf} neighbors {peer} received-routes",
    "show bgp ipv4 unicast neighbors {peer}",
    "show bgp ipv6 unicast neighbors {peer}",
    "show bgp vpnv4 unicast vrf {vrf} neighbors {peer}",
    "show bgp vpnv6 unicast vrf {vrf} neighbors {peer}",
    "show bgp ipv4 unicast",
    "show bgp ipv6 unicast",
    "show bgp vpnv4 unicast vrf {vrf}",
    "show bgp vpnv6 unicast vrf {vrf}",
  ],
  "arista-eos-cli": [
    "show bgp neighbors vrf all",
    "show ip ospf neighbor vrf all",
    "show isis neighbors vrf all",
    "show ip route vrf all summary",
    "show ipv6 route vrf all summary",
    "show ip route vrf {vrf} {prefix}",
    "show ipv6 route vrf {vrf} {prefix}",
    "show ip bgp neighbors {peer} routes vrf {vrf}",
    "show ipv6 bgp peers {peer} routes vrf {vrf}",
    "show ip bgp neighbors {peer} advertised-routes vrf {vrf}",
    "show ipv6 bgp peers {peer} advertised-routes vrf {vrf}",
    "show ip bgp neighbors {peer} received-routes vrf {vrf}",
    "show ipv6 bgp peers {peer} received-routes vrf {vrf}",
    "show ip bgp summary vrf {vrf}",
    "show ipv6 bgp summary vrf {vrf}",
    "show ip bgp vrf {vrf}",
    "show ipv6 bgp vrf {vrf}",
  ],
  frr: [
    "show ipv6 route vrf {vrf} {address}",
    "show bgp vrf {vrf} ipv6 unicast {prefix}",
    "show bgp vrf {vrf} ipv6 unicast",
  ],
};
