# Routes between the subnets of a tenant with EVPN type-5 routes. FRR does not create links, so each leaf needs
# a Linux VRF that holds the port `access` and a bridge with a VXLAN link of the VNI.
kind: service
name: red
definition: frr-routed-tenant
targets: [leaf1, leaf2]
parameters:
  vrf: red
  vni: 50000
  gateways: { leaf1: 10.129.1.1/24, leaf2: 10.129.2.1/24 }
---
kind: definition
name: frr-routed-tenant
version: "1"
parameters:
  type: object
  required: [vrf, vni, gateways]
  properties:
    vrf: { type: string }
    vni: { type: integer }
    gateways: { type: object, additionalProperties: { type: string } }
rules:
  - lines: |
      vrf ${params.vrf}
       vni ${params.vni}
      interface access
       ip address ${params.gateways[device]}
      router bgp 65000
       address-family l2vpn evpn
        advertise-all-vni
      router bgp 65000 vrf ${params.vrf}
       address-family ipv4 unicast
        redistribute connected
       address-family l2vpn evpn
        advertise ipv4 unicast
