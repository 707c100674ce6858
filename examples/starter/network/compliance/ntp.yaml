# Tenure refuses a plan that adds a violation. `tenure compliance` lists those that exist; they block nothing.
kind: compliance
name: two-ntp-servers
description: Every device has at least two NTP servers.
devices: "*"
resource: NTP
required: true
condition: size(value.servers) >= 2
severity: error
fix: { definition: ntp-servers }
---
# `tenure compliance --fix two-ntp-servers` plans these servers for each device that fails. Replace them with yours.
kind: definition
name: ntp-servers
version: "1"
resources:
  - kind: NTP
    spec:
      servers: [{ address: 192.0.2.123 }, { address: 192.0.2.124 }]
