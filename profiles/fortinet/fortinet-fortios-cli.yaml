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
  readOnly: [get system status|arp|performance, get system ha status, get system interface physical, get router info|info6]

dialect:
  indent: 4
  depth: 16
  separator: ""
  ignore: ['^#conf_file_ver=', '^\s*set last-login ', '^\s*set comments "Error \(No order found for account ID \d+\) on ']
  brackets:
    - { start: '^config ', end: end }
    - { start: '^edit ', end: next }
  # A value goes on until a row has an odd number of quotes again.
  blocks:
    - start: '^\s*set (?:[^"\\]|\\.)*(?:"(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*)*"(?:[^"\\]|\\.)*$'
      until: '^(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*(?:"(?:[^"\\]|\\.)*"(?:[^"\\]|\\.)*)*$'
  # The address of a webhook contains its token.
  secretLines: [{ line: '^set (?:uri|headers|value|http-body) (.)', within: '^config system automation-action$' }]
  opaqueSecrets:
    # An administrator's hash does not change. It is a prefix and Base64, so no encrypted value has its length.
    - '^set \S+ (?:\d+ )?"?ENC (?!(?:AK1|SH2|PB2)(?:[\w+/=]{4})+$)'
    - '^set \S+ "-----BEGIN (?:ENCRYPTED|OPENSSH|RSA) PRIVATE'
    - '^#private-encryption-key='
