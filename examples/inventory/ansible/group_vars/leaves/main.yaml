role: leaf
vlans: {10: users, 20: voice}
