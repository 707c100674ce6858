# To add a customer, copy this file and change the names.
kind: service
name: acme
definition: customer
targets: [r1, r2]
parameters: { name: acme, gateway: r1 }
