/** Commands that IOS and EOS share. Sources: as in ios.ts and eos.ts. */
export const COMMON = `
@ exec
enable [15]
(disable|exit|logout)
terminal (length|width) N
terminal [no] monitor
configure terminal
write [memory]
copy running-config startup-config
clear (ip|ipv6) bgp T
clear bgp T
show (version|privilege|clock|users|running-config|startup-config)
show running-config interface I
show vlan [brief|id N]
show snmp user
show lldp neighbors
show [ip|ipv6] access-lists [W]
show ip route [vrf W] [A|summary]
show ipv6 route [vrf W] [P|summary]
show [ip] arp [vrf W] [A]
show mac address-table [address W]
show interfaces [I]
ping [vrf W] A [source A] [repeat 1..100]
@ config
banner (motd|login|exec|incoming) {T}
@ vlan
name {T}
state {active|suspend} ; default active
@ route-map
description {T}
match (tag|metric|local-preference|route-type|source-protocol|interface) {T}
continue {[N]}
set (local-preference|weight|tag|distance) {N}
set (metric|metric-type|origin|community|large-community|comm-list|as-path prepend|extcommunity (rt|soo)) {T}
set (ip|ipv6) [default] next-hop {T}
@ mst
name {W}
revision {0..65535} ; default 0
no instance N
instance {N} vlan L ; set
@ std-nacl ext-nacl ipv6-acl acl std-acl
no [sequence] N
[[sequence] N] (permit|deny|remark|evaluate) T
`;
