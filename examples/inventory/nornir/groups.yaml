fabric:
  platform: junos
  data: {mtu: 9000}
  connection_options:
    ncclient: {port: 830}
spines:
  groups: [fabric]
  data: {role: spine}
ams:
  data: {site: ams, mtu: 1500}
