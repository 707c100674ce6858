kind: device-profile
name: nokia-sros-gnmi
description: Nokia SR OS over gNMI, native model
provider: gnmi
extends: nokia-sros
announces: [module=nokia-conf]

# auto-config-save is on by default from 23.3.
save: by-commit
timeouts: { read: 180, commit: 180 }
options:
  read: top-level
advice:
  - text: Set "system management-interface configuration-mode model-driven".
  - text: 'A Set is saved only with auto-config-save, the default from 23.3. Without it, use a profile with "save: none".'
