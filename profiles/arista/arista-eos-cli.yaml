kind: device-profile
name: arista-eos-cli
description: Arista EOS over the CLI
provider: cli
announces: ["Arista ", cEOSLab, vEOS]

timeouts: { read: 180, commit: 120 }
facts:
  patterns:
    - '^! device: \S+ \((?<model>[^,\n]+), EOS-(?<release>[^\s)]+)'
    - '^Arista (?<model>[^\s,]+)'
    - '^Software image version: (?<release>\S+)'
secrets: [{ leaf: line/secret, returned: stable }, { extension: "tenure-cli:secret", returned: encoded-once }]
userLeafs: ["/tenure-cli:username/name"]
managementPaths: ["/tenure-cli:enable-password"]
wholeDevice: ["/tenure-cli:hostname"]

shell:
  enable: true
  setup: [terminal length 0, terminal width 32767]
  end: end
  write: eos-session
  untested: true
  portTickets:
    - { name: description, lines: [description tenure-test], shows: '^description ' }
    - { name: access-vlan, lines: [switchport mode access, "switchport access vlan {vlan}"], shows: '^switchport access ' }
    - { name: voice-vlan, lines: ["switchport phone vlan {otherVlan}"], shows: '^switchport phone ' }
    - { name: portfast, lines: [spanning-tree portfast], shows: '^spanning-tree portfast' }
    - { name: bpdu-guard, lines: [spanning-tree bpduguard enable], shows: '^spanning-tree bpduguard' }
    - { name: trunk-list, lines: ["switchport trunk allowed vlan {otherVlan},{vlan}"], shows: '^switchport trunk allowed ' }
    - { name: native-vlan, lines: ["switchport trunk native vlan {vlan}"], shows: '^switchport trunk native ' }
    - name: port-security
      lines: [switchport mode access, switchport port-security, switchport port-security maximum 3]
      shows: '^switchport port-security'
    - { name: storm-control, lines: [storm-control broadcast level 5], shows: '^storm-control ' }
  warnings: ['^! ']
  errors:
    - '^% (?:Unavailable command|Incomplete token|Not supported|Cannot commit|BGP is already running)'
    - '^% (?:Address|Subnet) \S+ (?:is already assigned|overlaps with)'
  readOnly:
    - show running-config|startup-config $
    - show running-config interface|interfaces
    - show mlag|vxlan|uptime|hostname
    - show ip virtual-router
    - show system environment
  ping:
    ipv4: 'ping[ vrf {vrf}] {address}[ source {source}] repeat 3'
    ipv6: 'ping[ vrf {vrf}] ipv6 {address}[ source {source}] repeat 3'
    received: ' transmitted, (\d+) received'
  save: { command: write memory, success: Copy completed successfully }
  interfaces:
    command: show interfaces
    patterns: ['^(?<name>\S+) is .*, line protocol is (?:administratively )?(?<state>\w+)']
  bgp:
    command: show bgp neighbors vrf all
    patterns:
      - '^BGP neighbor is (?<name>[^\s,]+),(?:.* (?<internal>internal) link)?'
      - '^\s+BGP version .*, VRF (?<vrf>\S+)'
      - '^\s+BGP state is (?<state>\w+)'
      - ' Established, up for (?<uptime>\d\d:\d\d:\d\d)'
      - '^\s+Total messages: +(?<sent>\d+) +(?<received>\d+)'
    ignore: ['^% BGP inactive']
  tables:
    bgp-received:
      - command: show bgp neighbors vrf all
        patterns:
          - '^BGP neighbor is (?<name>[^\s,]+),'
          - '^\s+BGP version .*, VRF (?<vrf>\S+)'
          - '^\s+(?<family>(?:IPv[46]|VPN-IPv[46]|L2VPN|EVPN)[\w -]*):\s+\d+\s+(?<count>\d+)'
    bgp-sent:
      - command: show bgp neighbors vrf all
        patterns:
          - '^BGP neighbor is (?<name>[^\s,]+),'
          - '^\s+BGP version .*, VRF (?<vrf>\S+)'
          - '^\s+(?<family>(?:IPv[46]|VPN-IPv[46]|L2VPN|EVPN)[\w -]*):\s+(?<count>\d+)\s+\d+'
    ospf:
      - command: show ip ospf neighbor vrf all
        strict: true
        patterns: ['^(?<name>\S+) +(?:\d+ +)?\S+ +\d+ +(?<state>2 ?WAYS?|[A-Z]+)\b.* [\d.]+ +(?<interface>\S+)$', ' (?<expires>\d\d:\d\d:\d\d) +[\d.]+ +\S+$']
        ignore: ['^Neighbor ID ']
    isis:
      - command: show isis neighbors vrf all
        strict: true
        patterns: ['^\S+ +\S+ +(?<name>\S+) +(?<level>L1L2|L1|L2) +(?<interface>\S+) +\S+ +(?<state>[A-Z]+) +(?<expires>\d+)']
        ignore: ['^Instance +VRF ', '^! IS-IS \S+ is shutdown']
    lldp:
      - command: show lldp neighbors
        strict: true
        patterns: ['^(?<interface>[A-Z]\S*\d) +(?<name>\S.*?) {2,}(?<port>\S.*?) +\d+$', '^(?<interface>[A-Z]\S*\d) +(?<name>\S+) (?<port>\S+) +\d+$']
        ignore: ['^% LLDP is not enabled', '^(?:Last table change time|Number of table|Port +Neighbor|-[- ]+$)']
    routes:
      - command: show ip route vrf all summary
        family: ipv4
        patterns: &route-counts
          - '^\s*VRF(?: name)?: (?<vrf>\S+)'
          # The switch's own addresses and its neighbors are "internal" and "attached", and are not listed as routes.
          - '^\s*(?!internal|attached|Total)(?<name>[A-Za-z][\w()-]*(?: [\w()-]+)*) {2,}(?<count>\d+)$'
        ignore: &no-routing ['^! IP(?:v6)? routing not enabled']
      - { command: show ipv6 route vrf all summary, family: ipv6, patterns: *route-counts, ignore: *no-routing }
  prefixes:
    protocols: { C: connected, S: static, NG: static, K: kernel, B: bgp, O: ospf, O3: ospf, I: isis, R: rip, DH: dhcp }
    routes:
      ipv4: show ip route vrf {vrf}
      ipv6: show ipv6 route vrf {vrf}
      patterns: &route-rows
        - ' {0,2}(?<protocol>[A-Z][A-Z\d]?)(?: [A-Z][A-Z\d]?){0,3}[ %*]+(?<prefix>[\da-f.:]+/\d+)(?: \[\d+/\d+\])?(?: \(source VRF \S+\))?'
        - '(?<unusable> +(?:(?:is |via |directly ).*\bNull0\b|backup via )).*'
        - ' +(?:(?:is )?directly connected(?: \(.*?\))?,|via(?: [\da-f.:]+,)?) (?<port>[A-Z][A-Za-z-]*\d[\w/.:]*).*'
        - ' +(?<hop>via |Nexthop Group|(?:is )?directly connected).*'
        - 'Displaying (?<total>\d+) of \d+ IPv6 routing table entries'
      ignore: &route-headings
        - '^(?:VRF(?: name)?: |(?:Source )?Codes:|Gateway of last resort|Routing entry for |! IP(?:v6)? routing not enabled)'
        - '^WARNING: Some of the routes are not programmed|^\w+, and they are marked with '
        - '^ {4,}\S{1,3}(?: \S{1,3})? +- \w'
    route:
      ipv4: show ip route vrf {vrf} {prefix}
      ipv6: show ipv6 route vrf {vrf} {prefix}
      patterns: *route-rows
      ignore: *route-headings
    received:
      ipv4: show ip bgp neighbors {peer} routes vrf {vrf}
      ipv6: show ipv6 bgp peers {peer} routes vrf {vrf}
      patterns: &bgp-rows ['[^\d:]{0,11} (?<prefix>[\da-f.:]+/\d+)(?: .*)?']
      ignore: &bgp-headings ['^(?:BGP routing table information for|Router identifier|[\w ]+ (?:codes|Attributes):) ', '^ +Network +Next Hop ', '^ {16}']
    sent:
      ipv4: show ip bgp neighbors {peer} advertised-routes vrf {vrf}
      ipv6: show ipv6 bgp peers {peer} advertised-routes vrf {vrf}
      patterns: *bgp-rows
      ignore: *bgp-headings
    bgp:
      ipv4: show ip bgp vrf {vrf}
      ipv6: show ipv6 bgp vrf {vrf}
      patterns: ['(?=(?:[^\d:]{0,4}(?<best>>))?)[^\d:]{0,11} (?<prefix>[\da-f.:]+/\d+)(?: .*)?']
      ignore: *bgp-headings
    prePolicy:
      ipv4: show ip bgp neighbors {peer} received-routes vrf {vrf}
      ipv6: show ipv6 bgp peers {peer} received-routes vrf {vrf}
      patterns: *bgp-rows
      ignore: *bgp-headings
      count:
        ipv4: show ip bgp summary vrf {vrf}
        ipv6: show ipv6 bgp summary vrf {vrf}
        # The column PfxRcd.
        patterns: ['(?<name>\S+) +4 +\S+(?: +\d+){4} +\S+ +[A-Z]\S*(?: +(?<count>\d+))?']

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family?/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family?/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }
  - { from: /interface/vrf, to: /vrf-instance/name }
  - { from: /interface/ip-access-group-in|ip-access-group-out, to: /ip-access-list/name }
  - { from: /management-ssh/ip-access-group-in, to: /ip-access-list/name }

roles: &roles
  interface: ['^interface (?!defaults$)(?<value>\S+)$']
  switchable: ['^interface (?:Ethernet|Port-Channel)[\d/]+$']
  svi: ['^interface Vlan(?<value>\d+)$']
  subinterface: ['^interface (?<value>\S+)\.\d+$']
  bundle: ['^interface Port-Channel(?<value>\d+)$']
  member: ['^interface \S+ > channel-group (?<value>\d+)']
  shutdown: ['^(?:interface|vlan) \S+ > (?:shutdown|state suspend)$']
  routed: ['^interface \S+ > no switchport$']
  address:
    - '^interface \S+ > ip(?:v6)? address (?:virtual )?(?<address>[\w.:]+)/(?<length>\d+)'
    - '^interface \S+ > (?:ip virtual-router address|vrrp \d+ ip(?:v4)?) (?<address>[\d.]+)'
    - '^interface \S+ > ip (?:address )?(?<value>dhcp$|dhcp client-id|negotiated|unnumbered)'
  vrf: ['^interface \S+ > vrf (?:forwarding )?(?<value>\S+)']
  mode: ['^interface \S+ > switchport mode (?<value>\S+)']
  accessVlan: ['^interface \S+ > switchport access vlan (?<value>\d+)']
  voiceVlan: ['^interface \S+ > switchport phone vlan (?<value>\d+)']
  nativeVlan: ['^interface \S+ > switchport trunk native vlan (?<value>\d+)']
  allowedVlans: ['^interface \S+ > switchport trunk allowed vlan (?<value>\S+)']
  trunkGroup: ['^(?:interface|vlan) \S+ > (?:switchport )?trunk group (?<value>\S+)']
  vlan: ['^vlan (?<value>\d+)$']
  vlanUse:
    - '^interface \S+ > (?:authentication event|dot1x) .*vlan (?<value>\d+)'
    - '^router bgp \S+ > (?:vlan-aware-bundle \S+ > )?vlan (?<value>[\d,-]+)$'
  vni: ['^interface \S+ > vxlan vlan (?<value>[\d,-]+) vni (?<vni>\S+)']
  vlanFilter: ['^(?<untrusted>ip arp inspection) vlan (?<value>\S+)$']
  trusted: ['^interface \S+ > ip arp inspection trust$']
  allTrunks: ['^spanning-tree mode ']
  mstRegion: ['^spanning-tree mst configuration > (?:name|revision|instance) ']
  route: ['^ip(?:v6)? route (?:vrf (?<vrf>\S+) )?(?<address>\w*[.:][\w.:]+)(?:/(?<length>\d+)| (?<mask>[\d.]+))(?: (?<port>[A-Z][^\s:]+|dhcp)(?!\S))?(?: (?<gateway>\w*[.:]\S+))?(?: (?<distance>\d+))?']
  forwarding: ['^(?<off>no )?ip routing(?: vrf (?<vrf>\S+))?$']
  routing: ['^router (?:ospf|ospfv3|bgp|isis|rip)(?: \S+)?(?:(?: | > )vrf (?<vrf>\S+))?(?: > (?:shutdown|passive-interface default))?$']
  peering:
    - '^router .* > (?:neighbor \S+ (?:remote-as|peer.group) |neighbor interface |network .* area )'
    - '^router (?:eigrp|rip)\b.* > network '
    - '^interface \S+ > (?:(?:ip |ipv6 )?ospf(?:v3)? (?:.* )?area |ip(?:v6)? router isis|isis enable )'
  adjacency:
    - '^router .* > network (?<address>[\d.]+)(?:/(?<length>\d+)| (?<wildcard>[\d.]+))?'
    - '^router .* > (?:no )?(?:passive-interface|redistribute|distribute-list|neighbor \S+ (?:remote-as|peer.group|activate|shutdown|password|route-map|prefix-list))\b'
  management:
    - '^interface Management\S+$'
    - '^interface \S+ > (?:description|(?:ip )?vrf) .*(?:[Mm]gmt|MGMT|[Mm]anagement|MANAGEMENT)'
  login:
    - '^management ssh > '
    - '^(?:system )?control-plane > '
    - '^aaa authentication policy (?:local|lockout) '
    - '^aaa authorization policy '
    - '^aaa (?:authentication (?:login|enable)|authorization (?:exec|commands \S+)) default '
    - '^(?:no )?aaa authorization config-commands'
    - '^enable (?:secret|password) '
  user: ['^username (?<value>\S+) ']
  localFallback: ['^aaa .* (?:local|local-case|enable|none|if-authenticated)$']
  reference:
    - ' > (?:ip |ipv6 |mac )?access-group (?<acl>\S+)'
    - '^interface \S+ > vrf (?:forwarding )?(?<vrf>\S+)'
    - '(?<=^aaa auth.*) group (?<group>[^\s+]+)'
    - '^aaa group server .* > server (?:name )?(?<server>\S+)'
    - '^aaa group server (?<protocol>tacacs|radius)'
    - '^interface (?<type>[A-Z][a-z])[A-Za-z-]*(?<port>[\d/]+)$'
  definition:
    # The destination of a mirror stops forwarding.
    - '\b(?<type>[A-Z][a-z])(?<=^monitor session \S+ destination .*)[A-Za-z-]*(?<port>[\d/]+)'
    - '^(?:ip |ipv6 |mac )?access-list (?:standard |extended )?(?<acl>\S+)'
    - '^vrf (?:instance|definition) (?<vrf>\S+)$'
    - '^aaa group server \S+ (?<group>\S+)'
    - '^(?:ip )?(?<group>tacacs|radius)(?:[ -]server|.* source-interface) '
    - '^(?:tacacs|radius)(?: server|-server host) (?<server>\S+)'
    - '^(?:ip )?(?<protocol>tacacs|radius)(?:-server key|.* source-interface) '
  aclEntry: ['^(?:\w+ access-list [^>]+>|access-list \d+(?: >)?) (?:(?:sequence )?(?<sequence>\d+) )?(?:(?<permit>permit)|deny)(?: +(?:ip |tcp |udp |icmp )?(?:host )?(?<address>\d+\.[\d.]+)(?:/(?<length>\d+)|(?<!host \S+) (?<wildcard>\d+\.[\d.]+))?)?']
  cosmetic:
    - '^(?:[^>]+ > |access-list \d+ )(?:\d+ )?(?:description|remark) '
    - '^vlan \d+ > name '
    - '^(?:[^>]+ > )+(?:neighbor \S+ )?description '
    - '^(?:no )?(?:banner|logging|ntp|sntp|snmp|snmp-server|clock (?:timezone|summer-time)|service (?:timestamps|sequence-numbers))(?: |$)'
    - '^interface \S+ > (?:no )?(?:logging|snmp|ntp|load-interval)(?: |$)'
    - '^router [^>]+ > (?:no )?(?:bgp )?log-(?:adjacency|neighbor)-changes'
  harmless:
    - '^interface \S+ > (?:no )?(?:logging|snmp|load-interval|lldp|storm-control|sflow|vrrp|qos|poe)\b'
    - '^interface \S+ > (?:no )?ip (?:helper-address|dhcp (?:snooping|relay)|redirects|unreachables|proxy-arp|pim|igmp|ospf cost|virtual-router|address .* secondary)\b'
    - '^interface \S+ > (?:ipv6 (?:address|enable|nd|dhcp relay)|service-policy (?:type qos )?output|lacp (?:rate|timer|port-priority))\b'
    - '^interface \S+ > spanning-tree (?:portfast|link-type|guard loop|(?:\w+ \S+ )?(?:cost|port-priority))\b'
    - '^management ssh > (?:idle-timeout|log-level|client-alive|qos) '
    - '^\w+ access-list [^>]+ > (?:counters|statistics) per-entry'
  harmlessNew:
    - '^interface \S+ > (?:ip arp inspection trust|no shutdown)$'
    - '^(?:vlan \d+|router [^>]+|ip routing.*)$'
    - '^router .* > (?:network|redistribute|no passive-interface|neighbor \S+ (?:remote-as|peer.group|activate))\b'
    - '^management ssh > (?:vrf \S+ > )?no shutdown$'

dialect:
  ordered: false
  roles: *roles
  hiddenState:
    - on: set
      line: '^interface (?<port>\S+) > switchport (?:mode|access|trunk) '
      ifBefore: interface $port > channel-group * mode *
      warning: it has no effect while the port is in its port-channel; write it under the Port-Channel interface
    - on: set
      line: '^interface defaults > mtu '
      warning: the change reaches every routed port without an MTU of its own
    - on: remove
      line: '^interface defaults(?: > mtu |$)'
      warning: the change reaches every routed port without an MTU of its own
  reset: default
  indent: 3
  blocks:
    - { start: '^banner (?:login|motd|exec)$', end: EOF }
    - { start: '^\s+(?:code(?: unit \S+)?|comment)$', end: EOF }
  # A DHCP relay without a VRF uses that of its interface. An alias, a daemon, an action and a comment keep their words.
  omitted: ['(?<!^(?:no |default )?(?:ip help|ipv6 dhcp|alias|exec|action|!!).*) vrf default(?= |$)']
  # A semicolon separates commands, and a bar or angle bracket redirects one.
  refused: ['(?:^| )(?:[|>]|>>)(?: |$)', ';', '  ', '^.{1000}']
