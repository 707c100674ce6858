# Run it with: tenure service test network/
kind: test
services: [../compliance/ntp.yaml]
devices:
  sw1: { yang: yang, base: switch.json }
cases:
  - name: two servers pass

  - name: one server is refused
    documents:
      - { kind: NTP, name: ntp, targets: [sw1], exclusive: true, spec: { servers: [{ address: 192.0.2.1 }] } }
    errors:
      - { code: compliance-violation, text: two-ntp-servers }
