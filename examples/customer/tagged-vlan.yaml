kind: definition
name: tagged-vlan
version: "1"
description: A VLAN, tagged on an existing port.
parameters:
  type: object
  required: [id, name, port]
  properties:
    id: { type: integer, minimum: 1, maximum: 4094 }
    name: { type: string }
    port: { type: string }
rules:
  - path: /tenure-demo-vlans:vlans/vlan[id='${params.id}']
    value: { name: "${params.name}" }
  - path: /tenure-demo-interfaces:interfaces/interface[name='${params.port}']
    relation: depends
  - path: /tenure-demo-interfaces:interfaces/interface[name='${params.port}']/tenure-demo-vlans:trunk-vlan
    value: ${params.id}
