kind: test
services: [../pools.yaml, ../tagged-vlan.yaml, ../routed-link.yaml, ../customer.yaml]
yang: ../../yang
devices:
  r1: { base: router.xml, labels: { site: ams } }
  r2: { base: router.xml, labels: { site: fra } }
cases:
  - name: one customer
    services: [../acme.yaml]

  - name: two customers
    services: [../acme.yaml]
    documents:
      - kind: service
        name: globex
        definition: customer
        targets: [site=fra]
        parameters: { name: globex, gateway: r2, port: eth0 }

  - name: values in use are skipped
    services: [../acme.yaml]
    devices:
      r2: { base: router-in-use.xml }

  - name: the gateway must be a target
    documents:
      - { kind: service, name: initech, definition: customer, targets: [r1], parameters: { name: initech, gateway: r2 } }
    errors:
      - { code: nested-target, text: r2 is not a target }
