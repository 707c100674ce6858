# VLANs, LAGs and switch ports as NetBox has them, on vendors' models. The variables come from `tenure source sync`.
# Interfaces without a mode, SVIs and subinterfaces are not managed.
kind: definition
name: netbox-interfaces
version: "1"
description: The VLANs, switched LAGs, access ports and trunks of a device in NetBox.
resources:
  # A tagged-all port lists no VLANs, but needs them all.
  - kind: VLAN
    for: 'vlan in vars.netbox_interfaces.exists(p, p.mode == "tagged-all") ? vars.netbox_all_vlans : vars.netbox_vlans'
    spec:
      id: ${vlan.vid}
      name: ${vlan.name.split(" ").join("-")}
  - kind: LAG
    for: lag in vars.netbox_interfaces
    when: lag.type == "lag" && lag.mode != "" && vars.netbox_interfaces.exists(p, has(p.lag) && p.lag == lag.name)
    spec:
      name: ${lag.name}
      members: ${vars.netbox_interfaces.filter(p, has(p.lag) && p.lag == lag.name).map(p, p.name)}
  - kind: Interface
    for: &ports port in vars.netbox_interfaces.filter(p, p.mode != "" && (p.type != "virtual" || p.name.endsWith(".0")))
    when: port.mode == "access" && !has(port.lag)
    spec:
      name: ${port.name}
      switchport: '${has(port.untagged_vlan) ? {"mode": "access", "vlan": port.untagged_vlan} : {"mode": "access"}}'
  - kind: Interface
    for: *ports
    # The members of a LAG get its VLANs.
    when: >-
      !has(port.lag) ? port.mode != "access"
      : vars.netbox_interfaces.exists(p, p.name == port.lag && p.mode != "") ? false
      : fail(port.name + " has a mode in NetBox, but its LAG " + port.lag + " has none")
    # A trunk loses the VLANs that NetBox does not list.
    exclusive: true
    spec:
      name: ${port.name}
      switchport: >-
        ${port.mode == "tagged-all" && has(port.untagged_vlan) ? {"mode": "trunk", "vlans": "all", "nativeVlan": port.untagged_vlan}
        : port.mode == "tagged-all" ? {"mode": "trunk", "vlans": "all"}
        : port.mode != "tagged" ? fail(port.name + " has mode " + port.mode + " in NetBox, which an Interface cannot express")
        : has(port.untagged_vlan) ? {"mode": "trunk", "vlans": port.tagged_vlans + [port.untagged_vlan], "nativeVlan": port.untagged_vlan}
        : size(port.tagged_vlans) > 0 ? {"mode": "trunk", "vlans": port.tagged_vlans}
        : fail(port.name + " is tagged in NetBox, but has no VLANs")}
---
kind: service
name: netbox-interfaces
definition: netbox-interfaces
targets: [role=access-switch]
