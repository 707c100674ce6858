kind: device-profile
name: dell-os10-cli
description: Dell OS10 over the CLI, read-only
provider: cli
announces: [Networking OS10, SmartFabric OS10]

timeouts: { read: 180 }

shell:
  enable: false
  show: show running-configuration
  header: '^! Version '

dialect:
  keep: ['^\s*exit']
  blocks: [{ start: '^banner (?:login|motd) (\^C|[^\w\s])(?!.*\1)', until: '$1' }]
