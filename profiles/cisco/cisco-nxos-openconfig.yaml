kind: device-profile
name: cisco-nxos-openconfig
description: Cisco NX-OS, OpenConfig models, for resources; chosen by name only
extends: cisco-nxos

managedModules: [openconfig-*]

advice:
  - unlessAdvertised: openconfig-interfaces
    text: The switch does not advertise OpenConfig. Configure "feature openconfig", or install Cisco's OpenConfig package on older releases.

# OpenConfig's secrets, user leaf and SSH server are inherited from the generic profile.
managementPaths:
  - /openconfig-interfaces:interfaces/interface[name='mgmt0']
  - /openconfig-network-instance:network-instances/network-instance[name='management']
  - /openconfig-system:system/aaa/authentication/config
  - /openconfig-system:system/aaa/authorization
wholeDevice: ["/openconfig-system:system/config/hostname"]

softReferences:
  - from: /openconfig-interfaces:interfaces/interface/openconfig-if-ethernet:ethernet/openconfig-vlan:switched-vlan/config/access-vlan
    to: /openconfig-network-instance:network-instances/network-instance/vlans/vlan/vlan-id
  - from: /openconfig-interfaces:interfaces/interface/openconfig-if-ethernet:ethernet/openconfig-vlan:switched-vlan/config/native-vlan
    to: /openconfig-network-instance:network-instances/network-instance/vlans/vlan/vlan-id
  - from: /openconfig-interfaces:interfaces/interface/openconfig-if-aggregate:aggregation/openconfig-vlan:switched-vlan/config/access-vlan
    to: /openconfig-network-instance:network-instances/network-instance/vlans/vlan/vlan-id
  - from: /openconfig-interfaces:interfaces/interface/openconfig-if-aggregate:aggregation/openconfig-vlan:switched-vlan/config/native-vlan
    to: /openconfig-network-instance:network-instances/network-instance/vlans/vlan/vlan-id
  - from: /openconfig-interfaces:interfaces/interface/openconfig-vlan:routed-vlan/config/vlan
    to: /openconfig-network-instance:network-instances/network-instance/vlans/vlan/vlan-id

exemptions:
  - modules: [openconfig-vlan]
    codes: [when-false]
    reason: The module compares the interface mode with a prefixed name, which never matches
  - schemaPaths:
      - /openconfig-network-instance:network-instances/network-instance/table-connections/table-connection/config/src-protocol
      - /openconfig-network-instance:network-instances/network-instance/table-connections/table-connection/config/dst-protocol
      - /openconfig-network-instance:network-instances/network-instance/table-connections/table-connection/config/address-family
    codes: [reference-missing]
    reason: The deviations remove the tables that a table connection refers to
