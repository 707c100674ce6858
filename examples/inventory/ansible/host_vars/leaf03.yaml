mtu: 9100
