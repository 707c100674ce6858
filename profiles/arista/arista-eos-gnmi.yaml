kind: device-profile
name: arista-eos-gnmi
description: Arista EOS over gNMI, OpenConfig with Arista's augments
provider: gnmi
extends: arista-eos
announces: [module=arista-]

save: none
timeouts: { read: 180, commit: 180 }
options:
  encoding: json_ietf
  identities: alone
advice:
  - text: 'A Set is saved only with "operation set persistence" (4.28 and later). Then use a profile with "save: by-commit".'
