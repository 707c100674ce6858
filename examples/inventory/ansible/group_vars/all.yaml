mtu: 9000
lldp: yes
ansible_password: "{{ vault_password }}"
