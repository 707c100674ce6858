kind: device-profile
name: cisco-iosxr-gnmi
description: Cisco IOS-XR over gNMI, native models
provider: gnmi
extends: cisco-iosxr
announces: [module=Cisco-IOS-XR-]

save: by-commit
timeouts: { read: 300, commit: 300 }
options:
  moduleAsOrigin: true
  encoding: json_ietf
  read: top-level
  identities: qualified
