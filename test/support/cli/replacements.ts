/** Whole configurations of switches that have died, and of the blank ones that replace them. */
import { startingConfig } from "../../../simulator/shell/starting-config.ts";

const IOS_MORE = `boot-start-marker
boot-end-marker
service password-encryption
enable secret 9 $9$hiddenSalt$hiddenEnableHash
username backup privilege 15 secret 9 $9$hiddenSalt$hiddenBackupHash
aaa group server tacacs+ ISE
 server name T1
aaa authentication login OPERATORS group ISE local
aaa accounting exec default start-stop group ISE
tacacs server T1
 address ipv4 198.51.100.49
 key 7 0011223344556677
crypto pki certificate chain CAMPUS-CA
 certificate ca 01
  30820330 30820218 A0030201 02020101
  quit
vlan 2000
 name LAB
access-list 10 permit 192.0.2.0 0.0.0.255
snmp-server community hidden-read RO 10
snmp-server group NMS v3 priv
snmp-server user nms NMS v3 auth sha hidden-auth priv aes 128 hidden-priv
banner motd ^C
Authorized use only.
^C
vault mode strict
vault password hidden-vault
`;

const EOS_MORE = `enable password sha512 $6$hiddenSalt$hiddenEnableHash
username backup privilege 15 role network-admin secret sha512 $6$hiddenSalt$hiddenBackupHash
tacacs-server host 198.51.100.49 key 7 0011223344556677
aaa group server tacacs+ ISE
 server 198.51.100.49
aaa authentication login default group ISE local
snmp-server community hidden-read ro ADMINS
banner motd
Authorized use only.
EOF
vault mode strict
vault password hidden-vault
`;

/** The simulator accepts these commands, which no profile knows. */
export const UNKNOWN_COMMANDS = /^(?:no )?vault /u;

export function oldSwitch(platform) {
  if (platform === "eos") return startingConfig("eos-4.28") + EOS_MORE;
  const archive = "archive\n log config\n  logging enable\n  hidekeys\n";
  return startingConfig("ios-xe-17").replace("archive\n", archive) + IOS_MORE;
}

/** It has the same ports, and the old address behind one uplink. */
export function blankSwitch(platform) {
  const ports = (type) => [1, 2, 3, 4, 5, 6, 7, 8, 48].map((number) => `interface ${type}${number}\n`).join("");
  if (platform === "eos")
    return `no aaa root
service routing protocols model multi-agent
spanning-tree mode mstp
vlan 99
${ports("Ethernet")}interface Ethernet47
 channel-group 1 mode active
interface Port-Channel1
 switchport mode trunk
interface Management1
interface Vlan99
 ip address 192.0.2.10/24
no ip routing
ip route 0.0.0.0/0 192.0.2.1
`;
  return `version 17.9
hostname Switch
boot-start-marker
boot-end-marker
no aaa new-model
spanning-tree mode rapid-pvst
spanning-tree extend system-id
vlan 99
${ports("GigabitEthernet1/0/")}interface GigabitEthernet1/0/47
 switchport mode trunk
interface Vlan1
 shutdown
interface Vlan99
 ip address 192.0.2.10 255.255.255.0
ip default-gateway 192.0.2.1
ip http server
line con 0
line vty 0 4
 login local
 transport input ssh
line vty 5 15
 login local
 transport input ssh
`;
}
