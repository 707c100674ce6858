kind: device-profile
name: cisco-nxos-cli
description: Cisco NX-OS over the CLI, read-only
provider: cli
announces: [Cisco Nexus Operating System]

timeouts: { read: 180 }
facts:
  patterns:
    - '^(?: +NXOS: | +system: +)?version (?<release>\d\S*)'
    - '^ *cisco (?<model>Nexus.+?) [Cc]hassis'

# NX-OS prints no last line, so each read is made twice.
shell:
  setup: [terminal length 0, terminal width 511]
  netconfProfile: cisco-nxos
  readOnly: [show vpc|hsrp|nve|l2route, show ntp peers|peer-status, show system resources|uptime]
  ping:
    ipv4: 'ping {address}[ source {source}][ vrf {vrf}] count 3'
    ipv6: 'ping6 {address}[ source {source}][ vrf {vrf}] count 3'
    received: ' transmitted, (\d+) packets received'
  interfaces:
    command: show interface
    patterns: ['^(?<name>\S+) is (?:up, line protocol is )?(?<state>up|down)']

dialect:
  broadSecrets: false
  ordered: false
  indent: 2
  ignore: ['^\s*!']
  blocks: [{ start: '^banner [a-z-]+(?=\s+\S)' }]
  patterns: |
    version {text}
    hostname {word}
    feature <name:text>
    vlan <id:number> %ranges
      name {note}
      vn-segment {number}
    vrf context <name>
      ip route <route:text>
    ip as-path access-list <name> %inline %ordered
    ip community-list %inline %ordered
    ip access-list <name> %ordered
      <seq:number> {rule:text} %name=entry
    ip prefix-list <name> %inline
      seq <seq:number> {rule:text}
    route-map <name> {action:permit|deny} <seq:number> %block
    interface <name>
      description {note}
      shutdown %toggle
      mtu {number}
      switchport %toggle
      switchport mode {word}
      switchport access vlan {number} %default=1
      switchport trunk native vlan {number} %default=1
      switchport trunk allowed vlan {numbers} %default=all %with="switchport mode trunk"
      vrf member {word}
      ip address {cidr}
      ipv6 address <address:cidr>
      channel-group {text}
    router ospf <process> %block
    router bgp <asn>
      router-id {address}
      address-family <afi:text> %block
      neighbor <peer:peer>
        remote-as {word}
        description {note}
        password {secret}
        update-source {word}
        address-family <afi:text> %block
      vrf <vrf>
        neighbor <peer:peer> %like=neighbor
    ip route <route:text>
    logging server <server:text>
    ntp server <server:text>
    banner <kind> %text
