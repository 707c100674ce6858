kind: device-profile
name: cisco-iosxr-cli
description: Cisco IOS-XR over the CLI, read-only
provider: cli
announces: [Cisco IOS XR Software]

timeouts: { read: 180 }
facts:
  patterns:
    - '^!! Last configuration change at (?<change>.+?)(?: by (?<user>\S+))?\s*$'
    - '^(?:!! IOS XR Configuration(?: version =)?|Cisco IOS XR Software, Version) (?<release>\d[\w.]*)'
    - '^cisco (?<model>.+?) \(.*\) processor'

shell:
  setup: [terminal length 0, terminal width 511]
  end: end
  netconfProfile: cisco-iosxr
  readOnly: [show route|ospf|ospfv3|cef|bundle|platform|l2vpn|evpn, show ipv4 interface]
  ping:
    ipv4: 'ping[ vrf {vrf}] {address}[ source {source}] count 3'
    received: '^Success rate is \d+ percent \((\d+)/'
  interfaces:
    command: show interfaces
    patterns: ['^(?<name>\S+) is .*, line protocol is (?:administratively )?(?<state>\w+)']

dialect:
  broadSecrets: false
  ordered: false
  # A saved file starts with the terminal's timestamp.
  ignore: ['^\s*!', '^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) \w{3} +\d+ [\d:.]+ \S+$']
  blocks:
    - start: '^banner [a-z-]+(?=\s+\S)'
    - { start: '^route-policy ', end: end-policy }
    - { start: '^[a-z-]+-set ', end: end-set }
    - { start: '^policy-global$', end: end-global }
  patterns: |
    hostname {word}
    username <name>
      group <group-name>
      secret {secret}
    vrf <name> %block
    ipv4 access-list <name> %ordered
      <seq:number> {rule:text} %name=entry
    ipv6 access-list <name> %ordered %like=ipv4-access-list
    interface <name:text>
      description {note}
      shutdown %no
      mtu {number}
      vrf {word}
      ipv4 address {text}
      ipv4 address <address:address> <mask:address> secondary
      ipv6 address <address:cidr>
      bundle id {text}
    prefix-set <name> %text
    community-set <name> %text
    as-path-set <name> %text
    route-policy <name:text> %text
    router bgp <asn>
      bgp router-id {address}
      address-family <afi:text> %block
      neighbor <peer:peer>
        remote-as {word}
        description {note}
        password {secret}
        update-source {word}
        address-family <afi:text>
          route-policy {word} in
          route-policy {word} out
      neighbor-group <name> %like=neighbor
      vrf <vrf>
        neighbor <peer:peer> %like=neighbor
    ntp
      server <server:text>
    banner <kind> %text
