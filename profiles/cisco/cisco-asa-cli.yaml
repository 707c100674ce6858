kind: device-profile
name: cisco-asa-cli
description: Cisco ASA over the CLI, read-only
provider: cli
announces: [Cisco Adaptive Security Appliance]

timeouts: { read: 180 }
advice:
  - text: >-
      show running-config prints some keys as *****. To back them up, extend this profile with
      shell.show: more system:running-config, which needs privilege level 15

shell:
  enable: true
  setup: [terminal pager 0]
  end: ": end"
  readOnly: [show route|ospf|failover|conn|xlate|access-list]

dialect:
  ignore: ['^:(?: |$)', '^Cryptochecksum:']
  keep: ['^\s*exit']
  # Each row of a banner is a line of its own.
  blocks: []
