kind: device-profile
name: aruba-aoscx-cli
description: Aruba AOS-CX over the CLI, read-only
provider: cli
announces: [ArubaOS-CX, AOS-CX]

timeouts: { read: 180 }

shell:
  prompt: '^\w[\w .-]{0,100}[#>]$'
  setup: [no page]
  header: '^!Version '
  failures: ['^Cannot execute command']

dialect:
  indent: 4
  keep: ['^\s*exit']
  blocks: [{ start: '^banner (?:motd|exec) (\S)(?!.*\1)', until: '$1' }]
