spine1:
  hostname: 192.0.2.1
  groups: [spines, ams]
  data: {asn: 65000}
leaf1:
  hostname: 192.0.2.11
  platform: eos
  groups: [ams]
