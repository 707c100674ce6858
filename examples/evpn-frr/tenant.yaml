# Layer 2 only. Needs ../evpn/pools.yaml, and on each leaf a Linux bridge with a VXLAN link of the allocated VNI.
# FRR advertises every such link until the last tenant is removed, so delete a tenant's link with its service.
# FRR does not show a route target that equals its default, ASN:VNI, so these have another number.
kind: service
name: blue
definition: frr-tenant
targets: [leaf1, leaf2]
---
kind: definition
name: frr-tenant
version: "1"
rules:
  - lines: |
      router bgp 65000
       address-family l2vpn evpn
        advertise-all-vni
        vni ${allocate("tenant-vnis")}
         route-target import 64512:${allocate("tenant-vnis")}
         route-target export 64512:${allocate("tenant-vnis")}
