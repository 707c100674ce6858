# A profile for the modules in examples/yang. Copy it to `profiles/` in the data directory. It applies to devices
# that advertise a string in `announces`, or with `tenure device add --profile`.
#   tenure yang check examples/yang --profile examples/profiles/demo-switch.yaml
kind: device-profile
name: demo-switch
description: a switch that encodes its shared secret and keeps VLAN 1
provider: netconf
extends: netconf-generic
announces: ["urn:example:demo-switch", "module=demo-switch-types"]

validation: validate
startup: copy-after-confirm

# The device encodes this value. Without the rule it would always show as drift.
secrets:
  - { path: /tenure-demo-system:system/management/shared-secret, returned: encoded-once }

# Affects only comparisons; the desired value is sent as written.
sameValues:
  - { path: /tenure-demo-system:system/hostname, letterCase: ignore }
  - { path: /tenure-demo-system:system/contact, names: { noc: "noc@example.net" }, whitespace: ends }

# The device names a VLAN that is created without a name.
deviceMade: [/tenure-demo-vlans:vlans/vlan/name]

undeletable: ["/tenure-demo-vlans:vlans/vlan[id='1']"]
reserved: ["/tenure-demo-vlans:vlans/vlan[id='4094']"]
prunedWhenEmpty: [/tenure-demo-system:system/ntp]

softReferences:
  - { from: /tenure-demo-system:system/ntp/source-interface, to: /tenure-demo-interfaces:interfaces/interface/name }
wholeDevice: [/tenure-demo-system:system/hostname]
