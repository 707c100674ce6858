kind: device-profile
name: nokia-sros
description: Nokia SR OS in model-driven mode, native model
announces: ["urn:nokia.com:sros:ns:yang:sr:"]

# The bof, debug and li regions are separate datastores.
managedModules: [nokia-conf]

# SR OS grants one lock at a time, and either lock excludes all other writers.
locks: [candidate]
validation: validate
save: copy-config
timeouts: { read: 180, commit: 180 }
facts:
  state: { model: ["/nokia-state:state/system/platform"], release: ["/nokia-state:state/system/version/version-number"] }
advice:
  - text: Set "system management-interface configuration-mode model-driven", and allow "lock" in the user's NETCONF profile.

userLeafs: ["/nokia-conf:configure/system/security/user-params/local-user/user/user-name"]
managementPaths:
  - /nokia-conf:configure/system/management-interface
  - /nokia-conf:configure/system/grpc
  - /nokia-conf:configure/system/security/ssh
  - /nokia-conf:configure/system/security/aaa
  - /nokia-conf:configure/system/security/management-access-filter
  - /nokia-conf:configure/system/security/cpm-filter
wholeDevice: ["/nokia-conf:configure/system/name"]

secrets:
  - { typedef: "nokia-*:encrypted-leaf*", returned: encoded-once }
  - { typedef: "nokia-*:hashed-leaf", returned: encoded-once }
  - { leaf: "*password", returned: encoded-once }
  - { leaf: authentication-key, returned: encoded-once }
  - { leaf: encryption-key, returned: encoded-once }
  - { leaf: passkey, returned: encoded-once }
