# On top of examples/fabric, where leaf1 runs IOS-XE and leaf3 runs Junos.
kind: providerConfig
name: junos-transit
family: junos
spec:
  peerGroup: transit
  bfd: { minimumInterval: 300, multiplier: 3 }
---
kind: providerConfig
name: iosxe-transit
family: iosxe
spec: { bfd: true }
---
kind: BGPPeer
name: transit
targets: [leaf1, leaf3]
providerConfigRef: { junos: junos-transit, iosxe: iosxe-transit }
allRoutes: true # A real provider needs importPolicy and exportPolicy instead.
spec: { address: 198.51.100.1, peerAs: 64500 }
---
# For a whole device: tenure device set leaf1 --provider-config catalyst
kind: providerConfig
name: catalyst
family: iosxe
spec: { platform: switch, loadInterval: 30 }
---
# A kind that only one family has.
kind: iosxe/CDP
name: cdp
targets: [leaf1]
spec: { timer: 30, holdTime: 90 }
