kind: device-profile
name: arista-eos
description: Arista EOS, OpenConfig with Arista's augments
announces: ["http://arista.com/yang/", module=arista-]

managedModules: [openconfig-*, arista-*]

locks: [running, candidate]
validation: none
# EOS copies running to startup without advertising :startup.
save: copy-config
timeouts: { read: 180, commit: 180 }

wholeDevice: ["/openconfig-system:system/config/hostname"]

secrets:
  - { leaf: "*password", returned: encoded-once }
  - { leaf: secret-key, returned: encoded-once }
  - { leaf: authentication-key, returned: encoded-once }

exemptions:
  - modules: [openconfig-*, arista-*]
    codes: [must-false, when-false]
    reason: EOS compares identities without their prefix, which never matches in XPath 1.0
