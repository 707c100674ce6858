kind: device-profile
name: cisco-iosxr-unified
description: Cisco IOS-XR, unified models; chosen by name only
extends: cisco-iosxr

managedModules: [Cisco-IOS-XR-um-*]
unmanagedModules: []

userLeafs: ["/Cisco-IOS-XR-um-aaa-cfg:aaa/Cisco-IOS-XR-um-aaa-task-user-cfg:usernames/username/name"]
managementPaths:
  - /Cisco-IOS-XR-um-ssh-cfg:ssh
  - /Cisco-IOS-XR-um-netconf-yang-cfg:netconf-yang
  - /Cisco-IOS-XR-um-grpc-cfg:grpc
