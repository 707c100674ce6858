checks:
  - check: bgp
    delay: 30s
  - check: interfaces
    except: ["Ethernet4*"]
  - check: path
    devices: [role=leaf]
    path: /interfaces/interface[name=Ethernet1]/state/counters/in-errors
    condition: value - before < 10
    settle: 0s
