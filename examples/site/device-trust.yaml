# The host's trust settings from its enrolment, copied unchanged into the goal. The digests are placeholders.
coverage: comprehensive
entries:
  policy-tree:
    tree:
      state: present
      sha256: "sha256:1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f1f"
  trust-policy:
    consent: { state: present, tier: managed, local_yes_required: false }
  agent:
    tendcf-agent:
      state: present
      version: example-1
      sha256: "sha256:2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e2e"
