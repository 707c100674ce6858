kind: device-profile
name: nokia-srlinux
description: Nokia SR Linux, native models
# The namespaces changed between releases 23 and 24.
announces: ["urn:nokia.com:srlinux:", "urn:srl_nokia/", module=srl_nokia-]

managedModules: [srl_nokia-*]
ignoredNodes: [_preamble]
# An ordinary switch. These features belong to special platforms and modes, and remove nodes or tighten limits.
absentFeatures:
  srl_nokia-features:
    - bgp-multipath-maximum-paths-limit-128
    - fpcx
    - future-0-0
    - ixr-dnx
    - platform-7215-a1
    - platform-7220-d1
    - platform-imgmt
    - platform-vsrl
    - system-fips-mode
    - trident4

locks: [candidate]
validation: validate
save: copy-config
timeouts: { read: 180, commit: 180 }
facts:
  state: { model: [/platform/chassis/type], release: [/system/information/version] }

userLeafs: ["/srl_nokia-system:system/srl_nokia-aaa:aaa/authentication/user/username"]
routingInstances: ["/srl_nokia-network-instance:network-instance"]
managementPaths:
  - /srl_nokia-interfaces:interface[name='mgmt0']
  - /srl_nokia-network-instance:network-instance[name='mgmt']
  - /srl_nokia-system:system/srl_nokia-aaa:aaa/authentication/admin-user
  - /srl_nokia-system:system/srl_nokia-ssh:ssh-server
  - /srl_nokia-system:system/srl_nokia-netconf-server:netconf-server
  - /srl_nokia-system:system/srl_nokia-grpc:grpc-server
  - /srl_nokia-system:system/srl_nokia-gnmi-server:gnmi-server
  - /srl_nokia-system:system/srl_nokia-tls:tls

secrets:
  - { typedef: "srl_nokia-*:*-password", returned: encoded-once }
  - { leaf: "*password", returned: encoded-once }
  - { leaf: community-entry/community, returned: encoded-once }
  - { leaf: snmp/community, returned: encoded-once }
  - { leaf: private-key, returned: encoded-once }
  - { leaf: server-profile/key, returned: encoded-once }

exemptions:
  - modules: [srl_nokia-*]
    codes: [must-false]
    reason: SR Linux evaluates must differently from XPath 1.0; the device validates each change itself
