kind: device-profile
name: ruckus-icx-cli
description: Ruckus ICX (FastIron) over the CLI, read-only
provider: cli
announces: ["HW: Stackable ICX", "HW: ICX"]

timeouts: { read: 180 }

shell:
  # The default name has a space: SSH@ICX7150-24P Switch>
  prompt: '^\w[\w @.()/-]{0,100}[#>]$'
  enable: true
  setup: [skip-page-display]
  end: end

dialect:
  keep: ['^\s*exit']
  blocks: [{ start: '^banner (?:(?:motd|exec|exec_mode|incoming) )?(\^C|[^\w\s])(?!.*\1)', until: '$1' }]
