# A service built from two smaller definitions and two pools. With the routers of `tenure demo --by-hand`:
#   tenure service put examples/customer
#   tenure service test examples/customer
kind: definition
name: customer
version: "1"
description: A VLAN on every target, and a routed /31 on the gateway.
parameters:
  type: object
  required: [name, gateway]
  properties:
    name: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
    gateway: { type: string, description: The target that routes for the customer. }
    port: { type: string, default: eth1 }
definitions:
  - definition: tagged-vlan
    parameters:
      id: ${allocate("customer-vlans")}
      name: ${params.name}
      port: ${params.port}
  - definition: routed-link
    targets: ["${params.gateway}"]
    parameters:
      interface: ${params.port}.${allocate("customer-vlans")}
      prefix: ${allocate("customer-links")}
      peer: ${params.name}
      mtu: 1500
