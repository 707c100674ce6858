kind: device-profile
name: huawei-vrp-cli
description: Huawei VRP over the CLI, read-only
provider: cli
announces: [Huawei Versatile Routing Platform]

timeouts: { read: 180 }

shell:
  prompt: '^(?:\w+)?<[^<>]{1,100}>$'
  enable: false
  setup: [screen-length 0 temporary]
  version: display version
  show: display current-configuration
  end: return
  netconfProfile: huawei-vrp
  # Logs and traps on the terminal.
  failures: ['^#?[A-Z][a-z]{2} +\d+ \d{4} \d\d:\d\d:\d\d.* \S+/\d/\w']
  readOnly:
    - display version|device|clock|interface|vlan|stp|mac-address|lldp|arp|bgp|ospf|isis|eth-trunk
    - display ip|ipv6 interface|routing-table

dialect:
  # Some releases indent global lines, so only this row shows that a block has ended.
  separator: "#"
  # With "timestamp enable", a saved file starts with the time.
  ignore: ['^\s*#$', '^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[\d. +:-]*(?: DST)?$']
  blocks: [{ start: '^\s*header (?:login|shell) information (\S)(?!.*\1)', until: '$1\s*$' }]
