# The service that `tenure discover` writes for the uplink of sw1, without VLAN 30.
kind: Interface
name: interface-ethernet1-sw1
targets: [sw1]
exclusive: true
spec:
  name: Ethernet1
  description: uplink
  enabled: true
  switchport: { mode: trunk, vlans: [10, 20] }
