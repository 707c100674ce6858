kind: device-profile
name: paloalto-panos-cli
description: Palo Alto PAN-OS over the CLI, read-only
provider: cli
announces: ["sw-version: "]

timeouts: { read: 300 }
advice:
  - text: show config running lacks the policies and templates that Panorama pushes; back up Panorama too

authentication:
  # With "Force Admins to Acknowledge Login Banner", this precedes the password.
  questions: [{ asks: 'Do you accept and acknowledge the statement above ?\? ?\(yes/no\) ?:$', answer: "yes" }]

shell:
  prompt: '^[\w.@:()\\-]+>$'
  enable: false
  setup: [set cli scripting-mode on, set cli pager off]
  version: show system info
  show: show config running
  header: '^config \{$'
  end: "}"
  failures: ['^Server error']
  readOnly: [show system info|resources, show routing route|summary|fib, show session info, show high-availability state]

dialect:
  indent: 2
  depth: 24
  separator: ""
  brackets: [{ start: '\{$', end: "}" }]
  # An HTTP server profile sends its token as a header or parameter.
  secretLines: [{ line: '^value (.)', within: '^(?:headers|params) \{$' }]
  # A value whose row ends neither the statement nor the start of a block.
  blocks: [{ start: '^\s*\S+ (["''])(?!.*\1(?:;| \{)$)(?!.*\1 .*[;{]$)', until: '$1;\s*$' }]
