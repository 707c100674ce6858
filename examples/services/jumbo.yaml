# Jumbo frames on the uplinks.
kind: definition
name: jumbo
version: "1"
description: Jumbo frames on the uplinks of a device.
parameters:
  type: object
  additionalProperties: false
  required: [uplinks]
  properties:
    uplinks:
      type: array
      minItems: 1
      items: { type: string }
    mtu:
      type: integer
      minimum: 1500
      default: 9000
rules:
  - path: /tenure-demo-interfaces:interfaces/interface[name='${uplink}']
    relation: depends
    for: uplink in params.uplinks
  - path: /tenure-demo-interfaces:interfaces/interface[name='${uplink}']/mtu
    value: ${params.mtu}
    for: uplink in params.uplinks
---
kind: service
name: core-jumbo
definition: jumbo
version: "1"
parameters:
  uplinks: [eth0]
targets: [r1, r2]
