kind: device-profile
name: frr
description: FRRouting, with vtysh as the login shell
provider: cli
announces: [FRRouting]

timeouts: { request: 20, read: 60, commit: 30 }
facts:
  patterns: ['^(?:frr version|FRRouting) (?<release>\d\S*)']
errors:
  # From mgmtd, for each line that it handles. Tenure cannot take the lock first: "configure terminal file-lock" defers
  # the lines until "end", and FRR 8 does not have it.
  - contains: command failed, could not lock
    advice: another vtysh session, such as "vtysh -f" or "configure terminal file-lock", holds the configuration lock; wait for it or end it

shell:
  enable: true
  end: end
  # The configuration of a stopped daemon is missing, and the output still ends with "end".
  daemons: show daemons
  failures: ['^(?:Warning|vtysh|vtysh_connect\S*): ']
  guards:
    - { command: show watchfrr, refuse: '^\S+\s+(?:Down|Init|Connecting|Unresponsive)', problem: a daemon is down }
  write: terminal
  # FRR also refuses lines without %, and prints % for some that it accepts. For those, a read decides.
  errors: ['^% (?:Configuration failed|Command incomplete|Specify remote-as|Create the peer-group first)', '^\w+ is not running$', "^Can't execute "]
  # mgmtd may answer a line before it releases that line's lock, so this also happens without another user.
  busy: ['^% command failed, could not lock \w+ DS']
  fillsBlocks: false
  warnings:
    - '^% BGP: No .* peer belonging to peer-group'
    - "^The route-map '.*' does not exist"
    - '^For this router-id change to take effect'
    - '^% OSPF: Reference bandwidth is changed'
    - 'Please ensure reference bandwidth is consistent'
    - '^% Echo mode works correctly'
    - '^Please be aware that removing the password'
    - '^No Path to RP address'
    - '^Static Route to \S+ not installed currently'
  readOnly:
    - show running-config $
    - show daemons|evpn|nexthop-group|segment-routing|pbr
    - show ip|ipv6 nht|protocol
    - show ip rip
    - show ipv6 ospf6|ripng
  # vtysh passes only the address to ping, which then does not end.
  ping: { ipv4: 'ping {address}', ipv6: 'ping ipv6 {address}', received: ' transmitted, (\d+) (?:packets )?received', stopAfter: 3.5 }
  save: { command: write memory, success: '\[OK\]|Configuration saved' }
  interfaces:
    command: show interface vrf all
    patterns: ['^Interface (?<name>\S+) is (?:up, line protocol is )?(?<state>up|down)']
  bgp:
    command: show bgp vrf all neighbors
    patterns:
      - '^Instance (?<instance>\S+):'
      - '^BGP neighbor (?:is|on) \*?(?<name>\S+)[,:] (?:.*[ -](?<internal>internal) link)?'
      - '^\s+BGP state = (?<state>\w+)'
      - ' Established, up for (?<uptime>\d\d:\d\d:\d\d)'
      - '^  Hold time is (?<hold>\d+)'
      - '^    Total: +(?<sent>\d+) +(?<received>\d+)'
      - '^ For address family: (?<family>.+)'
      - '^  (?<accepted>\d+) accepted(?: prefixes|,)'
    ignore: ['^bgpd is not running', '^% (?:BGP instance not found|No BGP neighbors found)']
  tables:
    bgp-received:
      - command: show bgp vrf all neighbors
        patterns:
          - '^Instance (?<instance>\S+):'
          - '^BGP neighbor (?:is|on) \*?(?<name>\S+)[,:] '
          - '^ For address family: (?<family>.+)'
          - '^  (?<count>\d+) accepted(?: prefixes|,)'
    bgp-sent:
      - command: show bgp vrf all summary
        patterns:
          - '^(?<family>\S.*) Summary(?: \(VRF (?<vrf>\S+)\))?:'
          - '^BGP router identifier .* VRF (?<vrf>\S+) vrf-id'
          - '^\*?(?:[^\s(]+\()?(?<name>[^\s()]+)\)? +4 +\S+(?: +\d+){5} +\S+ +(?:\d+|\(Policy\)) +(?<count>\d+|\(Policy\))'
    ospf:
      - command: show ip ospf vrf all neighbor
        strict: true
        patterns: ['^(?<name>[\d.]+) +\d+ +(?<state>[\w-]+)/.* (?<interface>[^\s:]+)(?::[\d.]+)?(?: +\d+){3}$', ' (?<expires>(?:\d+m)?[\d.]+s) +[\d.]+ +\S+(?: +\d+){3}$']
        ignore: ['^ospfd is not running', '^(?:% )?OSPF (?:is not enabled|instance not found)', '^VRF Name: ', '^Neighbor ID ']
    isis:
      # In the brief form, a long name touches the next column.
      - command: show isis vrf all neighbor detail
        strict: true
        patterns: ['^ {1,2}(?<name>\S+)$', '^    Interface: (?<interface>.+?), Level: (?<level>\d), State: (?<state>[A-Za-z]+)(?:, Expires in (?<expires>(?:\d+m)?\d+s))?']
        ignore: ['^isisd is not running', '^Area \S+:', '^    (?!Interface: )']
    routes:
      - command: show ip route vrf all summary
        family: ipv4
        strict: true
        patterns: &route-counts
          - '^Route Source .*\(vrf (?<vrf>\S+)\)'
          - '^(?<name>\S+) +(?<count>\d+) +\d+'
        ignore: &route-totals ['^-+$', '^Totals ']
      - { command: show ipv6 route vrf all summary, family: ipv6, strict: true, patterns: *route-counts, ignore: *route-totals }
  prefixes:
    protocols: { C: connected, L: connected, local: connected, S: static, K: kernel, B: bgp, O: ospf, ospf6: ospf, I: isis, R: rip, ripng: rip, E: eigrp, N: nhrp, A: babel, f: openfabric, T: table }
    routes:
      ipv4: &ipv4-routes show ip route vrf {vrf}
      ipv6: &ipv6-routes show ipv6 route vrf {vrf}
      patterns:
        - '(?<protocol>[A-Za-z])(?:\[\d+\])?(?:(?<best>>)| )(?:(?<unusable>r)|[ *qto]) (?<prefix>[\da-f.:]+/\d+)(?: from \S+)?(?: \[\d+/\d+\])?'
        # A rejected or backup next hop. A recursive one is followed by those that it resolves to.
        - '(?<unusable>  [rb][ *]|[ *qto]+(?:unreachable|(?:via|is) .*[^,] (?:inactive|linkdown|\(recursive\))[ ,])).*'
        - '[ *qto]+(?:via [\da-f.:]+|is directly connected), (?<port>[^\s,]+).*'
      ignore: ['^Codes: ', '^ {7}\S - ', '^(?:IPv[46] unicast )?VRF \S+:$']
    route:
      ipv4: show ip route vrf {vrf} {prefix}
      ipv6: show ipv6 route vrf {vrf} {prefix}
      patterns:
        - 'Routing entry for (?<prefix>\S+).*'
        - '  Known via "(?<protocol>[\w-]+)(?:.*, (?<best>best)$|.*)'
        - '(?<unusable>  r |    b |  [ *qto] +(?:unreachable|.*[^,] (?:inactive|linkdown|\(recursive\))(?:[ ,]|$))).*'
        - '  [ *qto] +(?:[\da-f.:]+, via|directly connected,) (?<port>[^\s,(]+).*'
      ignore: ['^% Network not in table', '^  (?:Last update|Flags:|Status:) ?', '^    [A-Z][\w -]+: ']
    received:
      ipv4: show bgp vrf {vrf} ipv4 unicast neighbors {peer} routes
      ipv6: show bgp vrf {vrf} ipv6 unicast neighbors {peer} routes
      patterns: &bgp-rows
        - '[^\d:]{0,6}?(?<prefix>[\da-f.:]+/\d+)(?: .*)?'
        - '(?<another>[^\d:]{0,5}[^\s\d:]) {12}.*'
        - 'Originating default network (?<prefix>\S+)'
        - 'Displayed +(?<total>\d+) routes and \d+ total paths'
        - 'Total number of prefixes (?<total>\d+)(?: \(\d+ filtered\))?'
      ignore: &bgp-headings
        - '^(?:BGP table version is|Default local pref|[\w ]+ codes:) '
        - '^ +Network +Next Hop '
        - '^ {12}'
        - '^% Inbound soft reconfiguration not enabled'
    sent:
      ipv4: show bgp vrf {vrf} ipv4 unicast neighbors {peer} advertised-routes
      ipv6: show bgp vrf {vrf} ipv6 unicast neighbors {peer} advertised-routes
      patterns: *bgp-rows
      ignore: *bgp-headings
    bgp:
      ipv4: show bgp vrf {vrf} ipv4 unicast
      ipv6: show bgp vrf {vrf} ipv6 unicast
      patterns:
        - '(?=(?:[^\d:]{0,4}(?<best>>))?)[^\d:]{0,6}?(?<prefix>[\da-f.:]+/\d+)(?: .*)?'
        - '(?=(?:[^\d:]{0,4}(?<best>>))?)(?<another>[^\d:]{0,5}[^\s\d:]) {12}.*'
        - 'Displayed +(?<total>\d+) routes and \d+ total paths'
      ignore: ['^(?:BGP table version is|Default local pref|No BGP prefixes|[\w ]+ codes:) ', '^ +Network +Next Hop ', '^ {12}']
    prePolicy:
      ipv4: show bgp vrf {vrf} ipv4 unicast neighbors {peer} received-routes
      ipv6: show bgp vrf {vrf} ipv6 unicast neighbors {peer} received-routes
      patterns: *bgp-rows
      ignore: *bgp-headings
      count:
        ipv4: show bgp vrf {vrf} ipv4 unicast neighbors {peer} prefix-counts
        ipv6: show bgp vrf {vrf} ipv6 unicast neighbors {peer} prefix-counts
        patterns: ['^ +Adj-in: (?<count>\d+)']
  access:
    # vtysh has no command that shows its session.
    session: { patterns: ['^Last login: .* from (?<source>\S+)'] }
    ports:
      command: show interface vrf all
      patterns:
        - '^Interface (?<name>\S+) is '
        - '^  vrf: (?<vrf>\S+)'
        - '^  inet6? (?<address>\S+/\d+)'
        - '^  inet (?<secondary>\S+/\d+) (?:broadcast \S+ )?secondary'
        - '^  (?<loopback>flags: .*LOOPBACK|Interface Type VRF)'
        - '^  Master interface: (?<master>\S+)'
        - '^  Interface Type (?<stacked>Vlan|macvlan)'
        - '^  Parent interface: (?<parent>\S+)'
    route:
      ipv4: show ip route vrf {vrf} {address}
      ipv6: show ipv6 route vrf {vrf} {address}
      patterns:
        - '^Routing entry for (?<prefix>\S+)'
        - '^  Known via "(?<protocol>\w+).*, (?<best>best)'
        - '^  Known via (?<preferred>"kernel", distance 0),'
        - '^  [ *q] +(?<gateway>[\da-f]*[.:][\da-f.:]+)(?!.* inactive)(?:.*\(vrf (?<vrf>[^)]+)\))?'
        - '^  [ *q] .*(?:, via|directly connected,) (?<port>[^\s,(]+)(?!.* inactive)'
    table:
      size:
        ipv4: show ip route vrf {vrf} summary
        ipv6: show ipv6 route vrf {vrf} summary
        patterns: ['^Totals +(?<count>\d+)']
      prefixes:
        ipv4: *ipv4-routes
        ipv6: *ipv6-routes
        patterns: ['^[A-Za-z](?:\[\d+\])?(?<best>>)?.{1,3} (?<prefix>[\da-f.:]+/\d+) ']
    peers:
      bgp:
        ipv4: show bgp vrf {vrf} ipv4 unicast {prefix}
        ipv6: show bgp vrf {vrf} ipv6 unicast {prefix}
        patterns:
          - '^    \S.* from (?:[^\s(]+\()?(?<peer>[^\s()]+)\)? \('
          - '^      Origin .*, (?<best>best|multipath)\b'
          - '^  (?<imported>Imported from) '
    harmless:
      - '^(?:[^>]+ > )?(?:neighbor \S+ |(?:ip |ipv6 )?\w+-list \S+ )?(?:description|remark) '
      - '^router [^>]+ > (?:no )?(?:bgp )?log-'
      - '^(?:no )?(?:log|banner|agentx)(?: |$)'
    carriers:
      port:
        # Addresses and routing protocols have their own rules.
        - line: '^interface (?<name>\S+) [^>]*> (?!(?:no )?(?:ip |ipv6 )?(?:address|router|ospf6?|isis|openfabric|rip|ripng|eigrp|babel|pim|igmp|mld|multicast|link-params)\b)'
        - line: '^vrf (?<vrf>\S+) > (?:vni|netns) '
      address:
        - line: '^interface (?<name>\S+) [^>]*> ip(?:v6)? address (?<address>[^\s/]+)'
      destination:
        - line: '^(?:vrf (?<vrf>\S+) > )?ip(?:v6)? route (?<prefix>\S+)'
        - line: '^router [^>]+?(?: vrf (?<vrf>\S+))? > (?:.* )?(?:aggregate-address|summary-address|area \S+ range) (?<prefix>\S+)'
      subnet:
        - line: '^interface [^>]+ > ip(?:v6)? address (?:\S+ peer )?(?<prefix>\S+)'
      link:
        - { line: '^interface (?<name>\S+) [^>]*> (?:ip|(?<family>ipv6)) (?:router |(?=ospf.* area ))(?<protocol>\w+)', gives: protocol, existing: true }
        - { line: '^router (?<protocol>\w+)[^>]*?(?: vrf (?<vrf>\S+))? > (?:network|interface) (?:(?<prefix>\S+/\d+)|(?<name>\S+))', gives: protocol, existing: true }
        - { line: '^router (?<protocol>bgp) [^>]+?(?: vrf (?<vrf>\S+))? > neighbor (?<next>(?<neighbor>[\da-f]*[.:][\da-f.:]+)|(?<name>\S+)) (?:remote-as|peer-group|interface)\b', gives: peer, existing: true }
        - { line: '^router (?<protocol>bgp) [^>]+?(?: vrf (?<vrf>\S+))? > bgp listen range (?<prefix>\S+) peer-group (?<next>\S+)', gives: peer, existing: true }
      protocol:
        - line: '^interface (?<name>\S+) [^>]*> (?:no )?(?:ip |(?<family>ipv6) )?(?:router )?(?<protocol>ospf6?|isis|openfabric|rip|ripng|eigrp|babel|nhrp) '
        - line: '^router (?!bgp)(?<protocol>\w+)[^>]*?(?: vrf (?<vrf>\S+))?(?:$| > (?!network |redistribute |default-information ))'
        - line: '^router (?<protocol>\w+)[^>]*?(?: vrf (?<vrf>\S+))? > network (?<name>[^\s/]+)$'
        - line: '^router (?<protocol>bgp) [^>]+?(?: vrf (?<vrf>\S+))? > (?!(?:no )?neighbor |address-family |bgp listen range |bmp )'
        - line: '^router (?<protocol>bgp) [^>]+?(?: vrf (?<vrf>\S+))? > address-family (?<family>\S+) \S+ > (?:table-map|distance|import|bgp dampening|r[dt] vpn|route-map vpn)\b'
        - line: '^(?<protocol>bgp) (?:no-rib|graceful-shutdown|suppress-fib-pending)'
        - line: '^(?:vrf (?<vrf>\S+) > )?(?:ip|(?<family>ipv6)) (?:protocol|nht) (?<protocol>\w+) route-map '
      gateway:
        - line: '^(?:vrf (?<vrf>\S+) > )?(?:no )?(?:ip|(?<family>ipv6)) (?:nht resolve|router-id |(?:nht|protocol) any )'
      peer:
        - { line: '^router bgp [^>]+?(?: vrf (?<vrf>\S+))? > (?:no )?neighbor (?<name>\S+) ', gives: protocol }
        - { line: '^router bgp [^>]+?(?: vrf (?<vrf>\S+))? > neighbor (?<name>\S+) (?:.* )?peer-group (?<next>\S+)$', gives: peer }
        - { line: '^router bgp [^>]+?(?: vrf (?<vrf>\S+))? > bgp listen range (?<prefix>\S+) peer-group (?<next>\S+)', gives: peer }
        - line: '^router bgp [^>]+?(?: vrf (?<vrf>\S+))? > address-family (?<family>\S+) \S+ > (?:no )?neighbor (?<name>\S+) '
        # These reset the session in any address family.
        - line: '^router bgp [^>]+?(?: vrf (?<vrf>\S+))? > [^>]+ > (?:no )?neighbor (?<name>\S+) (?:activate|maximum-prefix |route-\w+-client|addpath|capability)'
      advertised:
        - { line: '^interface (?<name>\S+) [^>]*> (?:ip|(?<family>ipv6)) (?:router |(?=ospf.* area ))(?<protocol>\w+)', existing: true }
        - { line: '^router (?<protocol>\w+)[^>]*?(?: vrf (?<vrf>\S+))? > (?:[^>]+ > )?(?:network|interface) (?:(?<prefix>\S+/\d+)|(?<name>\S+))', existing: true }
        - { line: '^router (?<protocol>\w+)[^>]*?(?: vrf (?<vrf>\S+))? > (?:address-family (?<family>\S+) \S+ > )?(?:redistribute (?:ipv\d )?(?:connected|local)|default-information)\b', existing: true }
        - line: '^router (?<protocol>bgp) [^>]+?(?: vrf (?<vrf>\S+))? > [^>]+ > aggregate-address (?<prefix>\S+)'

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family*/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family*/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }

# The patterns are in frr.d/.
dialect:
  ordered: false
  complete: true
  blocks: []
  ignore: ['^\s*[!#]']
  refused: ['\| ', '  ', '^.{1000}']
  patternOrder: false
  roles:
    interface: ['^interface (?<value>\S+)$']
    switchable: ['^interface (?!lo$)\S+$']
    shutdown: ['^interface \S+ > shutdown$']
    address: ['^interface \S+ > ip(?:v6)? address (?<address>[\da-f.:]+)/(?<length>\d+)']
    route:
      - '^(?:vrf (?<vrf>\S+) > )?ip(?:v6)? route (?!.* (?:from|table) )(?<address>[\da-f.:]+)/(?<length>\d+)(?: (?<gateway>[\d.]+|[\da-f]*:[\da-f:.]+)(?!\S))?(?: (?!tag |label |segments |nexthop-vrf |color |bfd\b)(?<port>[A-Za-z]\S*))?(?: tag \d+)?(?: (?<distance>\d+))?'
    peering:
      - '^router bgp [^>]+ > neighbor \S+ (?:interface (?:v6only )?)?(?:remote-as|peer-group) '
      - '^router (?!bgp)[^>]+ > network '
      - '^interface \S+ > ip(?:v6)? (?:ospf6? (?:\d+ )?area|router) '
    adjacency: ['^router .* > (?:no )?(?:neighbor|net|network|redistribute|bgp ebgp-requires-policy)\b']
  hiddenState:
    - on: set
      line: '^router ospf[^>]* > max-metric router-lsa administrative$'
      ifBefore: frr version 8.* ...
      verify: FRR 8 shows it only while an area has a link; bring one up first
    - on: set
      line: '^(?<instance>router bgp [^>]+) > address-family l2vpn evpn > rd '
      ifBefore: $instance
      # AS 0 is reserved, so no network uses this value.
      first: rd 0:1
    - on: remove
      line: '^router bgp [^>]+ > address-family l2vpn evpn > rd '
      warning: bgpd keeps using this route distinguisher. To stop that, set another one or restart bgpd
    - on: set
      line: '^(?<instance>router bgp [^>]+) > .* > neighbor (?<peer>\S+) addpath-tx-best-selected '
      ifBefore: $instance > neighbor $peer [interface [v6only]] peer-group *
      verify: FRR hides it on a member once the group has had it; set it on the group
    - on: set
      line: '(?:^| > )(?:ip )?msdp timers |^pbr-map .* > (?:strip vlan any|set nexthop drop)$'
      warning: FRR cannot load its own form of this line, so a restart changes or loses it
    # Route maps index a prefix list by prefix, and FRR 8 drops the index even if another entry has that prefix.
    - on: remove
      line: '^(?<family>ip|ipv6) prefix-list (?<name>\S+) seq \d+ \S+ (?<prefix>\S+)'
      ifBefore: frr version 8.* ...
      ifAfter: route-map ... > match $family address prefix-list $name
      rewrite: $family prefix-list $name seq * permit $prefix ...
    # A member keeps the line if it was also typed there.
    - on: remove
      line: '^router bgp .* > neighbor \S+ (?:disable-addpath-rx|graceful-restart-helper)$'
      negateErased: true
    - on: set
      line: '^router ospf[^>]* > mpls-te '
      ifBefore: interface <port> > link-params
      unlessAfter: interface $port > ip ospf area ... || router ospf ... > network ...
      warning: a port with link-params is in no area. If its former area was removed, ospfd crashes on this line; restart ospfd first
      loss: daemon-ospfd
    - on: remove
      line: '^(?:interface [^>]+ > ip ospf|router ospf[^>]* > network \S+) area (?<area>\S+)|^router ospf(?: [^>]+)?$'
      ifBefore: interface * > link-params
      unlessAfter: interface * > ip ospf area $area ... || router ospf ... > network * area $area
      warning: an area ends. If a port with link-params was in it and joins no other, the next mpls-te command crashes ospfd; restart ospfd before that
    - on: set
      line: '^(?<instance>router bgp [^>]+) > no bgp network import-check$'
      ifBefore: $instance > address-family ... > aggregate-address ...
      unlessAfter: frr version 8.* ...
      warning: bgpd 10 can crash on this change while an aggregate covers a network line; make it in a maintenance window
      loss: daemon-bgpd
    - on: remove
      line: '^(?<instance>router bgp [^>]+) > no bgp network import-check$'
      ifBefore: $instance > address-family ... > aggregate-address ...
      unlessAfter: frr version 8.* ...
      warning: bgpd 10 can crash on this change while an aggregate covers a network line; make it in a maintenance window
      loss: daemon-bgpd
  policy:
    filters:
      - kind: route-map
        # FRR waits for `bgp route-map delay-timer`, which can outlast a health check.
        refresh: [in, out]
        asClause: call $name
        removal: no route-map $name
        entry: '^route-map (?<name>\S+) (?<action>permit|deny) (?<seq>\d+)'
        clauses:
          match: '^match '
          set: '^set '
          call: '^call '
          continue: '^(?:on-match next|on-match goto|continue) ?(?<seq>\d+)?$'
        uses:
          - ' route-map (?:vpn (?:import|export) )?(?<name>\S+)'
          - ' (?:call|table-map|suppress-map|unsuppress-map|advertise-map) (?<name>\S+)'
          - ' (?:non-)?exist-map (?<name>\S+)'
      - kind: ipv6 prefix-list
        refresh: [in]
        asClause: match ipv6 address prefix-list $name
        entry: '^ipv6 prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        any: [any]
        empty: permit
        uses: ['\b(?:ipv6|ospf6|ripng)\b.*?(?<variant> next-hop)? (?:prefix-list|\w+-list prefix) (?<name>\S+)']
      - kind: ip prefix-list
        refresh: [in]
        asClause: match ip address prefix-list $name
        entry: '^ip prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        any: [any]
        empty: permit
        uses: ['(?<variant> next-hop| route-source)? (?:prefix-list|\w+-list prefix) (?<name>\S+)']
      - kind: ipv6 access-list
        refresh: [in]
        asClause: match ipv6 address $name
        entry: '^ipv6 access-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        any: [any]
        uses:
          - '> match ipv6 (?:address|(?<variant>next-hop)) (?<name>\S+)$'
          - ' (?:ipv6|ospf6|ripng) (?:.* )?(?:distribute-list|import-list|export-list|access-class) (?!prefix )(?<name>\S+)'
      - kind: access-list
        refresh: [in]
        asClause: match ip address $name
        entry: '^access-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        any: [any, ip any any]
        uses:
          - '> match ip (?:address|(?<variant>next-hop|route-source)) (?<name>\S+)$'
          - ' (?:distribute-list|import-list|export-list|access-class) (?!prefix )(?<name>\S+)'
      - kind: as-path list
        refresh: [in]
        asClause: match as-path $name
        entry: '^bgp as-path access-list (?<name>\S+) seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+)'
        any: ['.*']
        uses: ['> (?:match as-path|neighbor \S+ filter-list|set as-path \w+ as-path-access-list) (?<name>\S+)']
      - kind: community list
        entry: '^bgp community-list (?:standard |expanded )?(?<name>\S+) seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+)'
        uses: ['> (?:match community|set comm-list) (?<name>\S+)(?<variant> .+)?']
      - kind: large community list
        entry: '^bgp large-community-list (?:standard |expanded )?(?<name>\S+) seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+)'
        uses: ['> (?:match large-community|set large-comm-list) (?<name>\S+)(?<variant> .+)?']
      - kind: extended community list
        entry: '^bgp extcommunity-list (?:standard |expanded )?(?<name>\S+) seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+)'
        uses: ['> (?:match extcommunity|set extended-comm-list) (?<name>\S+)(?<variant> .+)?']
    origins: ['^router bgp .* > (?:network|redistribute|aggregate-address) ']
    peers:
      scope: '^(?<router>router bgp [^>]+) > (?:address-family (?<family>[^>]+) > )?(?:(?:no )?(?:neighbor|bgp listen range) (?<peer>\S+))?'
      families: [ipv4 unicast]
      strict: true
      hold: neighbor $peer shutdown
      holdNew: bgp default shutdown
      refresh:
        router: ' (?<instance>(?:vrf|view) \S+)'
        command: do clear bgp $instance $family $peer soft $direction
        range: do clear bgp $instance $family peer-group $group soft $direction
        restart: clear bgp $instance $family $peer
      guard: { entry: route-map $name permit 10, binding: neighbor $peer route-map $name $direction }
      roles:
        peer: '> (?:neighbor|bgp listen range) \S+ (?:remote-as |peer-group |interface .*(?:remote-as|peer-group) )'
        group: '> neighbor \S+ peer-group$'
        member: '> (?:neighbor|bgp listen range) .* peer-group (?<value>\S+)$'
        binding: '^router bgp .* > neighbor \S+ (?:route-map|prefix-list|filter-list|distribute-list) \S+ (?<value>in|out)$'
        down: '> (?:neighbor \S+|bgp) shutdown(?: message.*)?$'
        active: '> (?:neighbor \S+ activate|bgp default (?<family>(?:ipv[46]|l2vpn)-\S+))$'
        inactive: '> no (?:neighbor \S+ activate|bgp default (?<family>ipv4-unicast))$'
        limit: '> neighbor \S+ maximum-prefix (?:.*warning-only|(?<value>\d+))'
        fallback: '> neighbor \S+ default-originate'
        # RFC 8212 applies only to external peers.
        strict: '> bgp ebgp-requires-policy$'
        lenient: '^frr defaults datacenter|> no bgp ebgp-requires-policy$|> bgp confederation peers |^router bgp (\S+) .* remote-as (?:\1|internal|auto)$'
