# SR Linux evaluates `must` differently from XPath 1.0, so working configurations fail hundreds of these rules.
# The nokia-srlinux profile has the same exemption; use this file where no profile applies.
#   tenure validate --yang ./srlinux-yang-models --policy srlinux.yaml config.json
kind: validation-policy
name: srlinux
description: Broken references and missing mandatory nodes are errors; must rules are left to the device

exemptions:
  - modules: [srl_nokia-*]
    codes: [must-false]
    reason: the rules expect != to be true for an absent leaf and = true() to test a leaf's value

rules:
  - { codes: [reference-missing, mandatory-missing], severity: error }
