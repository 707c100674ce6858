/**
 * EOS commands, in the notation of command-table.ts. Each table names the chapters of the EOS User Manual that define it.
 * Rows were compared with recorded configurations of 4.23 to 4.36, and with those that Arista's AVD generates.
 * Defaults were compared with `show running-config all` in pyeapi's fixtures. See docs/development/simulator.md.
 * `no storm-control broadcast`, without `level`, is the form in public output of `show running-config all`.
 */

/** "Command-Line Interface", "User Security", "Switch Administration Commands", "SNMP". */
const SYSTEM = `
@ exec
configure [session W [commit|abort]]
terminal dont-ask
show configuration sessions [detail]
show session-config
show (bgp|isis) neighbors vrf all
show (ip bgp neighbors|ipv6 bgp peers) H (routes|advertised-routes|received-routes) vrf W
show (ip|ipv6) bgp [summary] vrf W
show ip route [vrf W] P
show ip ospf neighbor vrf all
show port-channel [summary|dense]
@ config
enable (password|secret) {T}
aaa root {T} ; both
username W ssh-key [secondary] {T}
username W {[privilege 0..15] [role W] [privilege 0..15] [shell W] [nopassword|secret T]}
(alias W|service routing protocols model|transceiver qsfp default-mode|vlan internal order|clock timezone) {T}
logging (monitor|buffered) {[T]} ; on
logging trap {[T]} ; on ; default informational
logging console {[T]} ; on ; default errors
logging synchronous {[level W]}
logging on ; on
logging facility {W} ; default local4
logging (format W|level W) {[T]} ; default traditional
logging policy match {T}
logging [vrf W] (host W [N] {[protocol W]}|(source-interface|local-interface) {I})
hostname {W}
ip domain lookup [vrf W] source-interface {I}
ip name-server [vrf W] H {[T]}
(dns domain|ip domain-name|ip host W) {T}
ip domain-list W
snmp-server (location|contact|chassis-id|engineID local) {T}
snmp-server [vrf W] (local-interface|source-interface) {I}
snmp-server view W W {included|excluded}
snmp-server community W {[view W] [ro|rw] [ipv6 W] [W]} ; sorted
snmp-server group W (v1|v2c|v3 (auth|noauth|priv)) {[T]}
snmp-server user W {W} (v1|v2c|v3) {[T]}
snmp-server host W [vrf W] [informs|traps] {[version (1|2c|3 (auth|noauth|priv))]} W {[T]}
snmp-server vrf default ; on
snmp-server (enable traps [T]|vrf W)
snmp-server (engineID remote W [udp-port N] {W}|extension W {T}|(ipv4|ipv6) access-list {W} [vrf W])
(tacacs-server|radius-server) (key|deadtime|attribute N) {T}
(tacacs-server|radius-server) timeout {N} ; default 5
radius-server retransmit {N} ; default 3
radius-server dynamic-authorization port {N}
(tacacs-server|radius-server) host W {[single-connection]} [vrf W] [port N|auth-port N] [acct-port N] {[T]}
ip (tacacs|radius) [vrf W] source-interface {I}
aaa group server (tacacs+|radius) W ; enters sg
aaa authentication (login|enable) default {T} ; default local
aaa authentication ((login|enable|dot1x) W {T}|policy T)
aaa authorization (serial-console|policy local default-role {W})
aaa authorization config-commands ; on
aaa (authorization|accounting) (exec|commands W|system|dot1x) W {T}
ntp (authentication-key N {W T}|trusted-key {L}|authenticate {[servers]}|local-interface {[vrf W] I})
ntp server [vrf W] W {[T]} ; sorted
ntp (qos dscp {N}|serve all|serve (ip|ipv6) access-group {W} [vrf W] in)
vrf instance W ; enters vrf
management ssh ; enters mgmt-ssh
management console ; enters mgmt-console
management api http-commands ; enters mgmt-api-http-cmds
management api (gnmi|netconf|restconf) ; enters mgmt-api
daemon W ; enters daemon
queue-monitor length [log {N}]
service interface inactive port-id allocation disabled ; both
system l1 ; enters system-l1
@ system-l1
unsupported (speed|error-correction) action {W}
@ daemon
exec {T}
shutdown ; on
@ mgmt-api
transport (grpc|ssh|https) W ; enters mgmt-api-transport
@ mgmt-api-transport
(ssl profile|port|vrf) {W}
@ sg
server T
@ vrf
(description|rd) {T}
@ mgmt-ssh mgmt-console
idle-timeout {N} ; default 0
@ mgmt-ssh
(ip|ipv6) access-group {W} [vrf W] in
(authentication W|cipher|key-exchange|mac|connection W|client-alive W|log-level) {T}
server-port {N} ; default 22
shutdown
@ mgmt-api-http-cmds
protocol https {[T]} ; on
protocol http {[T]}
@ mgmt-api-http-cmds mgmt-vrf
shutdown ; on
(ip|ipv6) access-group {W}
@ mgmt-ssh mgmt-api-http-cmds
vrf W ; enters mgmt-vrf
`;

/** "VLANs", "Spanning Tree Protocol", "Multi-Chassis Link Aggregation", "Quality of Service", "802.1X Port Security". */
const SWITCHING = `
@ config
spanning-tree mode {mstp|rstp|rapid-pvst|none|backup}
spanning-tree vlan-id L ; set ; on
spanning-tree (vlan-id|mst) L priority {0..61440} ; set ; default 32768
spanning-tree priority {0..61440} ; default 32768
spanning-tree (edge-port (bpduguard|bpdufilter) default|guard loop default|root super|mst pvst border)
spanning-tree mst configuration ; enters mst
errdisable recovery (cause W|interval {N}) ; default 300
(lldp run|ip igmp snooping [vlan N]) ; on
(lldp tlv transmit W|ip icmp redirect) ; on
(lldp (timer|hold-time)|arp aging timeout default) {N}
switchport default mode {access|routed} ; default access
switchport default phone (vlan|cos|trunk) {W}
ip (dhcp snooping|arp inspection) vlan L ; set
ip dhcp (snooping [information option|bridging]|relay (information option|always-on))
dot1x (system-auth-control|dynamic-authorization|protocol W bypass)
mac address-table aging-time {N} ; default 300
vlan L ; enters vlan ; sorted
interface I ; enters if ; sorted
ip virtual-router mac-address {W}
monitor session W T
qos map T
qos profile W ; enters qos-profile
class-map [type qos] {match-any} W ; enters cmap-qos
policy-map [type (qos|quality-of-service)] W ; enters pmap-qos
mlag [configuration] ; enters mlag
ip address virtual source-nat vrf W {address A}
dhcp relay ; enters dhcp-relay
dot1x ; enters dot1x
@ dhcp-relay
(tunnel|mlag peer-link) requests disabled
@ dot1x
aaa (unresponsive ([phone|recovery] action|eap response)|accounting update interval) {T}
mac based authentication (delay|hold period) {T}
radius av-pair (service-type|framed-mtu {N})
@ vlan
trunk group W ; sorted
@ cmap-qos
match {T}
@ pmap-qos
class W ; enters pmap-c-qos
@ pmap-c-qos
(set (dscp|cos|traffic-class)|police) {T}
@ mlag
domain-id {W}
heartbeat-interval {N} ; default 4000
local-interface {I}
peer-address ({H}|heartbeat {T})
peer-link {I}
(dual-primary (detection|recovery) {T}|reload-delay [mlag|non-mlag] {W}|shutdown)
`;

/** "Ethernet Ports", "Port Channels and LACP", "VRRP and VARP", "VXLAN". */
const INTERFACES = `
@ if
description {T}
shutdown
load-interval {N}
mtu {68..65535} ; default 1500 ; only eos-4.28
[l2] mtu {68..65535}
mac-address {W}
speed {T}
flowcontrol (send|receive) {W} ; default off
logging event W ; both
switchport (access|trunk native) vlan {1..4094|tag} ; default 1
switchport phone (vlan {1..4094}|trunk {T})
switchport trunk allowed vlan {all|none|[add|remove|except] L} ; default 1-4094
switchport mode {access|trunk [phone]|dot1q-tunnel} ; default access
switchport trunk group W ; sorted
switchport ; both
(autostate|lldp (transmit|receive)|snmp trap link-change) ; on
encapsulation dot1q vlan {1..4094}
vrf {W}
no (ip address|ip helper-address|ipv6 address|ip virtual-router address|vrrp N)
ip address [virtual] {P|A A|dhcp|unnumbered I}
ip address [virtual] (P|A A) secondary
ip helper-address W [vrf W] {[source-interface I]}
ip (proxy-arp|local-proxy-arp|directed-broadcast|arp inspection trust|verify source|igmp|attached-host route export)
ipv6 (enable|address T|nd T)
(ip|ipv6|mac) access-group {W} (in|out)
channel-group {N mode (active|passive|on)}
(lacp (timer|system-id)|port-channel min-links) {W} ; default normal
lacp port-priority {N} ; default 32768
port-channel lacp fallback timeout {N} ; default 90
port-channel lacp fallback {[static|individual]}
mlag {1..2000}
(bfd interval|arp aging timeout|poe W|service-profile) {[T]}
(pim ipv4 sparse-mode|sflow enable)
ip ospf (cost {N}|network {W}|area {W}|dead-interval {N}|neighbor bfd|mtu-ignore)
ip ospf hello-interval {N} ; default 10
ip ospf priority {N} ; default 1
ip ospf (authentication {[message-digest]}|authentication-key {T}|message-digest-key N {W T})
switchport port-security [mac-address maximum {N}|violation {T}] ; default 1
storm-control (all|broadcast|multicast|unknown-unicast) {level T}
spanning-tree portfast {[edge|network|auto]} ; default auto
spanning-tree ((bpduguard|bpdufilter) {enable|disable}|guard {root|loop|none}|(link-type|cost) {W})
spanning-tree port-priority {N} ; default 128
dot1x (pae {W}|reauthentication|mac based authentication {[T]}|eapol T)
dot1x (unauthorized (access|native) vlan membership egress|aaa unresponsive [phone] action {T})
dot1x (host-mode|timeout W|reauthorization request limit|authentication failure) {T}
dot1x port-control {auto|force-authorized|force-unauthorized} ; default force-authorized
(ip|ipv6) virtual-router address W
vrrp 1..255 priority-level {1..254} ; default 100
vrrp 1..255 preempt ; on
vrrp 1..255 (ipv4 (A secondary|{A}|version {N})|ipv6 H|disabled)
vrrp 1..255 (advertisement interval|preempt delay|tracked-object W|peer authentication|session description|timers delay reload) {T}
vxlan ([mlag] source-interface {I}|virtual-router encapsulation mac-address {W}|udp-port {N})
vxlan (vlan [add|remove] L|vrf W) vni {W} ; sorted
vxlan [vlan N] flood vtep {T}
vxlan (encapsulation|learn-restrict) {T}
evpn ethernet-segment ; enters evpn-es
@ evpn-es
(identifier|route-target import) {W}
@ if qos-profile
qos trust {cos|dscp} ; both
(qos (cos|dscp) {N}|shape rate {T})
service-policy [type qos] (input|output) {W}
tx-queue N ; enters if-txq
@ if-txq
(bandwidth|shape rate) {T}
priority {strict} ; on ; default strict
`;

/** "IS-IS". Except `set-overload-bit`, the lines are those of recorded EOS 4.31 configurations in JulioPDX/learning_labs. */
const ISIS = `
@ config
router isis W ; enters router-isis
@ router-isis
net W
(is-type {W}|router-id ipv4 {A}|log-adjacency-changes|set-overload-bit)
address-family (ipv4|ipv6) unicast ; enters router-isis-af
@ router-isis-af
(multi-topology|maximum-paths {N}|bfd all-interfaces)
@ if
isis ((enable|circuit-type|metric|network) {W}|passive)
`;

/**
 * "ACLs and Route Maps", "IPv4", "OSPFv2", "Border Gateway Protocol", "EVPN".
 * Routes that differ only in distance coexist: pyeapi's system test of static routes.
 */
const ROUTING = `
@ config
(ip|ipv6) access-list standard W ; enters std-acl
(ip|mac) access-list W ; enters acl
ipv6 access-list W ; enters ipv6-acl
ip routing [vrf W] ; both
(ipv6 unicast-routing|ip routing ipv6 interfaces) [vrf W]
no ((ip|ipv6) prefix-list W|route-map W|ip as-path access-list W|ip (community-list|extcommunity-list) [regexp] W)
ip ((community-list|extcommunity-list) [regexp]|as-path access-list) W (permit|deny) T
(ip|ipv6) prefix-list W ; enters ip-pfx
ip prefix-list W [seq N] {(permit|deny) P [eq N] [ge N] [le N]} ; sorted
no (ip|ipv6) route [vrf W] P
(ip|ipv6) route [vrf W] (P|A A) (I [H]|H) {[track bfd]} [1..255] {[tag N] [name W] [metric N]} ; sorted
route-map W [{permit|deny}] [N] ; enters route-map ; sorted
router bgp W ; enters router-bgp
router ospf N [vrf W] ; enters router-ospf
peer-filter W ; enters peer-filter
router bfd ; enters router-bfd
router multicast ; enters router-multicast
@ peer-filter
N {match as-range W result (accept|reject)} ; sorted
@ router-bfd
[multihop] interval {T}
@ router-multicast
(ipv4|ipv6) ; enters router-multicast-af
@ router-multicast-af
(routing|software-forwarding {W})
@ acl std-acl ipv6-acl
counters per-entry
resequence [N [N]]
@ ip-pfx
seq N {(permit|deny) P [T]} ; sorted
@ route-map
match ((ip|ipv6) (address|next-hop|resolved-next-hop)|community|extcommunity|as-path|origin-as|router-id) {T}
sub-route-map {T}
@ router-ospf
router-id {A}
(auto-cost reference-bandwidth|max-lsa|maximum-paths|max-metric router-lsa|default-information originate|timers W W) {[T]}
log-adjacency-changes {[detail]} ; on
(bfd default|graceful-restart|passive-interface default)
passive-interface I ; both
(dn-bit-ignore|interface unnumbered hello mask tx {A}|distance ospf W {N}|summary-address P {[T]})
tunnel routes
point-to-point routes ; on
area W (filter P|nssa default-information-originate {[T]})
area W (stub|nssa|default-cost|range P) {[T]}
network (P|A A) {area W}
redistribute W {[T]}
@ router-bgp-vrf macvrf
rd [evpn domain W] {W}
route-target (import|export|both) T
@ macvrf
redistribute (W|router-mac T)
@ router-bgp router-bgp-vrf
(router-id|bgp cluster-id|bgp asn notation|distance bgp|maximum-paths|graceful-restart restart-time) {T}
timers bgp {N N} ; default 60 180
bgp (default ipv4-unicast|log-neighbor-changes) ; on
(graceful-restart|update W|bgp (bestpath|listen) T|shutdown)
no neighbor W
bgp (advertise-inactive|confederation (identifier {W}|peers T)|convergence [slow-peer] time {N}|host-routes fib direct-install)
neighbor interface W {peer-group T}
neighbor W (peer group {[W]}|remote-as {W})
neighbor W ((description|password|timers|local-as|maximum-routes|weight) {T}|update-source {I})
neighbor W (shutdown|bfd|next-hop-self|next-hop-unchanged|route-reflector-client|passive)
neighbor W (next-hop-peer|dont-capability-negotiate|monitoring|(bfd interval|export-localpref|link-bandwidth) {[T]})
neighbor W (ebgp-multihop|send-community|allowas-in|remove-private-as|rib-in pre-policy retain) {[T]}
@ router-bgp-af
neighbor W activate ; both
neighbor W (next-hop-self {[T]}|default-route-target {[only]}|domain remote|(encapsulation|next-hop address-family) {T})
(route import match-failure action discard|route-target (import|export) T)
@ router-bgp router-bgp-vrf router-bgp-af
bgp additional-paths (receive|send {T})
neighbor W ((route-map|prefix-list) {W} (in|out)|default-originate {[T]})
(network (P|A mask A)|aggregate-address P|redistribute W) {[T]}
@ router-bgp
vlan N ; enters macvrf ; sorted
vlan-aware-bundle W ; enters macvrf/bundle
@ macvrf/bundle
(rd {W}|route-target T|redistribute W|vlan {[add|remove] L})
@ router-bgp router-bgp-vrf
address-family (evpn|ipv4|ipv6|rt-membership) ; enters router-bgp-af ; sorted
@ router-bgp
vrf W ; enters router-bgp-vrf ; sorted
`;

export const EOS = SYSTEM + SWITCHING + INTERFACES + ROUTING + ISIS;
