kind: device-profile
name: frr
description: FRRouting, with vtysh as the login shell
provider: cli
announces: [FRRouting]

timeouts: { request: 20, read: 60, commit: 30 }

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
  errors: ['^% (?:Configuration failed|Command incomplete|Specify remote-as|Create the peer-group first)', '^\w+ is not running$']
  fillsBlocks: false
  warnings:
    - "^The route-map '.*' does not exist"
    - '^For this router-id change to take effect'
    - '^% OSPF: Reference bandwidth is changed'
    - 'Please ensure reference bandwidth is consistent'
    - '^% Echo mode works correctly'
    - '^Please be aware that removing the password'
    - '^No Path to RP address'
    - '^Static Route to \S+ not installed currently'
  save: { command: write memory, success: '\[OK\]|Configuration saved' }
  interfaces:
    command: show interface vrf all
    patterns: ['^Interface (?<name>\S+) is (?:up, line protocol is )?(?<state>up|down)']
  bgp:
    command: show bgp vrf all neighbors
    patterns:
      - '^Instance (?<instance>\S+):'
      - '^BGP neighbor (?:is|on) \*?(?<name>\S+)[,:] '
      - '^\s+BGP state = (?<state>\w+)'

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family*/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family*/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }

# The patterns are in frr.d/.
dialect:
  ordered: false
  blocks: []
  ignore: ['^\s*[!#]']
  refused: ['\| ', '  ', '^.{1000}']
  patternOrder: false
  policy:
    filters:
      - kind: route-map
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
        entry: '^ipv6 prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        any: [any]
        empty: permit
        uses: ['\b(?:ipv6|ospf6|ripng)\b.*?(?<variant> next-hop)? (?:prefix-list|\w+-list prefix) (?<name>\S+)']
      - kind: ip prefix-list
        entry: '^ip prefix-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        prefixes: true
        any: [any]
        empty: permit
        uses: ['(?<variant> next-hop| route-source)? (?:prefix-list|\w+-list prefix) (?<name>\S+)']
      - kind: ipv6 access-list
        entry: '^ipv6 access-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        any: [any]
        uses:
          - '> match ipv6 (?:address|(?<variant>next-hop)) (?<name>\S+)$'
          - ' (?:ipv6|ospf6|ripng) (?:.* )?(?:distribute-list|import-list|export-list|access-class) (?!prefix )(?<name>\S+)'
      - kind: access-list
        entry: '^access-list (?<name>\S+)(?: seq (?<seq>\d+) (?<action>permit|deny) (?<rule>.+))?'
        any: [any, ip any any]
        uses:
          - '> match ip (?:address|(?<variant>next-hop|route-source)) (?<name>\S+)$'
          - ' (?:distribute-list|import-list|export-list|access-class) (?!prefix )(?<name>\S+)'
      - kind: as-path list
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
      roles:
        peer: '> (?:neighbor|bgp listen range) \S+ (?:remote-as |peer-group |interface .*(?:remote-as|peer-group) )'
        group: '> neighbor \S+ peer-group$'
        member: '> (?:neighbor|bgp listen range) .* peer-group (?<value>\S+)$'
        binding: '^router bgp .* > neighbor \S+ (?:route-map|prefix-list|filter-list|distribute-list) \S+ (?<value>in|out)$'
        down: '> (?:neighbor \S+|bgp) shutdown(?: message.*)?$'
        active: '> (?:neighbor \S+ activate|bgp default (?<family>(?:ipv[46]|l2vpn)-\S+))$'
        inactive: '> no (?:neighbor \S+ activate|bgp default (?<family>ipv4-unicast))$'
        # RFC 8212 applies only to external peers.
        strict: '> bgp ebgp-requires-policy$'
        lenient: '^frr defaults datacenter|> no bgp ebgp-requires-policy$|> bgp confederation peers |^router bgp (\S+) .* remote-as (?:\1|internal|auto)$'
