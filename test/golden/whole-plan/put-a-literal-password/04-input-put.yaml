kind: definition
name: login
version: "1"
rules:
  - { path: "/plan-net:net/password", value: example }
---
kind: service
name: login
definition: login
targets: [r1]
