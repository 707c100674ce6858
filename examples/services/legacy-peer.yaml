# A neighbour limited to MTU 1500, with its own VLAN. On r1 it overrides jumbo.yaml, so its put needs --repair.
kind: definition
name: legacy-peer
version: "1"
description: An interface towards a neighbour that knows no jumbo frames.
parameters:
  type: object
  additionalProperties: false
  required: [interface, vlan]
  properties:
    interface: { type: string }
    vlan: { type: integer, minimum: 1, maximum: 4094 }
    peer: { type: string, default: legacy }
rules:
  - path: /tenure-demo-vlans:vlans/vlan[id='${params.vlan}']
  - path: /tenure-demo-vlans:vlans/vlan[id='${params.vlan}']/name
    value: ${params.peer}
  - path: /tenure-demo-interfaces:interfaces/interface[name='${params.interface}']
    relation: depends
  - path: /tenure-demo-interfaces:interfaces/interface[name='${params.interface}']/mtu
    value: 1500
---
kind: service
name: old-router
definition: legacy-peer
version: "1"
parameters:
  interface: eth0
  vlan: 42
  peer: old-router
targets: [r1]
