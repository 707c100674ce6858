kind: device-profile
name: cisco-nxos
description: Cisco NX-OS, device model
announces: ["http://cisco.com/ns/yang/cisco-nx-os-device", module=Cisco-NX-OS-device]

managedModules: [Cisco-NX-OS-device]

locks: [running, candidate]
validation: validate
save:
  rpc: "Cisco-NX-OS-device:copy_running_config_src"
  namespace: "http://cisco.com/ns/yang/cisco-nx-os-device"
  input: { startup-config: "" }
timeouts: { read: 300, commit: 180 }
advice:
  - unlessAdvertised: ietf-netconf-monitoring
    text: If the switch does not serve its modules, pass Cisco's published folder for its release with --yang DIR.

userLeafs: ["/Cisco-NX-OS-device:System/userext-items/user-items/User-list/name"]
managementPaths:
  - /Cisco-NX-OS-device:System/mgmt-items
  - /Cisco-NX-OS-device:System/ipv4-items/inst-items/dom-items/Dom-list[name='management']
  - /Cisco-NX-OS-device:System/userext-items/authrealm-items
wholeDevice: ["/Cisco-NX-OS-device:System/name"]

secrets:
  - { typedef: "Cisco-NX-OS-device:*Passwd", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:*_AuthKey", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:*_AuthKeyN", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:*_AuthHexKey", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:*_PrivKey", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:aaa_EncKey", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:aaa_MonitoringPasswordType", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:aaa_PwdHistory", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:datetime_Key", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:pki_*Key", returned: encoded-once }
  - { typedef: "Cisco-NX-OS-device:pki_*Secret16", returned: encoded-once }
  - { leaf: password, returned: encoded-once }
  - { leaf: pwd, returned: encoded-once }
  - { leaf: keyString, returned: encoded-once }
  - { leaf: CommSecP-list/name, returned: stable }
  - { leaf: commName, returned: stable }
