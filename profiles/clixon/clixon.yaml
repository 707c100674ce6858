kind: device-profile
name: clixon
description: Clixon
announces: [module=clixon-, "http://clicon.org/"]

locks: [running, candidate]
validation: validate
save: if-advertised
advice:
  - unlessAdvertised: ":confirmed-commit:"
    text: Enable the feature ietf-netconf:confirmed-commit with CLICON_FEATURE to get automatic rollback.

managementPaths: ["/clixon-restconf:restconf"]
