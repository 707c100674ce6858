/** The routing of an FRR router, as people write it. */
export const FRR_CONFIG = `frr version 8.4.4
ip prefix-list CUST description customers
ip prefix-list CUST seq 5 permit 203.0.113.0/24 le 28
ip prefix-list CUST seq 10 permit 10.0.0.0/8 ge 16 le 32
ip prefix-list ANY seq 5 permit any
ipv6 prefix-list CUST6 seq 5 permit 2001:db8:100::/48
bgp as-path access-list LOCAL seq 5 permit ^$
bgp community-list standard DROP seq 10 permit 65001:1 blackhole
bgp large-community-list standard LARGE seq 5 permit 1:2:3
route-map IN deny 5
 description no blackholes
 match community DROP
route-map IN permit 10
 description customers
 match ip address prefix-list CUST
 set local-preference 200
 set community 65001:7 no-export additive
route-map OUT deny 10
 match as-path LOCAL
route-map OUT permit 100
route-map IN6 permit 10
 match ipv6 address prefix-list CUST6
 set ipv6 next-hop prefer-global
ip route 10.9.0.0/16 Null0
ip route 10.10.0.0/16 192.0.2.2 eth0 tag 7 200
ip route 10.11.0.0/16 192.0.2.2 eth0 onlink
vrf red
 ip route 0.0.0.0/0 10.3.0.9
router bgp 65001
 bgp router-id 10.0.0.1
 no bgp network import-check
 neighbor FABRIC peer-group
 neighbor FABRIC remote-as external
 neighbor FABRIC timers 1 4
 neighbor CORE peer-group
 neighbor CORE remote-as internal
 neighbor CORE update-source lo
 neighbor CORE bfd
 neighbor swp1 interface peer-group FABRIC
 neighbor swp1 description spine
 neighbor swp2 interface v6only peer-group FABRIC
 neighbor swp3 interface remote-as external
 neighbor 10.0.0.2 peer-group CORE
 neighbor 192.0.2.9 peer-group FABRIC
 neighbor 192.0.2.2 remote-as 65002
 neighbor 192.0.2.2 local-as 65009 no-prepend
 neighbor 192.0.2.2 timers 5 30
 neighbor 192.0.2.3 remote-as 65003
 neighbor 192.0.2.4 remote-as internal
 neighbor 192.0.2.5 remote-as external
 neighbor 2001:db8::2 remote-as 65002
 neighbor 2001:db8::2 shutdown message later
 bgp listen range 10.7.0.0/24 peer-group FABRIC
 address-family ipv4 unicast
  network 10.9.0.0/16
  redistribute connected route-map OUT
  maximum-paths 4
  neighbor FABRIC route-map IN in
  neighbor FABRIC route-map OUT out
  neighbor FABRIC soft-reconfiguration inbound
  neighbor swp1 allowas-in 1
  neighbor CORE next-hop-self
  neighbor 192.0.2.9 maximum-prefix 10
  neighbor 192.0.2.2 route-map IN in
  neighbor 192.0.2.2 route-map OUT out
  neighbor 192.0.2.2 maximum-prefix 100
  neighbor 192.0.2.3 route-map IN in
  neighbor 192.0.2.3 prefix-list ANY out
  no neighbor 2001:db8::2 activate
 address-family ipv6 unicast
  neighbor 192.0.2.3 activate
  neighbor 192.0.2.3 route-map IN6 in
  neighbor 2001:db8::2 activate
  neighbor 2001:db8::2 route-map IN6 in
 address-family l2vpn evpn
  neighbor CORE activate
  advertise-all-vni`;
