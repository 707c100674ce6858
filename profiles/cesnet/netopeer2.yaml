kind: device-profile
name: netopeer2
description: netopeer2 on sysrepo
announces: [module=netopeer-, module=sysrepo, module=libnetconf2-, "http://www.sysrepo.org/yang/"]

locks: [running, candidate]
validation: validate
save: if-advertised
advice:
  - text: NACM must permit the user to write the managed modules and to run copy-config.

# The SSH host key.
managementPaths: ["/ietf-keystore:keystore"]
