# Tenure refuses a plan that adds a violation. `tenure compliance` lists those that exist; they block nothing.
kind: compliance
name: two-ntp-servers
description: Every device has at least two NTP servers.
devices: "*"
resource: NTP
required: true
condition: size(value.servers) >= 2
severity: error
