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

# The patterns are in frr.d/.
dialect:
  ordered: false
  blocks: []
  ignore: ['^\s*[!#]']
  refused: ['\| ', '  ', '^.{1000}']
