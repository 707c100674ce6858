kind: definition
name: login
version: "1"
rules:
  - { path: "/plan-net:net/password", value: { secretRef: "env:LOGIN_PASSWORD" } }
---
kind: service
name: login
definition: login
targets: [r1]
