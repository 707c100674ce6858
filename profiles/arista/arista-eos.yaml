kind: device-profile
name: arista-eos
description: Arista EOS, OpenConfig with Arista's augments
announces: ["http://arista.com/yang/", module=arista-]

managedModules: [openconfig-*, arista-*]

locks: [running, candidate]
validation: none
# EOS copies running to startup without advertising :startup.
save: copy-config
timeouts: { read: 180, commit: 180 }

wholeDevice: ["/openconfig-system:system/config/hostname"]

# EOS returns its ARP and neighbour caches and its automatic (EUI-64) link-local addresses as configuration.
volatile:
  - path: /openconfig-interfaces:interfaces/interface/subinterfaces/subinterface/openconfig-if-ip:ipv4/neighbors/neighbor
    without: config/link-layer-address
  - path: /openconfig-interfaces:interfaces/interface/subinterfaces/subinterface/openconfig-if-ip:ipv6/neighbors/neighbor
    without: config/link-layer-address
  - path: /openconfig-interfaces:interfaces/interface/subinterfaces/subinterface/openconfig-if-ip:ipv6/addresses/address
    keys: { ip: "fe80::*ff:fe*:*" }
  - path: /openconfig-interfaces:interfaces/interface/subinterfaces/subinterface/openconfig-if-ip:ipv6/addresses/address
    keys: { ip: "fe80:*" }
    without: config/prefix-length
  - path: /openconfig-interfaces:interfaces/interface/openconfig-vlan:routed-vlan/openconfig-if-ip:ipv4/neighbors/neighbor
    without: config/link-layer-address
  - path: /openconfig-interfaces:interfaces/interface/openconfig-vlan:routed-vlan/openconfig-if-ip:ipv6/neighbors/neighbor
    without: config/link-layer-address
  - path: /openconfig-interfaces:interfaces/interface/openconfig-vlan:routed-vlan/openconfig-if-ip:ipv6/addresses/address
    keys: { ip: "fe80::*ff:fe*:*" }
  - path: /openconfig-interfaces:interfaces/interface/openconfig-vlan:routed-vlan/openconfig-if-ip:ipv6/addresses/address
    keys: { ip: "fe80:*" }
    without: config/prefix-length

secrets:
  - { leaf: "*password", returned: encoded-once }
  - { leaf: secret-key, returned: encoded-once }
  - { leaf: authentication-key, returned: encoded-once }

exemptions:
  - modules: [openconfig-*, arista-*]
    codes: [must-false, when-false]
    reason: EOS compares identities without their prefix, which never matches in XPath 1.0
