kind: device-profile
name: fortinet-fortios-cli
description: Fortinet FortiOS over the CLI, read-only
provider: cli
announces: ["Version: FortiGate", "Version: FortiWiFi"]

timeouts: { read: 300 }

shell:
  prompt: '^[\w.~-]+(?: ?\([\w.-]+\)){0,2} [#$]$'
  loginQuestions: [{ asks: '^\(Press ''a'' to accept\):$', answer: a }]
  enable: false
  # Turning the pager off would change the configuration.
  setup: []
  version: get system status
  show: show
  header: '^#config-version='

dialect:
  indent: 4
  depth: 16
  separator: ""
  ignore: ['^#conf_file_ver=']
  brackets:
    - { start: '^config ', end: end }
    - { start: '^edit ', end: next }
  # A value goes on until a row has an odd number of quotes again.
  blocks:
    - start: '^\s*set (?:[^"\\]|\\.)*(?:"(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*)*"(?:[^"\\]|\\.)*$'
      until: '^(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*(?:"(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*)*$'
  # The address of a webhook contains its token.
  secretLines: [{ line: '^set (?:uri|headers) (.)', within: '^config system automation-action$' }]
  opaqueSecrets: ['^set \S+ (?:\d+ )?"?ENC ', '^set \S+ "-----BEGIN (?:ENCRYPTED|OPENSSH|RSA) PRIVATE', '^#private-encryption-key=']
