kind: device-profile
name: cisco-ios-cli
description: Cisco IOS and IOS-XE over the CLI
provider: cli
announces: [Cisco IOS Software, Cisco IOS XE Software, Cisco Internetwork Operating System]

timeouts: { read: 180, commit: 120 }
facts:
  patterns:
    - '^! Last configuration change at (?<change>.+?)(?: by (?<user>\S+))?\s*$'
    - '^Cisco IOS Software.*?, Version (?<release>[^\s,]+)'
    - '^version (?<release>\d\S*)'
    - '^(?:license udi pid|Model [Nn]umber\s*:) (?<model>\S+)'
    - '^[Cc]isco (?<model>\S+) \(.*\) (?:processor|with)'
secrets: [{ leaf: line/secret, returned: stable }, { extension: "tenure-cli:secret", returned: encoded-once }]
userLeafs: ["/tenure-cli:username/name"]
undeletable: ["/tenure-cli:crypto-pki-certificate-chain"]
managementPaths: ["/tenure-cli:enable-secret"]
wholeDevice: ["/tenure-cli:hostname"]
advice:
  - commitClass: direct
    text: 'To get a rollback timer, configure "archive" and below it "path flash:archive" (bootflash: on some models), then run tenure device set.'

shell:
  # The last row of a banner may run into the prompt.
  prompt: '^#*[\w<[]\S{0,200}[>#\]]$'
  enable: true
  setup: [terminal length 0, terminal width 511]
  end: end
  guards:
    - command: show privilege
      refuse: 'level is (?!15)|in View Context'
      accept: 'level is \d'
      problem: below privilege level 15, lines are hidden
      remedy: 'give the account level 15, or use a profile that extends cisco-ios-cli with shell.show: show running-config view full'
      unlessShow: ' view full$|^more system:running-config$'
  changeGuards:
    - line: '^set vlan (?!100[0-5])\d{4}$'
      when: ^vtp mode server$
      command: show vtp status
      refuse: 'VTP [Vv]ersion(?: running)?\s*: (?:running VTP)?[12]\b'
      problem: a VTP 1 or 2 server has no VLANs above 1005; use a lower number, VTP 3 or transparent mode
    - line: '^(?:set|remove) vlan \d+(?: > |$)'
      when: ^vtp mode server$
      command: show vtp status
      # The first mode is that for VLANs.
      refuse: 'VTP [Vv]ersion(?: running)?\s*: (?:running VTP)?3\b(?! \(capable)(?:(?!Operating Mode)[^])*Operating Mode\s*: (?:Secondary )?Server'
      problem: only the VTP 3 primary server can change VLANs; change them there, or run "vtp primary vlan" on this switch
  write: ios-archive
  untested: true
  portTickets:
    - { name: description, lines: [description tenure-test], shows: '^description ' }
    - { name: access-vlan, lines: [switchport mode access, "switchport access vlan {vlan}"], shows: '^switchport access ' }
    - { name: voice-vlan, lines: ["switchport voice vlan {otherVlan}"], shows: '^switchport voice ' }
    - { name: portfast, lines: [spanning-tree portfast], shows: '^spanning-tree portfast' }
    - { name: bpdu-guard, lines: [spanning-tree bpduguard enable], shows: '^spanning-tree bpduguard' }
    - { name: trunk-list, lines: ["switchport trunk allowed vlan {otherVlan},{vlan}"], shows: '^switchport trunk allowed ' }
    - { name: native-vlan, lines: ["switchport trunk native vlan {vlan}"], shows: '^switchport trunk native ' }
    - name: port-security
      lines: [switchport mode access, switchport port-security, switchport port-security maximum 3]
      shows: '^switchport port-security'
    - { name: storm-control, lines: [storm-control broadcast level 5], shows: '^storm-control ' }
  warnings:
    - '^% Interface \S+ IPv[46] disabled and address|^% IPv4 .*addresses from all interfaces in VRF'
    - '^% Access VLAN does not exist|^% Warning: use /31 mask|^Creating a port-channel interface|Reload or use "clear ip ospf process"'
    - '^% ?Warning: (?:portfast should only be enabled|this command enables portfast)|^%Portfast has been configured'
    - '^% Voice VLAN does not exist|^% Applying VLAN changes may take|^Interface \S+ set to default configuration'
    - '^WARNING: Command has been added to the configuration using a type|^Warning: The (?:cli|CLI) will be deprecated'
    - '^Setting device to VTP|^Device mode already VTP|^Changing VTP domain name|^Domain name already set|^Pruning switched o'
    - '^Warning: Changing STP mode|^Recommend to change STP mode|^% OSPF: Reference bandwidth is changed|^%Default route without gateway'
    - '^% Warning: address is not within a subnet|^IGMP Querier function cannot be operationally'
    - '^NHRP MIB is not enabled|^However, configuration changes effective'
    # A log message of severity 5 to 7.
    - '^(?:\d+: )?(?:[*.]?[A-Z][a-z]{2} [\w :.+-]+: )?%[A-Z\d_]+-[5-7]-[A-Z\d_]+:'
  errors:
    - '^(?:% ?)?(?:Bad mask|Inconsistent address and mask|Invalid next hop|Duplicate sequence number|Failed to (?:create|modify|delete) VLAN)'
    - '^(?:% ?)?(?:VTP VLAN configuration not allowed|Default VLAN \d+ may not|IP addresses may not be configured on L2)'
    - '^(?:% ?)?(?:Specify remote-as or peer-group|BGP is already running|IP routing not enabled|Insertion failed)'
    - '^(?:% ?)?(?:Access rule can.t be configured|class map \S+ not configured|Device mode cannot be VTP|Unknown VRF specified)'
    - '^weaker algorithm MD5'
  questions:
    - { asks: 'remove all username related.*\[confirm\]$', answer: "" }
    - { asks: 'Continue\? ?\[confirm\]$', after: ^no aaa new-model$, answer: "" }
    - { asks: '^Destination filename \[startup-config\]\?$', answer: "" }
    - { asks: '^Overwrite the previous NVRAM configuration\? ?\[confirm\]$', answer: "" }
  readOnly:
    - show running-config|startup-config $
    - show running-config interface
    - show standby|glbp|switch|power|port-security|udld|errdisable|track|ospfv3
    - show ip cef|protocols|eigrp
    - show ip dhcp binding|snooping|pool
    - show ip nat translations|statistics
    - show vtp status
    - show authentication sessions
  ping:
    ipv4: 'ping[ vrf {vrf}] {address}[ source {source}] repeat 3'
    received: '^Success rate is \d+ percent \((\d+)/'
  save: { command: write memory, success: '\[OK\]' }
  interfaces:
    command: show interfaces
    patterns: ['^(?<name>\S+) is .*, line protocol is (?:administratively )?(?<state>\w+)']
  bgp:
    command: show ip bgp all neighbors
    # Only the commands for one address family print the numbers of prefixes.
    followUps: &bgp-families
      - { each: '^For address family: IPv4 Unicast\s+BGP neighbor', command: show bgp ipv4 unicast neighbors }
      - { each: '^For address family: IPv6 Unicast\s+BGP neighbor', command: show bgp ipv6 unicast neighbors }
      - { each: '^For address family: VPNv4 Unicast\s+BGP neighbor', command: show bgp vpnv4 unicast all neighbors }
      - { each: '^For address family: VPNv6 Unicast\s+BGP neighbor', command: show bgp vpnv6 unicast all neighbors }
      - { each: '^For address family: IPv4 Multicast\s+BGP neighbor', command: show bgp ipv4 multicast neighbors }
      - { each: '^For address family: IPv6 Multicast\s+BGP neighbor', command: show bgp ipv6 multicast neighbors }
      - { each: '^For address family: IPv4 MDT\s+BGP neighbor', command: show bgp ipv4 mdt all neighbors }
      - { each: '^For address family: L2VPN E-?VPN\s+BGP neighbor', command: show bgp l2vpn evpn neighbors }
      - { each: '^For address family: L2VPN V[Pp][Ll][Ss]\s+BGP neighbor', command: show bgp l2vpn vpls all neighbors }
    patterns:
      - '^BGP neighbor is \*?(?<name>[^\s,]+),(?:\s+vrf (?<vrf>[^\s,]+),)?(?:.* (?<internal>internal) link)?'
      - '^\s*(?:BGP|Session) state = (?<state>\w+)'
      - ' Established, up for (?<uptime>\d\d:\d\d:\d\d)'
      - '^\s*Last read .* hold time is (?<hold>\d+)'
      - '^    Total: +(?<sent>\d+) +(?<received>\d+)'
      - '^\s+For address family: (?<family>.*\S)'
      - '^\s*Prefixes Current:\s+\d+\s+(?<accepted>\d+)'
    ignore: ['^% BGP not active', '^For address family: ']
  tables:
    bgp-received:
      - command: show ip bgp all neighbors
        followUps: *bgp-families
        patterns:
          - '^BGP neighbor is \*?(?<name>[^\s,]+),(?:\s+vrf (?<vrf>[^\s,]+),)?'
          - '^\s*For address family: (?<family>.+)'
          - '^\s+Translates address family (?<family>.+) for VRF '
          - '^\s*Prefixes Current:\s+\d+\s+(?<count>\d+)'
    bgp-sent:
      - command: show ip bgp all neighbors
        followUps: *bgp-families
        patterns:
          - '^BGP neighbor is \*?(?<name>[^\s,]+),(?:\s+vrf (?<vrf>[^\s,]+),)?'
          - '^\s*For address family: (?<family>.+)'
          - '^\s+Translates address family (?<family>.+) for VRF '
          - '^\s*Prefixes Current:\s+(?<count>\d+)\s+\d+'
    ospf:
      - command: show ip ospf neighbor
        strict: true
        patterns: ['^(?<name>\S+) +\d+ +(?<state>\w+)/.* [\d.]+ +(?<interface>\S+)$', ' (?<expires>\d\d:\d\d:\d\d) +[\d.]+ +\S+$']
        ignore: ['^Neighbor ID ']
    isis:
      - command: show isis neighbors
        strict: true
        patterns: ['^(?<name>\S+) +(?<level>L1L2|L1|L2) +(?<interface>\S+) +(?:[\d.]+ +)?(?<state>[A-Z]+) +(?<expires>\d+)']
        ignore: ['^Tag \S+:', '^System Id ']
    lldp:
      - command: show lldp neighbors
        strict: true
        # A name of 20 characters touches the interface.
        patterns: ['^(?<name>.{20}) *(?<interface>[A-Z]\S*\d) +\d+ +(?:[A-Z](?:,[A-Z])* +)?(?<port>\S.*)$']
        ignore:
          - '^% LLDP is not enabled'
          - '^(?:Capability codes:|\s+\([A-Z]\) |Device ID +Local Intf|Total entries displayed)'
    routes:
      # "Invalid input" means that the switch has no routing, IPv6 or VRFs.
      - command: show ip route summary
        family: ipv4
        strict: true
        # A name of 16 characters touches the first count.
        patterns: &ipv4-counts
          - '^(?<name>[A-Za-z]\S*(?: \S+)?)(?<!.{16}) +(?<count>\d+ +\d+)(?: +\d+){2,3}$'
          - '^(?<name>[a-z]+ \S*[^\d\s])(?<=.{16}) *(?<count>\d+ +\d+)(?: +\d+){3}$'
        ignore: &route-headings
          - '^(?: |IP(?:v6)? routing table |Route Source |(?:Total|internal) |Removing Queue Size)'
          - '^(?:Default gateway is |Host +Gateway |ICMP redirect cache is empty|[\d.]+ +[\d.]+ +\d+:\d\d )'
          - '^% (?:Invalid input|(?:Specified )?IP(?:v6)? routing table .*does not exist)'
      - command: show vrf
        followUps: [{ each: '^  (?<vrf>\S+) .*ipv4', command: "show ip route vrf {vrf} summary" }]
        family: ipv4
        strict: true
        patterns: *ipv4-counts
        ignore: *route-headings
      - command: show ipv6 route summary
        family: ipv6
        strict: true
        patterns: &ipv6-counts
          - '^(?<name>[A-Za-z]\S*(?: \S+)?)(?<!.{16}) +(?<count>\d+)(?: +\d+){2}$'
          - '^(?<name>[a-z]+ \S*[^\d\s])(?<=.{16}) *(?<count>\d+)(?: +\d+){2}$'
          # IOS 12 has no row for each source.
          - '^IPv6 Routing Table Summary - (?:\S+ - )?(?<count>\d+) (?<name>entries)'
        ignore: *route-headings
      - command: show vrf
        followUps: [{ each: '^  (?<vrf>\S+) .*ipv6', command: "show ipv6 route vrf {vrf} summary" }]
        family: ipv6
        strict: true
        patterns: *ipv6-counts
        ignore: *route-headings
  prefixes:
    protocols: { C: connected, L: connected, local: connected, S: static, B: bgp, O: ospf, i: isis, I: isis, D: eigrp, E: eigrp, R: rip, H: nhrp, l: lisp, m: omp }
    routes:
      ipv4: show ip route
      ipv6: show ipv6 route
      inVrf: { ipv4: "show ip route vrf {vrf}", ipv6: "show ipv6 route vrf {vrf}" }
      patterns:
        - '(?<protocol>ND|[A-Za-z])[A-Za-z\d *+%&]{0,7}? +(?<prefix>\d+\.[\d.]+(?:/\d+)?|[\dA-Fa-f]*:[\dA-Fa-f:.]+/\d+)(?: \[\d+/\d+\](?:, tag \d+)?$)?'
        - '(?<unusable> +(?:(?:\[\d+/\d+\]|is |via ).*\bNull0\b|is possibly down|routing via )).*'
        - ' +(?:\[\d+/\d+\]|is directly connected).*, (?<port>[A-Za-z][\w/.:-]*)\S*'
        - ' +via (?:[\dA-Fa-f]*[.:][\dA-Fa-f:.]+, )?(?![\dA-F]*:)(?<port>[A-Za-z][\w/.:-]*).*'
        - ' +(?<hop>\[\d+/\d+\]|via ).*'
        - ' +(?<subnets>[\d.]+/\d+) is subnetted, .*'
        - 'IPv6 Routing Table - (?:\S+ - )?(?<total>\d+) entries'
      ignore:
        - '^(?:Codes: |Gateway of last resort |Routing Table: )|^ +\S{1,3} - \w|^ +[\d./]+ is variably subnetted, '
        - '^(?:Default gateway is |Host +Gateway |ICMP redirect cache is empty)'
    route:
      ipv4: show ip route {address} {mask}
      ipv6: show ipv6 route {prefix}
      inVrf: { ipv4: "show ip route vrf {vrf} {address} {mask}", ipv6: "show ipv6 route vrf {vrf} {prefix}" }
      patterns:
        - 'Routing entry for (?<prefix>[^\s,]+).*'
        - '  Known via "(?<protocol>\w+).*'
        - '(?<unusable>  [ *] \S.*\bNull0\b).*'
        - '  [ *] (?:\S.* via|[\dA-F]*:[\dA-F:]+,) (?<port>[A-Z][\w/.:-]*).*'
        - '  [ *] (?<hop>[\dA-F]*[.:]|directly connected|receive).*'
      ignore:
        - '^% (?:(?:Network|Subnet) not in table|Route not found)|^Routing Table: |^ {1,2}[A-Z]|^ {5}|^    \[RPR\]'
        - '^(?:Default gateway is |Host +Gateway |ICMP redirect cache is empty)'
    received:
      ipv4: show bgp ipv4 unicast neighbors {peer} routes
      ipv6: show bgp ipv6 unicast neighbors {peer} routes
      inVrf:
        ipv4: show bgp vpnv4 unicast vrf {vrf} neighbors {peer} routes
        ipv6: show bgp vpnv6 unicast vrf {vrf} neighbors {peer} routes
      patterns: &bgp-rows
        - '[^\d:]{0,7}?(?<prefix>\d+\.[\d.]+(?:/\d+)?|[\dA-Fa-f]*:[\dA-Fa-f:.]+/\d+)(?: .*)?'
        - '(?<another>[^\d:]{0,5}[^\s\d:]) {12}.*'
        - 'Originating default network (?<prefix>\S+)'
        - ' ?Total number of prefixes (?<total>\d+)'
      ignore: &bgp-headings
        - '^(?:BGP table version is|[\w ]+ codes:|Route Distinguisher:|(?:Import|Export) Map:|AF-Private Import) '
        - '^ +Network +Next Hop '
        - '^ {12}'
        - '^% ?Inbound soft reconfiguration not enabled'
    sent:
      ipv4: show bgp ipv4 unicast neighbors {peer} advertised-routes
      ipv6: show bgp ipv6 unicast neighbors {peer} advertised-routes
      inVrf:
        ipv4: show bgp vpnv4 unicast vrf {vrf} neighbors {peer} advertised-routes
        ipv6: show bgp vpnv6 unicast vrf {vrf} neighbors {peer} advertised-routes
      patterns: *bgp-rows
      ignore: *bgp-headings
    bgp:
      ipv4: show bgp ipv4 unicast
      ipv6: show bgp ipv6 unicast
      inVrf:
        ipv4: show bgp vpnv4 unicast vrf {vrf}
        ipv6: show bgp vpnv6 unicast vrf {vrf}
      patterns:
        - '(?=(?:[^\d:]{0,4}(?<best>>))?)[^\d:]{0,7}?(?<prefix>\d+\.[\d.]+(?:/\d+)?|[\dA-Fa-f]*:[\dA-Fa-f:.]+/\d+)(?: .*)?'
        - '(?=(?:[^\d:]{0,4}(?<best>>))?)(?<another>[^\d:]{0,5}[^\s\d:]) {12}.*'
      ignore: *bgp-headings
    prePolicy:
      ipv4: show bgp ipv4 unicast neighbors {peer} received-routes
      ipv6: show bgp ipv6 unicast neighbors {peer} received-routes
      inVrf:
        ipv4: show bgp vpnv4 unicast vrf {vrf} neighbors {peer} received-routes
        ipv6: show bgp vpnv6 unicast vrf {vrf} neighbors {peer} received-routes
      patterns: *bgp-rows
      ignore: *bgp-headings
      count:
        ipv4: show bgp ipv4 unicast neighbors {peer}
        ipv6: show bgp ipv6 unicast neighbors {peer}
        inVrf:
          ipv4: show bgp vpnv4 unicast vrf {vrf} neighbors {peer}
          ipv6: show bgp vpnv6 unicast vrf {vrf} neighbors {peer}
        # IOS saves a copy of each route that the policy rejects or modifies, so the sum may be too high.
        patterns: ['^\s*Prefixes Current:\s+\d+\s+(?<count>\d+)', '^\s*Saved \(soft-reconfig\):\s+n/a\s+(?<count>\d+)']

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family?/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family?/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }
  - { from: /interface/vrf-forwarding, to: /vrf-definition/name }
  - { from: /interface/ip-access-group-in|ip-access-group-out, to: /ip-access-list/name }
  - { from: /terminal-line/access-class-in|access-class-in-vrf-also, to: /ip-access-list/name }
  - { from: /terminal-line/ipv6-access-class-in|ipv6-access-class-in-vrf-also, to: /ipv6-access-list/name }
  - { from: /terminal-line/access-class-in|access-class-in-vrf-also, to: /access-list/number }

roles: &roles
  interface: ['^interface (?<value>\S+)$']
  switchable: ['^interface (?:\w*Ethernet|\w+GigE|Port-channel)[\d/]+$']
  svi: ['^interface (?:Vlan|VLAN)(?<value>\d+)$']
  subinterface: ['^interface (?<value>\S+)\.\d+$']
  bundle: ['^interface Port-channel(?<value>\d+)$']
  member: ['^interface \S+ > channel-group (?<value>\d+)']
  shutdown: ['^(?:interface|vlan) \S+ > (?:shutdown|state suspend)$']
  routed: ['^interface \S+ > no switchport$']
  address:
    - '^interface \S+(?: point-to-point| multipoint)? > ip address (?<address>[\d.]+) (?<mask>[\d.]+)'
    - '^interface \S+(?: point-to-point| multipoint)? > ipv6 address (?<address>\w*:[\w:]+)/(?<length>\d+)'
    - '^interface \S+ > (?:standby|vrrp|glbp) (?:\d+ )?ip (?<address>[\d.]+)'
    - '^interface \S+ > ip (?:address )?(?<value>dhcp$|dhcp client-id|negotiated|unnumbered)'
  vrf: ['^interface \S+ > (?:ip )?vrf forwarding (?<value>\S+)']
  mode: ['^interface \S+ > switchport mode (?<value>\S+)']
  negotiatedTrunk: ['^interface \S+ > switchport trunk (?:allowed|native) ']
  accessVlan: ['^interface \S+ > switchport access vlan (?<value>\d+)']
  voiceVlan: ['^interface \S+ > switchport voice vlan (?<value>\d+)']
  nativeVlan: ['^interface \S+ > switchport trunk native vlan (?<value>\d+)']
  allowedVlans: ['^interface \S+ > switchport trunk allowed vlan (?<value>\S+)']
  vlan: ['^vlan (?<value>\d+)$']
  vlanUse:
    - '^interface \S+ > (?:authentication event|dot1x) .*vlan (?<value>\d+)'
    - '^monitor session .* vlan (?<value>[\d,-]+)'
    - '^vlan configuration (?<value>[\d,-]+) > member '
  vlanFilter:
    - '^(?<untrusted>ip arp inspection) vlan (?<value>\S+)$'
    - '^(?:vlan filter \S+ vlan-list|shutdown vlan) (?<value>\S+)'
  trusted: ['^interface \S+ > ip arp inspection trust$']
  allTrunks: ['^spanning-tree mode ', '^vlan dot1q tag native$']
  mstRegion: ['^spanning-tree mst configuration > (?:name|revision|instance) ']
  route:
    - '^ip(?:v6)? route (?:vrf (?<vrf>\S+) )?(?<address>\w*[.:][\w.:]+)(?:/(?<length>\d+)| (?<mask>[\d.]+))(?: (?<port>[A-Z][^\s:]+|dhcp)(?!\S))?(?: (?<gateway>\w*[.:]\S+))?(?: (?<distance>\d+))?'
    - '^ip default-gateway (?<gateway>\S+)'
  forwarding: ['^(?<off>no )?ip routing$']
  routing: ['^router (?:ospf|ospfv3|bgp|isis|eigrp|rip)(?: \S+)?(?:(?: | > address-family \S+ )vrf (?<vrf>\S+))?(?: > (?:shutdown|passive-interface default))?$']
  peering:
    - '^router .* > (?:neighbor \S+ (?:remote-as|peer.group) |neighbor interface |network .* area )'
    - '^router (?:eigrp|rip)\b.* > network '
    - '^interface \S+ > (?:(?:ip |ipv6 )?ospf(?:v3)? (?:.* )?area |ip(?:v6)? router isis|isis enable )'
  adjacency:
    - '^router .* > network (?<address>[\d.]+)(?: mask (?<mask>[\d.]+)| (?<wildcard>[\d.]+))?'
    - '^router .* > (?:no )?(?:passive-interface|redistribute|distribute-list|neighbor \S+ (?:remote-as|peer.group|activate|shutdown|password|route-map|prefix-list))\b'
  management: ['^interface \S+ > (?:description|(?:ip )?vrf) .*(?:[Mm]gmt|MGMT|[Mm]anagement|MANAGEMENT)']
  login:
    - '^line vty [\d ]+ > '
    - '^(?:no )?ip ssh '
    - '^aaa new-model'
    - '^control-plane[^>]* > '
    - '^aaa (?:authentication (?:login|enable)|authorization (?:exec|commands \S+)) default '
    - '^(?:no )?aaa authorization config-commands'
    - '^enable (?:secret|password) '
  user: ['^username (?<value>\S+) ']
  localFallback: ['^aaa .* (?:local|local-case|enable|none|if-authenticated)$']
  reference:
    - ' > (?:ip |ipv6 |mac )?(?:access-class|access-group|traffic-filter) (?<acl>\S+)'
    - '^(?:ip http access-class(?: ipv[46])?|ntp access-group \S+|ip nat \S+ source list) (?<acl>\S+)'
    - '^(?:class-map .* > match access-group|crypto (?:dynamic-)?map .* > match address) (?<acl>\S+)$'
    - '^interface \S+ > (?:ip )?vrf forwarding (?<vrf>\S+)'
    - '(?<=^aaa auth.*) group (?<group>[^\s+]+)'
    - '^line .* > (?:login authentication|authorization (?:exec|commands \d+)) (?<methods>\S+)'
    - ' (?:object-group|group-object) (?<objects>\S+)'
    - '^aaa group server .* > server (?:name )?(?<server>\S+)'
    - '^aaa group server (?<protocol>tacacs|radius)'
    - '^interface (?<type>[A-Z][a-z])[A-Za-z-]*(?<port>[\d/]+)$'
    - '^interface \S+ > source template (?<template>\S+)'
  definition:
    - '^template (?<template>\S+)'
    # The destination of a mirror stops forwarding.
    - '\b(?<type>[A-Z][a-z])(?<=^monitor session \S+ destination .*)[A-Za-z-]*(?<port>[\d/]+)'
    - '^(?:ip |ipv6 |mac )?access-list (?:standard |extended )?(?<acl>\S+)'
    - '^(?:vrf definition|ip vrf) (?<vrf>\S+)(?: > (?:address-family|rd) \S+)?$'
    - '^aaa group server \S+ (?<group>\S+)'
    - '^(?:ip )?(?<group>tacacs|radius)(?:[ -]server|.* source-interface) '
    - '^(?:tacacs|radius)(?: server|-server host) (?<server>\S+)'
    - '^(?:ip )?(?<protocol>tacacs|radius)(?:-server key|.* source-interface) '
    - '^aaa (?:authentication login|authorization (?:exec|commands \d+)) (?<methods>\S+)'
    - '^object-group \S+ (?<objects>\S+)'
  aclEntry: ['^(?:\w+ access-list [^>]+>|access-list \d+(?: >)?) (?:(?:sequence )?(?<sequence>\d+) )?(?:(?<permit>permit)|deny)(?: +(?:ip |tcp |udp |icmp )?(?:host )?(?<address>\d+\.[\d.]+)(?:/(?<length>\d+)|(?<!host \S+) (?<wildcard>\d+\.[\d.]+))?)?']
  cosmetic:
    - '^(?:[^>]+ > |access-list \d+ )(?:\d+ )?(?:description|remark) '
    - '^vlan \d+ > name '
    - '^(?:[^>]+ > )+(?:neighbor \S+ )?description '
    - '^(?:no )?(?:banner|logging|ntp|sntp|snmp|snmp-server|clock (?:timezone|summer-time)|service (?:timestamps|sequence-numbers))(?: |$)'
    - '^interface \S+ > (?:no )?(?:logging|snmp|ntp|load-interval)(?: |$)'
    - '^router [^>]+ > (?:no )?(?:bgp )?log-(?:adjacency|neighbor)-changes'
  harmless:
    - '^interface \S+ > (?:no )?(?:logging|snmp|load-interval|lldp|storm-control|cdp|bandwidth|standby|vrrp|glbp|mls qos|auto qos|srr-queue|priority-queue|queue-set|power inline|mop)\b'
    - '^interface \S+ > (?:no )?ip (?:helper-address|dhcp (?:snooping|relay)|redirects|unreachables|proxy-arp|pim|igmp|ospf cost|flow|address .* secondary)\b'
    - '^interface \S+ > (?:ipv6 (?:address|enable|nd|dhcp relay)|service-policy (?:type qos )?output|lacp (?:rate|timer|port-priority))\b'
    - '^interface \S+ > spanning-tree (?:portfast|link-type|guard loop|(?:\w+ \S+ )?(?:cost|port-priority))\b'
    - '^interface \S+ > udld port$'
    - '^line [^>]+ > (?:exec-timeout (?!0 [1-9]\d?$)|session-timeout|logout-warning|logging|history|length|width|location|escape-character|exec prompt|accounting|transport (?:output|preferred))'
    - '^(?:no )?ip ssh (?:version 2|time-out|authentication-retries|logging|source-interface|dscp|client)'
  harmlessNew:
    - '^interface \S+ > (?:ip arp inspection trust|no shutdown)$'
    - '^(?:vlan \d+|router [^>]+|ip routing.*)$'
    - '^router .* > (?:network|redistribute|no passive-interface|neighbor \S+ (?:remote-as|peer.group|activate))\b'
    - '^line [^>]+ > transport input .*\b(?:ssh|all)\b'
    - '^vrf definition \S+ > address-family '

dialect:
  ordered: false
  roles: *roles
  hiddenState:
    - on: set
      line: '^vlan \d+( > |$)'
      ifBefore: vtp mode server
      unlessAfter: vtp mode (transparent|off)
      warning: this switch is a VTP server, so the change spreads to every switch of its VTP domain
    - on: remove
      line: '^vlan \d+( > |$)'
      ifBefore: vtp mode server
      unlessAfter: vtp mode (transparent|off)
      warning: this switch is a VTP server, so the change spreads to every switch of its VTP domain
    # Ports of other switches may be in the VLAN. VTP runs only on trunks, and a new switch is a server without any.
    - on: remove
      line: '^vlan (?<id>\d+)$'
      ifBefore: vtp mode server
      ifAfter: interface * > switchport mode trunk || interface * > switchport mode dynamic ...
      unlessAfter: vtp mode (transparent|off)
      warning: this switch is a VTP server, so the change spreads to every switch of its VTP domain
      loss: VLAN-$id
    - on: set
      line: '^vlan \d+( > |$)'
      unlessAfter: vtp mode ...
      warning: the VTP mode is unknown; a VTP server spreads the change to its domain, and a client refuses it
    - on: remove
      line: '^vlan \d+( > |$)'
      unlessAfter: vtp mode ...
      warning: the VTP mode is unknown; a VTP server spreads the change to its domain, and a client refuses it
    - on: set
      line: ' > switchport (access|voice) vlan (?<id>\d+)$'
      ifBefore: vtp mode *
      unlessAfter: vlan $id
      warning: that VLAN will not exist, so the port will not forward its traffic
    - on: set
      line: ' > switchport port-security mac-address sticky$'
      warning: the switch adds a line for each address that it learns, which fails the verification or is drift; state those lines too
  reset: default
  # A saved file may start with the terminal's timestamp.
  ignore: ['^\s*(?:!|exit-srv6$)', '^(?:Load for five secs|Time source is|No time source|Using \d+ out of)']
  blocks:
    - start: '^banner [a-z-]+(?=\s*[^\sa-z-]|\s+\S)'
    - start: '^aaa authentication (?:banner|fail-message)(?=\s+\S)'
    # A message that ends on its first row is an ordinary line.
    - start: '^\s*(?:vacant|refuse)-message(?=\s+(\^C|(?!\^C)\S)(?!.*\1))'
    - { start: '^macro name ', end: "@" }
  reads:
    - name: vlans
      unless: '^vtp mode (?:transparent|off)(?: vlan)?$'
      covers: '^vlan \d+$|^vtp mode (?:server|client)$'
      # After the mode for VLANs, version 3 lists those for MST and unknown features.
      identity: '^vtp mode (?=\w+$)'
      marker: '^vtp mode \w+$'
      unsupported: '^% ?(?:Invalid input|Ambiguous command)'
      commands:
        - command: show vtp status
          accept: 'Operating Mode'
          patterns: ['^VTP Operating Mode\s*: (?:Primary |Secondary )?(?<key>\w+)']
          lowercase: [key]
          lines: ["vtp mode {key}"]
        - command: show vlan brief
          # Every VLAN must have a known status. After a long name, the status is on the next row.
          accept: '^(?![^]*\n\d+ (?! *\S.{0,127}?\s+(?:active|act/|sus(?:pended|/))(?:[li]shut|unsup)?(?: +[A-Z][A-Za-z]*\d.*| *)(?:\r?\n|$)))[^]*VLAN\s+Name\s+Status'
          patterns:
            - '^(?!1 |100[2-5] )(?<key>\d+) +(?:VLAN0*\k<key>|(?<name>\S.{0,127}?))(?: +(?:active|act/|(?<suspended>)sus(?:pended|/))(?:(?<shut>)lshut|ishut|unsup)?(?: +[A-Z][A-Za-z]*\d.*)?)? *$'
            - '^ *(?:act/|(?<suspended>)sus(?:pended|/))(?:(?<shut>)lshut)?'
          lines: ["vlan {key}", " name {name}", " state suspend{suspended}", " shutdown{shut}"]
    # No command shows the passwords. "?" stands for them, because Tenure never sends it.
    - name: snmp-users
      identity: '^snmp-server user \S+ '
      when: '^snmp-server '
      covers: '^snmp-server user \S+ \S+ v3'
      unsupported: '^% ?(?:Invalid input|SNMP agent not enabled)'
      commands:
        - command: show snmp user
          accept: '^\s*$|User name:'
          patterns:
            - '^User name: (?<key>\S+)'
            - '(?<!IPv6 )access-list: (?<acl>\S+)'
            - 'IPv6 access-list: (?<acl6>\S+)'
            - '(?<access>)access-list: '
            - '^Authentication Protocol: (?!None)(?<auth>\S+)'
            - '^Privacy Protocol: (?!None)(?<private>)(?<cipher>3?[A-Za-z]+)(?<bits>\d+)?'
            - '^Group-name: (?<group>\S+)'
          lowercase: [auth, cipher]
          lines:
            - "snmp-server user {key} {group} v3[ auth {auth} ?][ priv {cipher}][ {bits}][ ?{private}][ access{access}][ ipv6 {acl6}][ {acl}]"
  refused: ['^.{254}']
  secretCommands:
    - line: '^(enable|username \S+(?: (?!secret |password )\S+)*) (secret(?: level \d+)?) [589] (md5|sha256|scrypt)(?= )'
      send: $1 algorithm-type $3 $2
  policy:
    filters:
      - kind: route-map
        refresh: [in, out]
        entry: '^route-map (?<name>\S+) (?<action>permit|deny) (?<seq>\d+)'
        clauses: { match: '^match ', set: '^set ', continue: '^continue ?(?<seq>\d+)?$' }
        uses:
          - ' route-map (?<name>\S+)'
          - ' (?:(?:table|suppress|unsuppress|advertise|leak)-map|(?:import|export) map) (?<name>\S+)'
          - ' (?:exist|non-exist|attribute)-map (?<name>\S+)'
      - kind: ipv6 prefix-list
        refresh: [in, out]
        asClause: match ipv6 address prefix-list $name
        entry: '^ipv6 prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        missing: permit
        empty: permit
        uses: ['\b(?:ipv6|vpnv6)\b.*?(?<variant> next-hop| route-source)? (?:prefix-list|\w+-list prefix) (?<name>\S+)']
      - kind: ip prefix-list
        refresh: [in, out]
        asClause: match ip address prefix-list $name
        entry: '^ip prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        missing: permit
        empty: permit
        uses:
          - '> match ip (?:address|(?<variant>next-hop|route-source)) prefix-list (?<name>.+)'
          - ' (?:prefix-list|\w+-list prefix) (?<name>\S+)'
      - kind: access-list
        refresh: [in, out]
        entry: '^(?:ip access-list \w+|access-list) (?<name>\S+) (?:> )?(?:\d+ )?(?<action>permit|deny) '
        missing: permit
        uses:
          - '^route-map .*> match ip (?:address|(?<variant>next-hop|route-source)) (?!prefix-list )(?<name>.+)'
          - ' distribute-list (?<name>\S+) (?:in|out)'
      - kind: as-path list
        refresh: [in, out]
        entry: '^ip as-path access-list (?<name>\S+) (?<action>permit|deny) '
        missing: permit
        uses: ['> match as-path (?<name>.+)', '> (?:neighbor \S+ )?filter-list (?<name>\S+)']
      - kind: community list
        refresh: [in, out]
        entry: '^ip community-list (?:standard |expanded )?(?<name>\S+) (?<action>permit|deny) '
        missing: permit
        uses: ['> match community (?<name>.+?)(?<variant> exact-match)?$', '> set comm-list (?<name>\S+)']
      - kind: extcommunity list
        refresh: [in, out]
        entry: '^ip extcommunity-list (?:standard |expanded )?(?<name>\S+) (?<action>permit|deny) '
        missing: permit
        uses: ['> match extcommunity (?<name>.+?)(?<variant> exact-match)?$', '> set extcomm-list (?<name>\S+)']
      - kind: large-community list
        refresh: [in, out]
        entry: '^ip large-community-list (?:standard |expanded )?(?<name>\S+) (?<action>permit|deny) '
        missing: permit
        uses: ['> match large-community (?<name>.+?)(?<variant> exact-match)?$', '> set large-?comm-list (?<name>\S+)']
    origins: ['^router bgp .* > (?:network|redistribute|aggregate-address) ']
    peers:
      # The address family of a VRF has peers of its own, so it counts as a router.
      scope: '^(?=(?<router>router bgp \S+(?: > address-family \S+ vrf \S+)?))router bgp \S+ > (?:address-family (?<family>[^>]+?)(?: vrf \S+)? > )?(?:(?:no )?(?:neighbor|bgp listen range) (?<peer>\S+))?'
      families: [ipv4]
      hold: neighbor $peer shutdown
      refresh:
        bindings: true
        router: ' (?<instance>vrf \S+)'
        command: do clear bgp $instance $afi $safi $peer soft $direction
        range: do clear bgp $instance $afi $safi peer-group $group soft $direction
        restart: clear bgp $instance $afi $safi $peer
      roles:
        peer: '^router bgp .*> (?:neighbor|bgp listen range) \S+ (?:remote-as|peer-group|inherit peer-session) '
        group: '> neighbor \S+ peer-group$'
        member: '> (?:neighbor|bgp listen range) \S+ peer-group (?<value>\S+)$'
        binding: '^router bgp .* > neighbor \S+ (?:route-map|prefix-list|filter-list|distribute-list) \S+ (?<value>in|out)$'
        down: '> neighbor \S+ shutdown$'
        active: '> neighbor \S+ activate$'
        inactive: '> no (?:neighbor \S+ activate|bgp default ipv4-unicast)$'
        limit: '> neighbor \S+ maximum-prefix (?:.*warning-only|(?<value>\d+))'
        fallback: '> neighbor \S+ default-originate'
