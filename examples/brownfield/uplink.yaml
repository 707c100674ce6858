# The service that `tenure discover` writes for the uplinks, without VLAN 30.
kind: Interface
name: interface-ethernet1
targets: [sw1, sw2]
exclusive: true
spec:
  name: Ethernet1
  description: uplink
  enabled: true
  switchport: { mode: trunk, vlans: [10, 20] }
