# Time, name and log servers for every device, whatever its model family.
kind: NTP
name: ntp
targets: ["*"]
spec:
  servers: [{ address: 192.0.2.123, prefer: true }, { address: 192.0.2.124 }]
---
kind: DNS
name: dns
targets: ["*"]
spec:
  servers: [{ address: 192.0.2.53 }]
  searchDomains: [example.net]
---
kind: Syslog
name: syslog
targets: ["*"]
spec:
  servers: [{ address: 192.0.2.14 }]
  severity: warning
