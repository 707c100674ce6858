kind: device-profile
name: few-patterns
description: FRR as a user's first profile would describe it, so that the router does things that are not predicted
provider: cli
shell: { end: end, write: terminal }
dialect:
  ordered: false
  blocks: []
  ignore: ['^\s*!']
  patterns: |
    route-map <name> {action:permit|deny} <seq:number>
      match tag {number}
      set metric {number}
      set community {text}
    interface <name> %vanishes
      description {note}
      ip address <address:cidr>
      ip ospf area {word}
      ip ospf passive
    ip route <prefix:prefix> <via:text>
    router ospf
      network <prefix:prefix> area {area:word} %full
    router bgp <asn>
      neighbor <peer:peer> %inline %remove="no neighbor <peer>" %erases=address-family
        remote-as {word} %defines
        description {note}
        shutdown %no
      address-family ipv4 unicast %vanishes %exit=exit-address-family
        network <prefix:prefix>
        neighbor <peer:peer> %inline
          route-map {word} in
