# Add a waiver for any other anycast address, or leave its interfaces out with `where`.
kind: compliance
name: unique-addresses
description: No interface address is used twice in a VRF, whatever its prefix length. Link-local addresses and anycast gateways may repeat.
devices: "*"
resource: Interface
unique: true
uniqueBy: >-
  (value.ipv4 + value.ipv6)
  .map(prefix, cidrAddress(prefix))
  .filter(address, !address.startsWith("169.254.") && !address.startsWith("fe80:"))
  .map(address, has(value.vrf) ? address + " in VRF " + value.vrf : address)
shared: >-
  value.anycastAddresses
  .map(prefix, cidrAddress(prefix))
  .map(address, has(value.vrf) ? address + " in VRF " + value.vrf : address)
severity: error
