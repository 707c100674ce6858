kind: device-profile
name: cisco-iosxr
description: Cisco IOS-XR, native models
announces: ["http://cisco.com/ns/yang/Cisco-IOS-XR-", module=Cisco-IOS-XR-]

# The native, unified and OpenConfig models overlap and must not be mixed. See cisco-iosxr-unified and -openconfig.
managedModules: [Cisco-IOS-XR-*]
unmanagedModules: [Cisco-IOS-XR-um-*, Cisco-IOS-XR-sysadmin-*]

locks: [candidate]
validation: validate
save: by-commit
timeouts: { read: 300, commit: 300 }

userLeafs: ["/Cisco-IOS-XR-aaa-lib-cfg:aaa/Cisco-IOS-XR-aaa-locald-cfg:usernames/username/name"]
managementPaths:
  - /Cisco-IOS-XR-crypto-ssh-cfg:ssh
  - /Cisco-IOS-XR-man-netconf-cfg:netconf-yang
  - /Cisco-IOS-XR-man-ems-cfg:grpc
  - /Cisco-IOS-XR-aaa-lib-cfg:aaa/authentications
  - /Cisco-IOS-XR-aaa-lib-cfg:aaa/authorizations
wholeDevice: ["/Cisco-IOS-XR-shellutil-cfg:host-names"]

secrets:
  - { typedef: "Cisco-IOS-XR-types:*-password", returned: encoded-once }
  - { leaf: "*password", returned: encoded-once }
  - { leaf: secret, returned: encoded-once }
  - { leaf: secret-text, returned: encoded-once }
  - { leaf: password/encrypted, returned: encoded-once }
  - { leaf: encryption-aes, returned: encoded-once }
  - { leaf: authenticate-option/key, returned: encoded-once }
  - { leaf: key/ascii, returned: encoded-once }
  - { leaf: community-string, returned: stable }
  - { leaf: "*-community/community-name", returned: stable }
