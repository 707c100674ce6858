/**
 * IOS commands, in the notation of command-table.ts. Each table names the manuals that define it.
 * docs/development/simulator.md says which recordings they were compared with.
 */
const LEVEL = "0..7|emergencies|alerts|critical|errors|warnings|notifications|informational|debugging";

/** Configuration Fundamentals and Basic System Management Command References. */
const SYSTEM = `
@ exec
configure terminal revert timer 1..120
configure (confirm|revert now)
show archive [config rollback timer]
show vtp (status|password)
vtp primary [vlan]
show etherchannel summary
show ip bgp all neighbors
show bgp (ipv4|ipv6) unicast [neighbors [H [routes|advertised-routes|received-routes]]]
show bgp (vpnv4|vpnv6) unicast (all neighbors|vrf W [neighbors H [routes|advertised-routes|received-routes]])
show ip route [vrf W] A A
show vrf
show ip ospf neighbor
show isis neighbors
show (tcp|ip interface) brief
@ config
version {W}
service pad ; on
service timestamps (debug|log) {[T]}
service (password-encryption|tcp-keepalives-in|tcp-keepalives-out|sequence-numbers|compress-config|call-home|nagle)
service (dhcp|password-recovery) ; on
hostname {W}
boot system T
vrf definition W ; enters vrf
ip vrf W ; enters vrf
logging buffered {[discriminator W] [N] [${LEVEL}]} ; on
logging (console|monitor) {[discriminator W] [${LEVEL}]} ; on ; default debugging
logging on ; on
clock (timezone|summer-time) {T}
system mtu [routing|jumbo] {N}
ip (routing|multicast-routing)
ip cef ; both
ip (classless|forward-protocol nd) ; both
ip icmp rate-limit unreachable {[N]} ; on
ip (tcp synwait-time|local policy route-map|ssh bulk-mode) {W}
switch N provision {W}
logging discriminator W {T}
ip (source-route|bootp server|gratuitous-arps|domain-lookup|domain lookup) ; on
ipv6 (unicast-routing|cef)
ip (domain-name|domain name) [vrf W] {W}
ip (domain-list|domain list) [vrf W] W
ip (domain-lookup|domain lookup) [vrf W] source-interface {I}
ip host [vrf W] W {T}
ip name-server [vrf W] {H [H] [H] [H] [H] [H]} ; words ; only ios-xe-17
ip name-server [vrf W] H [T] ; only ios-15
ip dhcp excluded-address [vrf W] A [A]
ip dhcp pool W ; enters dhcp
archive ; enters archive
@ archive
log config ; enters archive-log-cfg
(path|maximum|time-period) {W}
write-memory
@ archive-log-cfg
(logging enable|hidekeys)
(logging size|notify syslog) {[T]}
@ vrf
(description|rd) {T}
address-family (ipv4|ipv6) [unicast] ; enters vrf-af
@ vrf vrf-af
route-target (export|import|both) W
(import|export) map {W}
@ dhcp
(network|host|default-router|dns-server|domain-name|client-identifier|hardware-address|vrf|next-server|bootfile) {T}
option N {T}
lease {T} ; default 1
`;

/** Security Command Reference. */
const SECURITY = `
@ config
enable [{algorithm-type (md5|sha256|scrypt)}] secret [level N] {T}
enable password [level N] {T}
username W {[privilege 0..15] [view W] [algorithm-type (md5|sha256|scrypt)] [nopassword|(secret|password) T]}
aaa new-model ; both
aaa group server tacacs+ W ; enters sg-tacacs+
aaa group server radius W ; enters sg-radius
aaa authentication (login|enable|dot1x|ppp|attempts) W {T}
aaa authorization (console|config-commands)
aaa accounting system guarantee-first ; on
aaa (authorization|accounting) (exec|network|commands 0..15|dot1x|identity|system|connection|auth-proxy) W {T}
aaa (accounting update|session-id) {T}
aaa server radius dynamic-author ; enters locsvr-da-radius
login (block-for|delay|on-failure|on-success|quiet-mode) {T}
security passwords min-length {N}
key chain W ; enters keychain
crypto isakmp key {[0|6] W} (address|hostname) T
dot1x (system-auth-control|critical eapol)
authentication mac-move permit
@ sg-tacacs+ sg-radius
server (name W|A [T])
server-private W {[T]}
ip (vrf forwarding {W}|(tacacs|radius) source-interface {I})
deadtime {N}
@ server-tacacs radius-server
address {(ipv4|ipv6) T}
(timeout|port|retransmit|automate-tester|[pac] key) {T}
single-connection
@ locsvr-da-radius
client W {[T]}
(server-key|port|auth-type) {T}
@ keychain
key N ; enters keychain-key ; sorted
@ keychain-key
(key-string|accept-lifetime|send-lifetime|cryptographic-algorithm) {T}
`;

/** Catalyst 3750-X and 9300 Command References: VLAN, Layer 2/3, Security and QoS commands. */
const SWITCHING = `
@ config
vtp (domain|password) {T}
vtp mode {server|client|transparent|off} ; default server
vtp version {1..3} ; default 1
vtp pruning
udld {enable|aggressive}
ip (dhcp snooping|arp inspection) vlan L ; set
ip (dhcp snooping (information option|verify mac-address)|igmp snooping [vlan N]) ; on
ip (dhcp snooping database|arp inspection validate) {T}
ip (dhcp snooping|device tracking|igmp snooping querier)
mls qos ; only ios-15
fhrp version vrrp {v2|v3} ; default v2
spanning-tree mode {pvst|rapid-pvst|mst}
spanning-tree (loopguard default|portfast [edge] [bpduguard|bpdufilter] default|extend system-id|uplinkfast|backbonefast|logging)
spanning-tree pathcost method {long|short}
spanning-tree mst configuration ; enters mst
spanning-tree vlan L ; set ; on
spanning-tree (vlan|mst) L priority {0..61440} ; set ; default 32768
spanning-tree vlan L root {primary|secondary}
spanning-tree vlan L hello-time {1..10} ; set ; default 2
spanning-tree vlan L forward-time {4..30} ; set ; default 15
spanning-tree vlan L max-age {6..40} ; set ; default 20
errdisable recovery cause W
errdisable recovery interval {30..86400} ; default 300
port-channel load-balance {W}
mac address-table aging-time {N} [vlan N] ; default 300
vlan (internal allocation policy {W}|dot1q tag native)
vlan L ; enters vlan ; sorted
lldp run
cdp run ; on
track N {T} ; enters track
class-map [{match-any|match-all}] W ; enters cmap
policy-map W ; enters pmap
mac access-list extended W ; enters ext-macl
interface I ; enters if ; sorted
@ vlan
(shutdown|remote-span)
private-vlan ({primary|isolated|community}|association {L})
@ ext-macl
(permit|deny) T
@ track
delay {T}
@ cmap pmap
description {T}
@ cmap
match T
@ pmap
class W ; enters pmap-c
@ pmap-c
set ([ip] dscp|[ip] precedence|cos|qos-group) {W}
(priority|bandwidth|shape|queue-limit|queue-buffers|service-policy|trust|fair-queue|random-detect) {[T]}
police {T} ; enters pmap-c-police
@ pmap-c-police
(conform-action|exceed-action|violate-action) {T}
`;

/** As above, and the Interface and Hardware Component and First Hop Redundancy Protocols Command References. */
const INTERFACES = `
@ if
description {T}
switchport ; on
switchport (access|trunk native) vlan {1..4094} ; default 1
switchport trunk allowed vlan {all|none|[add|remove|except] L} ; default 1-4094
switchport trunk encapsulation {dot1q|isl|negotiate} ; default negotiate
switchport trunk pruning vlan {none|L}
switchport mode {access|trunk|dot1q-tunnel|dynamic (auto|desirable)|private-vlan W} ; default dynamic auto
switchport (nonegotiate|protected|block (unicast|multicast))
switchport voice vlan {1..4094|dot1p|untagged|none}
switchport port-security maximum {N} [vlan W] ; default 1
switchport port-security violation {protect|restrict|shutdown [vlan]} ; default shutdown
switchport port-security aging (time {N}|type {absolute|inactivity}|static) ; default absolute
switchport port-security [mac-address (sticky|T)]
mtu {64..18000} ; default 1500
(bandwidth|delay) {N}
encapsulation {dot1Q 1..4094 [native]|ppp}
[ip] vrf forwarding {W}
no (ip address|ip helper-address|ipv6 address|standby N|vrrp N)
ip address A A secondary
ip address {A A|dhcp [T]}
ip unnumbered {I}
ip helper-address [vrf W|global] A
(ip access-group|ipv6 traffic-filter|mac access-group) {W} (in|out)
ip (redirects|unreachables|proxy-arp|route-cache|split-horizon) ; on
ip (mtu|tcp adjust-mss|policy route-map|nat|igmp version|pim dr-priority|device tracking maximum) {W}
ip pim {sparse-mode|dense-mode|sparse-dense-mode}
ip (directed-broadcast|arp inspection trust|dhcp relay information trusted|flow T)
ip arp inspection limit {T} ; default rate 15
standby (delay|mac-refresh|redirect (timers|advertisement)) {T}
standby [0..4095] (follow|mac-address) {W}
standby version {1..2} ; default 1
(standby|vrrp) [0..4095] ip (A secondary|{[A]})
(standby|vrrp) [0..4095] priority {0..255} ; default 100
standby [0..4095] preempt {[delay T]}
vrrp 1..255 preempt {[delay T]} ; on
(standby|vrrp) [0..4095] (timers|authentication|name|description|ipv6) {T} ; default 3 10
(standby|vrrp) [0..4095] track W {[T]}
vrrp 1..255 address-family (ipv4|ipv6) ; enters if-vrrp
ip ospf (authentication {[T]}|authentication-key {T}|message-digest-key N {md5 T})
ip authentication (mode|key-chain) eigrp N {W}
(ip|ipv6) ospf (network {T}|cost {1..65535}|dead-interval {T}|mtu-ignore|bfd|{N area W})
(ip|ipv6) ospf hello-interval {N} ; default 10
(ip|ipv6) ospf transmit-delay {N} ; default 1
(ip|ipv6) ospf priority {0..255} ; default 1
logging event W
hold-queue {N} (in|out)
load-interval {30..600} ; default 300
(carrier-delay|bfd interval|media-type|arp timeout|device-tracking attach-policy|source template) {T}
shutdown
speed {10|100|1000|2500|5000|10000|nonegotiate|auto [T]} ; default auto
duplex {full|half|auto} ; default auto
negotiation auto ; both
power inline {(auto|static) [max N]|never} ; default auto
ipv6 (enable|address T|nd T|dhcp relay T)
authentication event (fail|no-response|server alive) {T}
authentication event server dead action (authorize voice|{T})
(authentication|access-session) host-mode {single-host|multi-host|multi-domain|multi-auth} ; default single-host
(authentication|access-session) port-control {auto|force-authorized|force-unauthorized} ; default force-authorized
(authentication|access-session) control-direction {in|both} ; default both
authentication (order|priority|timer W) {T}
authentication violation {protect|restrict|replace|shutdown} ; default shutdown
(authentication (open|periodic)|access-session closed|mab {[eap]})
dot1x pae {authenticator|supplicant|both}
dot1x timeout (tx-period|supp-timeout) {N} ; default 30
dot1x timeout (quiet-period|server-timeout) {N}
dot1x (max-req|max-reauth-req) {1..10} ; default 2
mls qos (trust {[cos|dscp|ip-precedence]}|trust device {W}|cos {N}|vlan-based) ; only ios-15
(priority-queue out|srr-queue bandwidth W {T}) ; only ios-15
trust device {W} ; only ios-xe-17
auto qos {T}
udld port {[aggressive|disable]}
(cdp enable|lldp (transmit|receive)|snmp trap link-status|mdix auto|keepalive {[T]}|mop W|autostate|vtp) ; on
storm-control ((broadcast|multicast|unicast) level {T}|action (shutdown|trap))
flowcontrol (receive|send) {on|off|desired}
channel-protocol {lacp|pagp}
channel-group {1..128 mode (active|passive|on|desirable|auto) [non-silent]}
(lacp (rate|port-priority|max-bundle)|port-channel min-links) {W} ; default normal
spanning-tree portfast {[edge] [trunk]|disable|network}
spanning-tree (bpduguard|bpdufilter) {enable|disable}
spanning-tree (guard {root|loop|none}|link-type {point-to-point|shared}|cost {N})
spanning-tree port-priority {0..240} ; default 128
spanning-tree (vlan|mst) L (cost|port-priority) {N} ; set
service-policy (input|output|type control subscriber) {W}
tunnel (source|destination|mode|key|vrf|protection) {T} ; default gre ip
ip (verify (source|unicast) {[T]}|dhcp snooping (trust|limit rate {1..2048}))
@ if-vrrp
priority {1..254} ; default 100
preempt {[T]} ; on
(timers advertise|description|track N) {T}
address ({H} primary|H [secondary])
`;

/** IP Routing Command References: Protocol-Independent, OSPF, EIGRP and BGP. */
const ROUTING = `
@ config
router (eigrp N|rip) ; enters router/igp
[ipv6] router ospf 1..65535 [vrf W] ; enters router/igp
router bgp W ; enters router/bgp
ip default-gateway {A}
ip bgp-community new-format
ip sla N ; enters ip-sla
ip sla schedule N {T}
no ip route [vrf W] A A
(ip route [vrf W] A A|ipv6 route [vrf W] P) (I [H]|H|dhcp) [global] {[1..255] [tag N] [permanent] [name T] [track N]}
no ((ip|ipv6) prefix-list W|route-map W|access-list N|ip as-path access-list N)
no ip (community-list|extcommunity-list) [standard|expanded] W
ip ((community-list|extcommunity-list) [standard|expanded] W|as-path access-list N) (permit|deny) T
object-group network W ; enters network-group
object-group service W ; enters service-group
ip access-list standard W ; enters std-nacl
ip access-list extended W ; enters ext-nacl
ip access-list resequence W N N
access-list 1..2699 (permit|deny|remark) T
ipv6 access-list W ; enters ipv6-acl
(ip|ipv6) prefix-list W description {T}
(ip|ipv6) prefix-list W [seq N] {(permit|deny) P [ge N] [le N]} ; sorted
route-map W [{permit|deny}] [0..65535] ; enters route-map ; sorted
@ std-nacl ext-nacl
no [N] remark
@ ip-sla
icmp-echo {T} ; enters ip-sla-echo
@ ip-sla-echo
(vrf|tag) {T}
threshold {N} ; default 5000
timeout {N} ; default 5000
frequency {N} ; default 60
@ network-group service-group
description {T}
(host A|A W|range A A|group-object W|(tcp|udp|tcp-udp|icmp|ip) [T])
@ route-map
set ip next-hop verify-availability A N {track N}
set interface {T}
match ((ip|ipv6) (address|next-hop) [prefix-list]|community|extcommunity|as-path) {T} ; words
@ router/igp
[eigrp] router-id {A}
log-adjacency-changes {[detail]} ; on
auto-cost reference-bandwidth {N} ; default 100
area W (authentication|stub|nssa|default-cost|range A A|virtual-link A) {[T]}
(max-metric router-lsa|timers throttle W|default-metric|distance|version|eigrp stub|nsf|summary-address A A) {[T]}
area W filter-list prefix {W} (in|out)
(domain-id|ttl-security all-interfaces) {[T]}
passive-interface (default|I)
network A [A] {[area W]}
maximum-paths {N} ; default 4
distribute-list {[prefix|route-map] W} (in|out) [I]
(bfd all-interfaces|auto-summary|capability vrf-lite)
@ router/bgp router-af
bgp (router-id|cluster-id) {T}
bgp log-neighbor-changes ; both
bgp (default ipv4-unicast|fast-external-fallover) ; on
bgp default local-preference {N} ; default 100
bgp (graceful-restart|always-compare-med|deterministic-med|bestpath T|listen T|redistribute-internal)
bgp ((scan-time|update-delay|aggregate-timer|nopeerup-delay W) {N}|dampening {[T]})
timers bgp {N N [N]} ; default 60 180
network (A [mask A]|P) {[route-map W]}
aggregate-address (A A|P) {[T]}
@ router/igp router/bgp router-af
(redistribute (connected|static|rip|(ospf|eigrp|bgp) N)|default-information originate) {[T]}
@ router/bgp router-af
no neighbor W
neighbor W (peer-group {[W]}|remote-as {W})
neighbor W ((description|password|timers|local-as|ttl-security) {T}|update-source {I}|(shutdown|ebgp-multihop|fall-over) {[T]})
neighbor W (activate|route-reflector-client|soft-reconfiguration inbound|as-override)
neighbor W (send-community|next-hop-self|default-originate|remove-private-as|allowas-in|maximum-prefix|weight|advertisement-interval) {[T]}
neighbor W (route-map|prefix-list|filter-list|distribute-list) {W} (in|out)
maximum-paths [ibgp|eibgp] {N} ; default 1
(distance bgp {N N N}|auto-summary|synchronization)
@ router/bgp
address-family (ipv4|ipv6|vpnv4|vpnv6|l2vpn evpn) [unicast|multicast] [vrf W] ; enters router-af ; sorted
`;

/** SNMP Support, Security and Terminal Services Command References. */
const MANAGEMENT = `
@ config
ip http (server|secure-server) ; both
ip http (authentication|access-class) {T}
ip (tacacs|radius|ssh|tftp|ftp) source-interface {I} [vrf W]
ip ftp (username|password) {T}
ip ssh (version {1..2}|(server|client) algorithm W {T}|dh min size {N}|logging events)
ip ssh time-out {1..120} ; default 120
ip ssh authentication-retries {0..5} ; default 3
ip (scp server enable|nat T)
logging trap {[${LEVEL}]} ; on ; default informational
logging (facility|origin-id|history|rate-limit) {T} ; default local7
logging (userinfo|count|exception {N})
logging source-interface {I} [vrf W]
logging (A|host [ipv6] W) [vrf W] {[(transport|xml|filtered|discriminator|session-id|sequence-num-session) [T]]}
snmp-server user W {W (v1|v2c|v3) [T]}
snmp-server group W (v1|v2c|v3 (auth|noauth|priv)) [context W] {[T]}
snmp-server view W W {included|excluded}
snmp-server community W {[view W] [RO|RW] [ipv6 W] [W]}
snmp-server ((location|contact|chassis-id|packetsize|engineID local) {T}|(trap-source|source-interface W) {I})
no snmp-server (enable traps|host W)
snmp-server enable traps [T]
snmp-server host W [vrf W] [informs|traps] {[version (1|2c|3 (auth|noauth|priv))]} W {[T]}
(snmp ifmib|snmp-server) ifindex persist
(tacacs-server|radius-server) host W [auth-port N acct-port N] {[T]}
(tacacs-server|radius-server) timeout {N} ; default 5
(tacacs-server|radius-server) (key|deadtime|dead-criteria|retransmit) {T}
(tacacs-server directed-request|radius-server (attribute|vsa) T)
tacacs server W ; enters server-tacacs
radius server W ; enters radius-server
(alias W W {T}|privilege T|monitor session N T)
line (con|console|aux|vty) 0..98 [0..98] ; enters line ; sorted
ntp (authentication-key N {W T}|authenticate|trusted-key N|logging|update-calendar)
ntp (source {I}|master {[N]}|access-group [ipv4|ipv6] (peer|serve|serve-only|query-only) {W [kod]})
ntp (broadcastdelay|max-associations|maxdistance|mindistance|orphan|allow mode control) {N}
ntp (server|peer) [vrf W] W {[T]}
@ line
[ipv6] access-class {W} (in|out) {[vrf-also|vrfname W]}
exec-timeout {N [N]} ; default 10 0
privilege level {0..15} ; default 1
(password|session-timeout|length|width|history size|stopbits|escape-character) {T}
((authorization|accounting) (exec|commands N)|login authentication) {W} ; default default
logging synchronous
login {[local]}
exec ; on
exec prompt timestamp
transport (input|output|preferred) {all|none|ssh [telnet]|telnet [ssh]}
`;

export const IOS = SYSTEM + SECURITY + SWITCHING + INTERFACES + ROUTING + MANAGEMENT;
