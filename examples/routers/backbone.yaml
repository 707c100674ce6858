# r1 -- r2 -- r3. OSPF runs between r1 and r2, and eBGP between r2 and r3.
kind: definition
name: backbone
version: "1"
parameters:
  type: object
  properties:
    routers: { type: object }
  required: [routers]
rules:
  - for: port in params.routers[device].ports
    lines: |
      interface ${port.name}
       ip address ${port.address}
  - for: port in params.routers[device].ports
    when: has(port.area)
    lines: |
      interface ${port.name}
       ip ospf area ${port.area}
      router ospf
       redistribute bgp
  - for: port in params.routers[device].ports
    when: has(port.area) && port.name != "lo"
    lines: |
      interface ${port.name}
       ip ospf network point-to-point
       ip ospf hello-interval 1
       ip ospf dead-interval 20
  - for: port in params.routers[device].ports
    when: has(port.peer)
    lines: |
      router bgp ${params.routers[device].asn}
       no bgp ebgp-requires-policy
       neighbor ${port.peer} remote-as ${port.peerAs}
       neighbor ${port.peer} timers connect 1
       address-family ipv4 unicast
        redistribute connected
        redistribute ospf
---
kind: service
name: backbone
definition: backbone
targets: [r1, r2, r3]
parameters:
  routers:
    r1:
      ports:
        - { name: lo, address: 192.0.2.1/32, area: 0 }
        - { name: to-r2, address: 198.51.100.1/30, area: 0 }
    r2:
      asn: 64500
      ports:
        - { name: to-r1, address: 198.51.100.2/30, area: 0 }
        - { name: to-r3, address: 198.51.100.5/30, peer: 198.51.100.6, peerAs: 64501 }
    r3:
      asn: 64501
      ports:
        - { name: lo, address: 192.0.2.3/32 }
        - { name: to-r2, address: 198.51.100.6/30, peer: 198.51.100.5, peerAs: 64500 }
