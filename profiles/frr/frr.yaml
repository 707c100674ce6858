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
  warnings: ["^The route-map '.*' does not exist", '^For this router-id change to take effect']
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

dialect:
  ordered: false
  blocks: []
  ignore: ['^\s*[!#]']
  refused: ['\| ', '  ', '^.{1000}']
  patterns: |
    frr version {text} %readonly %permanent
    frr defaults {word} %readonly %permanent
    hostname {word} %readonly %permanent
    service integrated-vtysh-config %toggle %readonly %permanent
    password {secret} %readonly
    enable password {secret} %readonly
    log syslog {word?}
    no ip forwarding
    no ipv6 forwarding
    ip prefix-list <name> %inline %late
      description {note}
      seq <seq:number> {rule:text} %unset %full
    ipv6 prefix-list <name> %inline %late %like=ip-prefix-list
    access-list <name> %inline %late
      seq <seq:number> {rule:text} %unset %full
    bgp as-path access-list <name> %inline %late %like=access-list
    bgp community-list <kind:standard|expanded> <name> %inline %late %like=access-list
    route-map <name> {action:permit|deny} <seq:number> %late
      description {note}
      match ip address prefix-list {word} %full
      match ipv6 address prefix-list {word} %full
      match as-path {word}
      match community {text}
      match interface {word}
      match tag {number}
      set local-preference {word}
      # When an absolute metric replaces a relative one, FRR 8.4 shows it and does not use it.
      set metric {word} %unset
      set weight {number}
      set tag {number}
      set community {text}
      set as-path prepend {text}
      set ip next-hop {word} %full
      call {word}
      on-match next
    vrf <name> %vanishes %exit=exit-vrf
      vni {number} %unset %full
      ip route <prefix:prefix> <via:text>
      ipv6 route <prefix:prefix> <via:text>
    interface <name> %vanishes
      shutdown %no
      description {note}
      bandwidth {number}
      ip address <address:cidr>
      ipv6 address <address:cidr>
      no ipv6 nd suppress-ra
      ip ospf network {text} %resets
      ip ospf cost {number}
      ip ospf hello-interval {number} %default=10 %resets
      ip ospf dead-interval {number} %resets
      ip ospf priority {number} %default=1
      ip ospf passive %resets
      no ip ospf passive %resets
      ip ospf authentication {word?} %resets
      ip ospf authentication-key {secret} %resets
      ip ospf message-digest-key <id:number> md5 {key:secret} %unset %remove="no ip ospf message-digest-key <id>"
      ip ospf area {word} %unset %resets
      ip router isis {word} %unset %full %erases=isis %resets
      ipv6 router isis {word} %unset %full %resets
      isis network point-to-point %resets
      isis circuit-type {word} %default=level-1-2 %resets
      isis metric {number} %default=10
      isis passive %resets
    ip route <prefix:prefix> <via:text>
    ipv6 route <prefix:prefix> <via:text>
    router ospf
      ospf router-id {address} %resets
      log-adjacency-changes
      passive-interface default
      redistribute <source> {options:text?}
      network <prefix:prefix> area {area:word} %unset %full
      default-information originate {text?}
    router isis <name>
      is-type {word} %default=level-1-2 %resets
      net <address> %resets
    router bgp <asn>
      bgp router-id {address} %resets
      bgp log-neighbor-changes
      no bgp ebgp-requires-policy
      no bgp default ipv4-unicast
      no bgp network import-check
      bgp cluster-id {word} %resets
      bgp bestpath as-path multipath-relax
      timers bgp {text} %default="60 180"
      neighbor <peer:peer> %inline %remove="no neighbor <peer>" %erases=address-family %members=peer-group
        peer-group %name=is-group %defines
        interface {text?} %defines %unset %resets
        remote-as {word} %defines %resets
        peer-group {word} %defines %unset %resets
        shutdown %no %resets
        local-as {text} %resets
        description {note}
        password {secret} %resets
        passive %resets
        ebgp-multihop {number} %resets
        update-source {peer} %resets
        disable-connected-check %resets
        capability extended-nexthop %resets
        bfd
        timers {text}
        timers connect {number}
        advertisement-interval {number}
      bgp listen range <prefix:prefix> peer-group <group>
      address-family ipv4 unicast %vanishes %exit=exit-address-family
        network <prefix:prefix> {options:text?} %unset %full
        aggregate-address <prefix:prefix> {options:text?} %unset
        redistribute <source> {options:text?} %unset
        maximum-paths {number}
        neighbor <peer:peer> %inline
          route-map {word} in
          route-map {word} out
          prefix-list {word} in
          prefix-list {word} out
          route-reflector-client %resets
          next-hop-self
          default-originate {text?}
          soft-reconfiguration inbound
          allowas-in {text?}
          maximum-prefix {text}
          weight {number}
          activate %toggle %resets %needs=no-bgp-default-ipv4-unicast
      address-family <afi> <safi> %vanishes %exit=exit-address-family %like=address-family-ipv4-unicast
        neighbor <peer:peer> %inline
          activate %resets
        advertise-all-vni
        vni <id:number> %exit=exit-vni
          rd {word} %full
          route-target <direction:import|export> <target>
    router bgp <asn> vrf <vrf> %like=router-bgp
