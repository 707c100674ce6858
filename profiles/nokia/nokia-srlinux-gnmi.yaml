kind: device-profile
name: nokia-srlinux-gnmi
description: Nokia SR Linux over gNMI, native models
provider: gnmi
extends: nokia-srlinux
announces: [module=srl_nokia-]

save: none
timeouts: { read: 180, commit: 180 }
options:
  origin: native
  encoding: json_ietf
  identities: qualified
  # The modules depend on the platform's features, which Capabilities does not list.
  features: { module: srl_nokia-features, path: /system/features }
advice:
  - text: 'A Set is saved only if the gNMI server has commit-save enabled. Then use a profile with "save: by-commit".'
  - text: Keep the gNMI server's commit-confirmed-timeout at 0. Otherwise it may roll back a Set, because Tenure does not send that confirmation.
  - text: The server allows 60 calls a minute by default. Raise its rate-limit if plans follow each other quickly.
