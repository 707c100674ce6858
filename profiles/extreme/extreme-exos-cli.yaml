kind: device-profile
name: extreme-exos-cli
description: Extreme EXOS and Switch Engine over the CLI, read-only
provider: cli
announces: [ExtremeXOS version, ExtremeWare XOS version, Extreme Networks Switch Engine]

timeouts: { read: 180 }
advice:
  - text: show configuration lacks the policy files and scripts on the switch

shell:
  prompt: '^(?:[*!] ?)*(?:\([\w -]+\) )?\w[\w .:~-]{0,100} [#>]$'
  enable: false
  setup: [disable clipaging]
  show: show configuration
  header: '^# Module \S+ configuration'
  readOnly: [show switch|ports|iproute|iparp|fdb]

dialect:
  separator: ""
  ignore: ['^#']
  blocks: [{ start: '^create upm profile ', until: '^\.\s*$' }]
