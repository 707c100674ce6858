kind: device-profile
name: aruba-aoss-cli
description: Aruba AOS-S and HP ProCurve over the CLI, read-only
provider: cli
announces: ["Image stamp:"]

timeouts: { read: 180 }
advice:
  - text: local passwords and some keys are in the configuration only with include-credentials

shell:
  prompt: '^\w[\w .()/-]{0,100}[#>]$'
  loginQuestions:
    # It is placed with the cursor, so it may follow the banner without a line break.
    - { asks: '.Press any key to continue$', answer: "" }
    - { asks: 'Enter switch number to connect to or <CR>:$', answer: "" }
  enable: true
  setup: [no page]
  header: '^; \S+ Configuration Editor'
  failures: ['^Not authorized']

dialect:
  indent: 3
  separator: ""
  ignore: ['^Running configuration:$']
  keep: ['^\s*exit']
  blocks: [{ start: '^banner \S+ "(?:[^"\\]|\\.)*$', until: '"\s*$' }]
