# Each customer gets the next free value of both pools. Values that a device already has are skipped.
kind: pool
name: customer-vlans
range: { from: 100, to: 199 }
inUse: [/tenure-demo-vlans:vlans/vlan/id]
---
kind: pool
name: customer-links
prefix: 10.64.0.0/24
length: 31
inUse: [/tenure-demo-interfaces:interfaces/interface/address/ip]
