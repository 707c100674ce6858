kind: device-profile
name: cisco-nxos-gnmi
description: Cisco NX-OS over gNMI, device model
provider: gnmi
extends: cisco-nxos
announces: [module=Cisco-NX-OS-device]

save: none
timeouts: { read: 300, commit: 180 }
options:
  origin: device
  encoding: json
  read: top-level
  maxSetPaths: 20
  # Before 10.6(3), configuration is lost if the same Set enables its feature.
  setFirst: [/System/fm-items]
advice:
  - text: 'From 10.6(3), use a profile with the options "commitConfirmed: true" and "setFirst: []" for automatic rollback.'
