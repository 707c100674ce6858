# VLANs and switch ports as NetBox has them. The variables come from `tenure source sync`.
# It is for the simulator's demo modules; interfaces.yaml is for vendors' models.
kind: definition
name: switch-ports
version: "2"
description: The VLANs, access ports and trunks of a device in NetBox.
parameters:
  type: object
  properties: {}
rules:
  # A tagged-all port lists no VLANs, but needs them all.
  - path: /tenure-demo-vlans:vlans/vlan[id='${vlan.vid}']
    for: 'vlan in vars.netbox_interfaces.exists(p, p.mode == "tagged-all") ? vars.netbox_all_vlans : vars.netbox_vlans'
    value: { name: "${vlan.name}" }
  - path: /tenure-demo-interfaces:interfaces/interface[name='${port.name}']
    relation: depends
    for: port in vars.netbox_interfaces
    when: >-
      !(port.mode in ["", "access", "tagged", "tagged-all"])
      ? fail(port.name + " has mode " + port.mode + " in NetBox, which the demo modules cannot express")
      : port.mode.startsWith("tagged") && has(port.untagged_vlan)
      ? fail(port.name + " has an untagged VLAN in NetBox, but a trunk of the demo modules has no native VLAN")
      : port.mode != ""
  - path: /tenure-demo-interfaces:interfaces/interface[name='${port.name}']/tenure-demo-vlans:access-vlan
    for: port in vars.netbox_interfaces
    when: port.mode == "access" && has(port.untagged_vlan)
    value: ${port.untagged_vlan}
  - path: /tenure-demo-interfaces:interfaces/interface[name='${port.name}']/tenure-demo-vlans:trunk-vlan
    for:
      - port in vars.netbox_interfaces
      - 'vid in port.mode == "tagged-all" ? vars.netbox_all_vlans.map(v, v.vid) : port.tagged_vlans'
    value: ${vid}
---
kind: service
name: switch-ports
definition: switch-ports
targets: [role=access-switch]
parameters: {}
