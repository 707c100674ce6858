# A VRF with one subnet that spans the leaves. To add a tenant, copy the service.
kind: service
name: blue
definition: evpn-tenant
targets: [leaf1, leaf2]
parameters:
  vrf: blue
  leaves:
    leaf1: { id: 21, irb: irb0, port: ethernet-1/1 }
    leaf2: { id: 22, irb: irb, port: et-0/0/1 }
---
kind: definition
name: evpn-tenant
version: "1"
parameters:
  type: object
  required: [vrf, leaves]
  properties:
    vrf: { type: string }
    leaves: { type: object, additionalProperties: { required: [id, irb, port] } }
resources:
  - kind: VRF
    spec:
      name: ${params.vrf}
      routeDistinguisher: 10.0.0.${params.leaves[device].id}:${allocate("tenant-vnis", "routed")}
      importTarget: 64512:${allocate("tenant-vnis", "routed")}
      exportTarget: 64512:${allocate("tenant-vnis", "routed")}
  - kind: EVPNInstance
    spec:
      vrf: ${params.vrf}
      vni: ${allocate("tenant-vnis", "routed")}
  - kind: EVPNInstance
    spec:
      vlan: ${allocate("tenant-vlans")}
      vni: ${allocate("tenant-vnis")}
      importTarget: 64512:${allocate("tenant-vnis")}
      exportTarget: 64512:${allocate("tenant-vnis")}
  - kind: Interface
    spec:
      name: ${params.leaves[device].irb}.${allocate("tenant-vlans")}
      vrf: ${params.vrf}
      ipv4: ['${cidrHost(allocate("tenant-subnets"), 1)}/24']
      anycastGateway: { mac: "02:00:00:00:00:01" }
  - kind: Interface
    spec:
      name: ${params.leaves[device].port}
      switchport: { mode: access, vlan: '${allocate("tenant-vlans")}' }
