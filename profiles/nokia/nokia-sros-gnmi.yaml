kind: device-profile
name: nokia-sros-gnmi
description: Nokia SR OS over gNMI, native model
provider: gnmi
extends: nokia-sros
announces: [module=nokia-conf]

save: none
timeouts: { read: 180, commit: 180 }
options:
  read: top-level
advice:
  - text: Set "system management-interface configuration-mode model-driven".
  - text: 'If the gNMI server saves each Set (auto-config-save), use a profile with "save: by-commit".'
