kind: test
services: [..]
devices:
  sw1: { yang: yang/openconfig, base: switch.json }
cases:
  # Tenure cannot read BGP on the ietf family, so that rule is unknown on r1.
  - name: compliant devices
    devices:
      r1: { yang: yang/ietf, base: router.json }
    warnings:
      - { code: compliance-unknown, text: ietf has no BGPPeer }

  - name: existing violations block nothing
    devices:
      sw2: { yang: yang/openconfig }
    documents:
      - { kind: Interface, name: link, targets: [sw2], spec: { name: eth1, ipv4: [198.51.100.3/24] } }

  - name: an address of another device
    devices:
      r1: { yang: yang/ietf, base: router.json }
    documents:
      - { kind: Interface, name: a, targets: [sw1], spec: { name: eth1, ipv6: ["2001:DB8:0::2/127"] } }
      - { kind: Interface, name: b, targets: [r1], spec: { name: eth1, ipv4: [198.51.100.1/31] } }
    errors:
      - { code: compliance-violation, text: '"2001:db8::2" is also on r1' }
      - { code: compliance-violation, text: '"198.51.100.1" is also on sw1' }

  - name: only one NTP server
    devices:
      r1: { yang: yang/ietf, base: router.json }
    documents:
      - { kind: NTP, name: ntp, targets: [sw1, r1], exclusive: true, spec: { servers: [{ address: 192.0.2.1 }] } }
    errors:
      - { code: compliance-violation, text: "sw1 NTP: violates compliance rule ntp" }
      - { code: compliance-violation, text: "r1 NTP: violates compliance rule ntp" }

  - name: another syslog server
    documents:
      - { kind: Syslog, name: log, targets: [sw1], exclusive: true, spec: { servers: [{ address: 192.0.2.99 }] } }
    warnings:
      - { code: compliance-violation, text: rule syslog }

  - name: an iBGP peer needs no policy
    documents:
      - { kind: BGPPeer, name: peer, targets: [sw1], spec: { address: 198.51.100.2, peerAs: 64500 } }

  - name: an eBGP peer without policies
    documents:
      - { kind: BGPPeer, name: peer, targets: [sw1], allRoutes: true, spec: { address: 203.0.113.5, peerAs: 64511 } }
    errors:
      - { code: compliance-violation, text: rule ebgp-policies }
