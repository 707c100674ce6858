# The underlay and overlay of ../evpn as lines for FRR. The port to a node is named to-NODE.
kind: service
name: fabric
definition: frr-fabric
targets: [spine1, leaf1, leaf2]
parameters:
  nodes:
    spine1: { tier: 0, id: 10 }
    leaf1: { tier: 1, id: 21 }
    leaf2: { tier: 1, id: 22 }
---
kind: definition
name: frr-fabric
version: "1"
parameters:
  type: object
  required: [nodes]
  properties:
    nodes: { type: object, additionalProperties: { required: [tier, id] } }
rules:
  - for: me in [params.nodes[device]]
    lines: |
      interface lo
       ip address 10.0.0.${me.id}/32
       ip router isis underlay
       isis passive
      router isis underlay
       is-type level-2-only
       net 49.0001.0000.0000.00${me.id}.00
      router bgp 65000
       bgp router-id 10.0.0.${me.id}
       no bgp default ipv4-unicast
       neighbor overlay peer-group
       neighbor overlay remote-as 65000
       neighbor overlay update-source 10.0.0.${me.id}
       neighbor overlay timers connect 2
       address-family l2vpn evpn
        neighbor overlay activate
  - for: ["me in [params.nodes[device]]", "name in params.nodes.map(n, n)", "peer in [params.nodes[name]]"]
    when: peer.tier != me.tier
    lines: |
      interface to-${name}
       ip address 10.${[me.id, peer.id][me.tier]}.${[peer.id, me.id][me.tier]}.${me.tier}/31
       ip router isis underlay
       isis network point-to-point
      router bgp 65000
       neighbor 10.0.0.${peer.id} peer-group overlay
  - when: params.nodes[device].tier == 0
    lines: |
      router bgp 65000
       address-family l2vpn evpn
        neighbor overlay route-reflector-client
