kind: device-profile
name: cisco-iosxe-restconf
description: Cisco IOS-XE over RESTCONF, native model
provider: restconf
extends: cisco-iosxe
announces: [module=Cisco-IOS-XE-]

save:
  rpc: "cisco-ia:save-config"
  namespace: "http://cisco.com/yang/cisco-ia"
  success: Save running-config successful
timeouts: { read: 180, commit: 180 }
# Only this library has the URLs of the modules.
yangLibrary: modules-state
options:
  # The datastore resource also holds the IETF and OpenConfig views of the same configuration.
  read: top-level
  # A device may advertise YANG Patch and still refuse it.
  write: prefer-yang-patch
advice:
  - text: RESTCONF has no confirmed commit. For automatic rollback, use NETCONF with the candidate datastore.

managementPaths:
  - /Cisco-IOS-XE-native:native/ip/Cisco-IOS-XE-http:http
  - /Cisco-IOS-XE-native:native/crypto/Cisco-IOS-XE-crypto:pki
