# Enable this with `approval: { policy: approvals.yaml }` in config.yaml. See docs/guides/users.md.
kind: approval-policy
name: two-pairs-of-eyes
description: Riskier plans need more approvers

groups:
  netops: [operator1, operator2, operator3]
  security: [security1, security2]

author: may-not-approve # every plan needs a second person

rules:
  - groups: { netops: 1 }
  # These can cut management access or take the device down.
  - impact: [management-path, whole-device]
    groups: { netops: 2 }
  - impact: [session-reset, delete, disruptive]
    devices: ["core-*"]
    approvals: 2
  # Accepting out-of-band changes.
  - direction: [accept]
    groups: { security: 1 }
  # The team of each service that a plan touches. A service names one of the groups as its team.
  - owners: 1
