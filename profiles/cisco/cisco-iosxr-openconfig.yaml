kind: device-profile
name: cisco-iosxr-openconfig
description: Cisco IOS-XR, OpenConfig models, for resources; chosen by name only
extends: cisco-iosxr

managedModules: [openconfig-*]
unmanagedModules: []

# OpenConfig's secrets, user leaf and SSH server are inherited from the generic profile.
managementPaths:
  - /openconfig-system:system/aaa/authentication/config
  - /openconfig-system:system/aaa/authorization
wholeDevice: ["/openconfig-system:system/config/hostname"]

# The source of a BGP session may be the name of an interface.
softReferences:
  - from: /openconfig-network-instance:network-instances/network-instance/protocols/protocol/bgp/neighbors/neighbor/transport/config/local-address
    to: /openconfig-interfaces:interfaces/interface/name
  - from: /openconfig-network-instance:network-instances/network-instance/protocols/protocol/bgp/peer-groups/peer-group/transport/config/local-address
    to: /openconfig-interfaces:interfaces/interface/name

exemptions:
  - schemaPaths:
      - /openconfig-network-instance:network-instances/network-instance/protocols/protocol/bgp/neighbors/neighbor/afi-safis
      - /openconfig-network-instance:network-instances/network-instance/protocols/protocol/bgp/peer-groups/peer-group/afi-safis
    codes: [must-false]
    reason: The deviations require max-prefixes for leafs that have a default, so every address family fails
