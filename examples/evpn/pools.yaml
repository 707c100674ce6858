kind: pool
name: tenant-vlans
range: { from: 100, to: 999 }
---
kind: pool
name: tenant-vnis
range: { from: 10000, to: 19999 }
---
kind: pool
name: tenant-subnets
prefix: 10.128.0.0/14
length: 24
