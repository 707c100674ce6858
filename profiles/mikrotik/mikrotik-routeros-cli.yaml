kind: device-profile
name: mikrotik-routeros-cli
description: MikroTik RouterOS over the CLI, read-only
provider: cli

timeouts: { read: 180 }
advice:
  - text: >-
      on RouterOS 7, /export omits passwords and keys. To back them up, extend this profile with
      shell.show: /export show-sensitive

# The terminal of RouterOS queries the cursor and redraws its rows.
shell:
  terminal: false
  enable: false
  setup: []
  version: /system resource print
  show: /export
  header: '^# .* by RouterOS '
  failures: ['^#\s*(?:error exporting|interrupted)', '^(?:interrupted|bad command name|expected end of command)']
  readOnly: [/interface|/log print $, /system resource print $, /ip|/ipv6 address|route|neighbor print $, /ip arp print $]

dialect:
  separator: ""
  sections: '^/'
  continuation: '\'
  # Comments give the time and the state of interfaces.
  ignore: ['^#']
  keep: ['^#\s*(?:error exporting|interrupted)']
  blocks: []
