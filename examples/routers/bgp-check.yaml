checks:
  - { check: bgp, delay: 2s, settle: 3s, hold: 0s }
