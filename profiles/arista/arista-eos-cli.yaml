kind: device-profile
name: arista-eos-cli
description: Arista EOS over the CLI
provider: cli
announces: ["Arista ", cEOSLab, vEOS]

timeouts: { read: 180, commit: 120 }
secrets: [{ leaf: line/secret, returned: stable }, { extension: "tenure-cli:secret", returned: encoded-once }]
userLeafs: ["/tenure-cli:username/name"]
managementPaths: ["/tenure-cli:management-ssh", "/tenure-cli:aaa", "/tenure-cli:enable-password"]
wholeDevice: ["/tenure-cli:hostname"]

shell:
  enable: true
  setup: [terminal length 0, terminal width 32767]
  end: end
  write: eos-session
  untested: true
  warnings: ['^! ']
  save: { command: write memory, success: Copy completed successfully }
  interfaces:
    command: show interfaces
    patterns: ['^(?<name>\S+) is .*, line protocol is (?:administratively )?(?<state>\w+)']
  bgp:
    command: show bgp neighbors vrf all
    patterns:
      - '^BGP neighbor is (?<name>[^\s,]+),'
      - '^\s+BGP version .*, VRF (?<vrf>\S+)'
      - '^\s+BGP state is (?<state>\w+)'

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family?/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family?/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }
  - { from: /interface/vrf, to: /vrf-instance/name }
  - { from: /interface/ip-access-group-in|ip-access-group-out, to: /ip-access-list/name }
  - { from: /management-ssh/ip-access-group-in, to: /ip-access-list/name }

dialect:
  ordered: false
  indent: 3
  blocks:
    - { start: '^banner (?:login|motd|exec)$', end: EOF }
    - { start: '^\s+(?:code(?: unit \S+)?|comment)$', end: EOF }
  # A semicolon separates commands, and a bar or angle bracket redirects one.
  refused: ['(?:^| )(?:[|>]|>>)(?: |$)', ';', '  ', '^.{1000}']
  patterns: |
    hostname {word}
    enable password {secret} %no
    username <name> %inline %remove="no username <name>"
      privilege <level:number> role <role> secret {secret:secret} %owns="username $name"
      @each %requires="username $name ... secret ..."
      sshkey {note}
      ssh-key {note}
    aaa %inline
    management ssh %vanishes %block
      ip access-group {word} in %refers="/ip access-list [standard] $value"
      ip access-group {list:word} vrf <vrf> in %refers="/ip access-list [standard] $list"
      ipv6 access-group {word} in %refers="/ipv6 access-list [standard] $value"
      ipv6 access-group {list:word} vrf <vrf> in %refers="/ipv6 access-list [standard] $list"
    dns domain {word}
    ip name-server <server:text>
    vrf instance <name> %late
      description {note}
    ip routing %toggle %permanent
    vlan <id:number> %late %ranges
      name {word}
      trunk group <group>
    ip as-path access-list <name> %inline %ordered %readonly
    ip extcommunity-list %inline %ordered %readonly
    ip large-community-list %inline %ordered %readonly
    ip community-list %inline %ordered %readonly
    ip access-list <name:text> %late %ordered
      <seq:number> {rule:text} %name=entry %unset
    ipv6 access-list <name:text> %late %ordered %like=ip-access-list
    ip prefix-list <name> %late
      seq <seq:number> {rule:text} %unset
    ip prefix-list <name> seq <seq:number> {rule:text} %unset
    ipv6 prefix-list <name> %late %like=ip-prefix-list
    route-map <name> {action:permit|deny} <seq:number> %late
      description {note}
      match ip address prefix-list {text} %unset %full
      match ipv6 address prefix-list {word} %unset %full
      match as-path {text} %unset %full
      match community {text} %unset %full
      set local-preference {number}
      set metric {text} %full
      set weight {number}
      set community {text} %unset %full
      set as-path prepend {text} %unset %full
    interface <name> %permanent=^(?:Ethernet|Management)[\d/]+$ %names=^(?:(?:Loopback|Tunnel|Port-Channel|Vlan|Vxlan)\d+|(?:Ethernet|Port-Channel)[\d/]+\.\d+)$
      shutdown %no="interface defaults"
      description {note}
      mtu {number}
      no switchport %no="switchport default mode routed"
      switchport mode {text} %default=access
      switchport access vlan {number} %default=1
      switchport trunk native vlan {number} %default=1
      switchport trunk allowed vlan {numbers} %default=all %with="switchport mode trunk"
      encapsulation dot1q vlan {number}
      vrf {word} %drops="(ip|ipv6) address ..." %owns="(ip|ipv6) address ..." %resends %resets
      ip address {cidr} %full
      ip address <address:cidr> secondary
      ip address virtual {cidr} %full
      ipv6 address <address:cidr>
      ip access-group {word} in
      ip access-group {word} out
      ip ospf network point-to-point %resets
      ip ospf cost {number}
      ip ospf area {address} %resets
      channel-group {text} %unset
      mlag {number}
      spanning-tree portfast {word?}
      vxlan source-interface {word}
      vxlan vlan <vlan:number> vni {vni:number} %full
      vxlan vrf <vrf> vni {vni:number} %full
    router ospf <process:text>
      router-id {address} %resets
      passive-interface default
      passive-interface <name>
      no passive-interface <name>
      network <prefix:prefix> area {area:address} %unset %full
    router bgp <asn>
      router-id {address} %resets
      no bgp default ipv4-unicast
      maximum-paths {text}
      neighbor interface <interfaces> {options:text} %unset %resets
      neighbor <peer:peer> %inline %negate=default
        peer group %name=is-group
        peer group {word} %resets
        remote-as {word} %resets
        shutdown %resets
        description {note}
        password {secret} %resets
        ebgp-multihop {number?} %resets
        update-source {word} %resets
        bfd
        next-hop-self
        send-community {text?}
        maximum-routes {text}
        route-map {word} in
        route-map {word} out
        prefix-list {word} in
        prefix-list {word} out
        route-reflector-client %resets
      network <prefix:prefix> {options:text?}
      redistribute <source:connected|static> {options:text?}
      address-family <afi:text> %vanishes
        neighbor <peer:peer> %inline %negate=default
          activate %toggle %resets
          route-map {word} in
          route-map {word} out
          prefix-list {word} in
          prefix-list {word} out
          route-reflector-client %resets
        network <prefix:prefix> {options:text?}
      vlan <id:number>
        rd {word}
        route-target <target:text>
        redistribute learned
      vrf <vrf>
        rd {word}
        route-target <target:text>
        router-id {address} %resets
        neighbor <peer:peer> %inline %negate=default %like=neighbor
        redistribute <source:connected|static> {options:text?}
    ip route <route:text>
    logging host <host:text>
    snmp-server location {note}
    snmp-server contact {note}
    ntp server <server:text>
    banner <kind> %text
