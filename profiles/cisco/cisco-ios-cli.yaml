kind: device-profile
name: cisco-ios-cli
description: Cisco IOS and IOS-XE over the CLI
provider: cli
announces: [Cisco IOS Software, Cisco IOS XE Software, Cisco Internetwork Operating System]

timeouts: { read: 180, commit: 120 }
secrets: [{ leaf: line/secret, returned: stable }, { extension: "tenure-cli:secret", returned: encoded-once }]
userLeafs: ["/tenure-cli:username/name"]
undeletable: ["/tenure-cli:crypto-pki-certificate-chain"]
managementPaths: ["/tenure-cli:terminal-line", "/tenure-cli:aaa", "/tenure-cli:ip-ssh", "/tenure-cli:enable-secret", "/tenure-cli:ip-default-gateway"]
wholeDevice: ["/tenure-cli:hostname"]

shell:
  enable: true
  setup: [terminal length 0, terminal width 511]
  end: end
  guards:
    - { command: show privilege, refuse: 'level is (?!15)', accept: 'level is \d', problem: "below privilege level 15, lines are hidden" }
  write: ios-archive
  untested: true
  warnings:
    - '^% Interface \S+ IPv[46] disabled and address|^% IPv4 .*addresses from all interfaces in VRF'
    - '^% Access VLAN does not exist|^% Warning: use /31 mask|^Creating a port-channel interface|Reload or use "clear ip ospf process"'
  questions: [{ asks: 'remove all username related.*\[confirm\]$', answer: "" }]
  save: { command: write memory, success: '\[OK\]' }
  interfaces:
    command: show interfaces
    patterns: ['^(?<name>\S+) is .*, line protocol is (?:administratively )?(?<state>\w+)']
  bgp:
    command: show ip bgp all neighbors
    patterns: ['^BGP neighbor is \*?(?<name>[^\s,]+),(?:\s+vrf (?<vrf>[^\s,]+),)?', '^\s+BGP state = (?<state>\w+)']

softReferences:
  - { from: /route-map/match-ip-address-prefix-list, to: /ip-prefix-list/name }
  - { from: /router-bgp/address-family?/neighbor/route-map-in|route-map-out, to: /route-map/name }
  - { from: /router-bgp/address-family?/neighbor/prefix-list-in|prefix-list-out, to: /ip-prefix-list/name }
  - { from: /interface/vrf-forwarding, to: /vrf-definition/name }
  - { from: /interface/ip-access-group-in|ip-access-group-out, to: /ip-access-list/name }
  - { from: /terminal-line/access-class-in|access-class-in-vrf-also, to: /ip-access-list/name }
  - { from: /terminal-line/ipv6-access-class-in|ipv6-access-class-in-vrf-also, to: /ipv6-access-list/name }
  - { from: /terminal-line/access-class-in|access-class-in-vrf-also, to: /access-list/number }

dialect:
  ordered: false
  ignore: ['^\s*!', '^(?:Load for five secs|Time source is|No time source|Using \d+ out of)']
  blocks:
    - start: '^banner [a-z-]+(?=\s*[^\sa-z-]|\s+\S)'
    - start: '^aaa authentication (?:banner|fail-message)(?=\s+\S)'
    - { start: '^macro name ', end: "@" }
  refused: ['^.{254}']
  patterns: |
    @condition addresses (ip|ipv6) address ... || ipv6 enable || ip ospf * area *
    @condition ipv4-addresses ip address ... || ip ospf * area *
    @type route-path [vrf *] <ipv4> <ipv4> * [<ipv4>]
    version {word} %readonly %permanent
    hostname {word} %permanent
    service password-encryption %no
    enable secret {secret}
    username <name> %inline %remove="no username <name>"
      privilege <level:number> secret {secret:secret} %owns="username $name"
      secret {secret} %owns="username $name"
    crypto pki certificate chain <name> %ordered %readonly
    vtp mode {transparent|off} %readonly
    aaa %inline
    ip ssh %inline
    ip domain name {word} %full
    no ip domain lookup
    no ip domain-lookup %name=no-ip-domain-lookup-15
    ip http server %toggle %permanent
    ip http secure-server %toggle %permanent
    archive %block %readonly
    vrf definition <name> %late
      description {note}
      rd {word} %fixed
      route-target <direction:import|export> <target>
      address-family <afi> %exit=exit-address-family
        route-target <direction:import|export> <target>
    vlan <id:number> %late %ranges %requires="vtp mode (transparent|off)"
      name {note}
    # Removing one line of these lists removes the whole list.
    access-list <number> %inline %ordered %readonly
    ip as-path access-list <number> %inline %ordered %readonly
    ip extcommunity-list %inline %ordered %readonly
    ip large-community-list %inline %ordered %readonly
    ip community-list %inline %ordered %readonly
    ip access-list <kind:standard|extended> <name> %late %ordered
      <seq:number> remark <remark:note>
      <seq:number> {rule:text} %name=entry %unset
    ipv6 access-list <name> %late %ordered
    ip prefix-list <name> %inline %late
      description {note}
      seq <seq:number> {rule:text} %unset %full
    ipv6 prefix-list <name> %inline %late %like=ip-prefix-list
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
    interface <name> %permanent=^(?!Loopback|Tunnel|Port-channel|BDI|BVI|Dialer|Virtual-|nve|Vlan(?!1$))[^.]+$ %names=^(?:(?:Loopback|Tunnel|Port-channel|BDI|Vlan)\d+|[A-Z][\w-]*(?:Ethernet|GigE|channel)[\d/]+\.\d+|Ethernet[\d/]+\.\d+)$
      shutdown %no
      description {note}
      no switchport
      switchport trunk encapsulation {word}
      switchport access vlan {number} %default=1
      switchport trunk native vlan {number} %default=1
      switchport trunk allowed vlan {numbers} %default=all %with="switchport mode trunk"
      switchport mode {word}
      encapsulation dot1Q {text}
      mtu {number} %default=1500
      vrf forwarding {word} %full %drops=@addresses %owns=@addresses %resends %resets
      ip vrf forwarding {word} %full %drops=@ipv4-addresses %owns=@ipv4-addresses %resends %resets
      ip address {text} %no %full
      ip address <address:address> <mask:address> secondary
      ipv6 address <address:cidr>
      ipv6 enable
      ip helper-address <address:address>
      ip access-group {word} in
      ip access-group {word} out
      no ip redirects
      no ip proxy-arp
      ip ospf network {text} %resets
      ip ospf cost {number}
      ip ospf <process:number> area {area:word} %full %resets
      channel-group {text} %unset
    router ospf <process:text>
      router-id {address} %full %resets
      passive-interface default
      passive-interface <name>
      no passive-interface <name>
      network <address:address> <wildcard:address> area {area:word} %unset %full
    router bgp <asn>
      bgp router-id {address} %full %resets
      bgp log-neighbor-changes
      no bgp default ipv4-unicast
      network <network:text>
      neighbor <peer:peer> %inline %remove="no neighbor <peer>"
        %owns="address-family ... > neighbor $peer"
        %owns="neighbor $member" %if="neighbor <member> peer-group $peer"
        peer-group %name=is-group %owns="neighbor $peer"
        remote-as {word} %owns="neighbor $peer" %resets
        peer-group {word} %owns="neighbor $peer" %unset %resets
        inherit peer-session {word} %owns="neighbor $peer" %resets
        @each %requires="neighbor $peer (remote-as|peer-group|inherit peer-session) ..."
        shutdown %no %resets
        description {note}
        password {secret} %resets
        ebgp-multihop {number} %resets
        update-source {word} %full %resets
        timers {text}
        activate %resets
        next-hop-self
        send-community {word?} %unset %full
        route-map {word} in
        route-map {word} out
        prefix-list {word} in
        prefix-list {word} out
        route-reflector-client %resets
      address-family <afi> %exit=exit-address-family
        network <network:text>
        redistribute <source:connected|static> {options:text?} %unset
        neighbor <peer:peer> %inline
          activate %toggle %resets
          next-hop-self
          send-community {word?} %unset %full
          route-map {word} in
          route-map {word} out
          prefix-list {word} in
          prefix-list {word} out
          route-reflector-client %resets
      address-family <afi> <safi> %name=address-family-safi %exit=exit-address-family %like=address-family
      address-family <afi> vrf <vrf> %exit=exit-address-family
        network <network:text>
        redistribute <source:connected|static> {options:text?} %unset
        neighbor <peer:peer> %inline %remove="no neighbor <peer>" %like=neighbor
    ip default-gateway {address} %full
    ip route <route:text> %overlaps
      %excludes="ip route $path [(<number>|name|tag|track|permanent) ...]" %if="$route = <path:route-path> ..."
    logging host <host:text>
    snmp-server location {note}
    snmp-server contact {note}
    ntp server <server:text>
    banner <kind> %text
    line <name:text> %name=terminal-line %permanent %names=^$
      access-class {word} in %drops="access-class * in vrf-also"
      access-class {word} in vrf-also %drops="access-class * in"
      ipv6 access-class {word} in %drops="ipv6 access-class * in vrf-also"
      ipv6 access-class {word} in vrf-also %drops="ipv6 access-class * in"
      exec-timeout {text} %default="10 0" %remove="exec-timeout 10 0"
      password {secret}
      transport input {text} %remove="default transport input"
