kind: definition
name: routed-link
version: "1"
description: An interface with the first address of a point-to-point prefix. The peer has the second.
parameters:
  type: object
  required: [interface, prefix, peer]
  properties:
    interface: { type: string }
    prefix: { type: string }
    peer: { type: string }
    mtu: { type: integer, default: 1500 }
rules:
  - path: /tenure-demo-interfaces:interfaces/interface[name='${params.interface}']
    value:
      type: ethernet
      description: to ${params.peer}, ${cidrHost(params.prefix, 1)}
      mtu: ${params.mtu}
      address:
        - ip: ${cidrHost(params.prefix, 0)}
          prefix-length: ${cidrLength(params.prefix)}
