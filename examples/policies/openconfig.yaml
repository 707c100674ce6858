# Exempts the OpenConfig constraints that working configurations violate.
# `tenure validate` reports exemptions that are no longer needed.
#   tenure validate --yang ./openconfig --policy openconfig.yaml running.xml
kind: validation-policy
name: openconfig
description: broken constraints are errors, but for what the models themselves get wrong

exemptions:
  # An absent leaf makes any comparison with it false, `!=` as well (XPath 1.0 section 3.4).
  - schemaPaths:
      - /openconfig-routing-policy:routing-policy/policy-definitions/policy-definition/statements/statement/actions/openconfig-bgp-policy:bgp-actions
    codes: [must-false]
    reason: the must of the BGP actions fails wherever set-med is absent
  # In XPath an identity includes its module: openconfig-policy-types:BGP.
  - schemaPaths:
      - /openconfig-network-instance:network-instances/network-instance/protocols/protocol/bgp
    codes: [when-false]
    reason: the when of bgp compares identifier with 'BGP', which no identity is equal to
  # Every module in the directory is implemented, and this one has mandatory top-level nodes.
  - modules: [openconfig-bgp]
    codes: [mandatory-missing]
    reason: BGP is configured in network instances, and nothing stands at /openconfig-bgp:bgp

rules:
  - { codes: [must-false, when-false, reference-missing, mandatory-missing], severity: error }
