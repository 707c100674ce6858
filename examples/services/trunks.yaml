# VLANs and their trunk ports. Shows lists of maps and nested loops.
kind: definition
name: trunks
version: "1"
description: VLANs with their names, on the ports of a device that carry them with tags.
parameters:
  type: object
  required: [vlans, ports]
  properties:
    vlans:
      type: array
      minItems: 1
      items:
        type: object
        additionalProperties: false
        required: [id, name]
        properties:
          id: { type: integer, minimum: 1, maximum: 4094 }
          name: { type: string, pattern: "^[a-z][a-z0-9-]*$" }
    ports:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [name]
        properties:
          name: { type: string }
          carries: { type: array, items: { type: integer }, default: [] }
rules:
  - path: /tenure-demo-vlans:vlans/vlan[id='${vlan.id}']
    for: vlan in params.vlans
  - path: /tenure-demo-vlans:vlans/vlan[id='${vlan.id}']/name
    for: vlan in params.vlans
    value: ${vlan.name}
  - path: /tenure-demo-interfaces:interfaces/interface[name='${port.name}']
    relation: depends
    for: port in params.ports
  - path: /tenure-demo-interfaces:interfaces/interface[name='${port.name}']/tenure-demo-vlans:trunk-vlan
    for: [port in params.ports, id in port.carries]
    when: params.vlans.exists(vlan, vlan.id == id)
    value: ${id}
---
kind: service
name: floor-2
definition: trunks
version: "1"
targets: [r1]
parameters:
  vlans:
    - { id: 10, name: office }
    - { id: 20, name: guests }
  ports:
    - { name: eth0, carries: [10, 20] }
    - { name: eth1, carries: [20] }
