# A second instance of the definition in ../services/jumbo.yaml, for the demo's third device.
kind: service
name: edge-jumbo
definition: jumbo
version: "1"
parameters:
  uplinks: [eth0]
targets: [r3]
