kind: device-profile
name: huawei-vrp
description: Huawei VRP 8, native models
announces: ["http://www.huawei.com/netconf/capability/", "urn:huawei:yang:"]

managedModules: [huawei-*]
# Some releases omit data from a read that is filtered by top-level node.
readFilter: none

locks: [candidate]
validation: validate
save: copy-config
timeouts: { read: 300, commit: 300 }

userLeafs: ["/huawei-aaa:aaa/lam/users/user/name"]
routingInstances: ["/huawei-network-instance:network-instance/instances/instance"]
managementPaths: ["/huawei-sshs:sshs", "/huawei-netconf:netconf"]
wholeDevice: ["/huawei-system:system/system-info/sys-name"]

secrets:
  - { typedef: "huawei-*:password", returned: encoded-once }
  - { typedef: "huawei-*:*password-extend", returned: encoded-once }
  - { typedef: "huawei-*:ssl-password-type", returned: encoded-once }
  - { typedef: "huawei-*:key-hex-string", returned: encoded-once }
  - { leaf: "*password", returned: encoded-once }
  - { leaf: secret-value, returned: encoded-once }
  - { leaf: string-key, returned: encoded-once }
  - { leaf: key-string, returned: encoded-once }
