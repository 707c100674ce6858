# Two spines and four leaves with an eBGP underlay, on any mix of OpenConfig, IOS-XE, SR Linux and Junos.
# Port N of a node leads to the node with id N. A link is 10.1.(sum of both ids).0/31.
kind: service
name: fabric
definition: ebgp-fabric
targets: [spine1, spine2, leaf1, leaf2, leaf3, leaf4]
parameters:
  nodes:
    spine1: { tier: 0, id: 5, asn: 65000, port: Ethernet, loopback: Loopback0 }
    spine2: { tier: 0, id: 10, asn: 65000, port: et-0/0/, loopback: lo0 }
    leaf1: { tier: 1, id: 1, asn: 65001, port: GigabitEthernet, loopback: Loopback0 }
    leaf2: { tier: 1, id: 2, asn: 65002, port: ethernet-1/, loopback: system0 }
    leaf3: { tier: 1, id: 3, asn: 65003, port: et-0/0/, loopback: lo0 }
    leaf4: { tier: 1, id: 4, asn: 65004, port: Ethernet, loopback: Loopback0 }
---
kind: definition
name: ebgp-fabric
version: "1"
parameters:
  type: object
  required: [nodes]
  properties:
    nodes: { type: object, additionalProperties: { required: [tier, id, asn, port, loopback] } }
resources:
  - kind: Interface
    for: me in [params.nodes[device]]
    spec: { name: "${me.loopback}", ipv4: ["10.0.0.${me.id}/32"] }
  - kind: BGP
    for: me in [params.nodes[device]]
    spec: { asn: "${me.asn}", routerId: "10.0.0.${me.id}", maximumPaths: 4, redistribute: [connected] }
  - kind: Interface
    for: ["me in [params.nodes[device]]", "name in params.nodes.map(n, n)", "peer in [params.nodes[name]]"]
    when: peer.tier != me.tier
    spec: { name: "${me.port}${peer.id}", description: "to ${name}", mtu: 9000, ipv4: ["10.1.${me.id + peer.id}.${me.tier}/31"] }
  - kind: BGPPeer
    for: ["me in [params.nodes[device]]", "name in params.nodes.map(n, n)", "peer in [params.nodes[name]]"]
    when: peer.tier != me.tier
    allRoutes: true
    spec: { address: "10.1.${me.id + peer.id}.${peer.tier}", peerAs: "${peer.asn}", description: "${name}" }
