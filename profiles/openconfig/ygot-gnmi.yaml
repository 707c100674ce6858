kind: device-profile
name: ygot-gnmi
description: gNMI servers built on ygot, such as lemming
provider: gnmi

save: none
options:
  origin: openconfig
  encoding: json_ietf
  # With a module in a key, ygot replaces the entry instead of updating it.
  identities: alone
