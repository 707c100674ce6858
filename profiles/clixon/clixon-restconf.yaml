kind: device-profile
name: clixon-restconf
description: Clixon over RESTCONF
provider: restconf
extends: clixon
announces: [module=clixon-]

options:
  # Clixon compares a key in a URL with the text that it stores as XML.
  identities: prefixed
errors:
  - contains: api-path keys do not match data keys
    advice: if a key is an identity, try another value of --provider-option identities
advice:
  - text: RESTCONF has no confirmed commit. For automatic rollback, use NETCONF.
