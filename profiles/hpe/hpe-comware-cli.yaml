kind: device-profile
name: hpe-comware-cli
description: HPE and H3C Comware over the CLI, read-only
provider: cli
announces: [Comware Software, Comware Platform Software]

timeouts: { read: 180 }

shell:
  prompt: '^(?:\w+)?<[^<>]{1,100}>$'
  loginQuestions: [{ asks: '^Press Y or ENTER to continue, N to exit\.$', answer: "Y" }]
  enable: false
  setup: [screen-length disable]
  version: display version
  show: display current-configuration
  end: return
  # Traps and debugging output on the terminal.
  failures: ['^[#*][A-Z][a-z]{2} +\d+ \d\d:\d\d:\d\d']
  readOnly:
    - display version|device|clock|interface|vlan|stp|mac-address|lldp|arp|bgp|ospf|isis|link-aggregation
    - display ip|ipv6 interface|routing-table

dialect:
  # Global lines are indented too, so only this row shows that a block has ended.
  separator: "#"
  ignore: ['^\s*#$']
  blocks: [{ start: '^\s*header (?:incoming|legal|login|motd|shell) (\S)(?!.*\1)', until: '$1\s*$' }]
