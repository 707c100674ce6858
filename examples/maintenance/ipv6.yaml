# Enabling an address family resets the BGP session, so each spine is drained first.
kind: procedure
name: border-ipv6
description: Enable IPv6 between the spines and the border leaf
each: [spine1, spine2]
steps:
  - { name: drain, load: { file: drain.cfg } }
  - { wait: 10s } # the leaves move their traffic to the other spine
  - { name: ipv6, load: { file: ipv6.cfg } }
  - { check: state, delay: 5s } # the session and its routes must be back before the traffic returns
  - { revert: drain }
