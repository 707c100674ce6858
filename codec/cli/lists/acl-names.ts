/** The names that IOS and EOS access lists have for protocols, ports and ICMP messages. */

/** `NAME=VALUE`, separated by white space. */
function table(text: string): ReadonlyMap<string, string> {
  return new Map(Array.from(text.matchAll(/(\S+)=(\S+)/gu), ([, name = "", value = ""]) => [name, value]));
}

export const PROTOCOL_NAMES: ReadonlyMap<string, string> = table(`
  icmp=1 igmp=2 ipinip=4 tcp=6 igrp=9 udp=17 rsvp=46 gre=47 esp=50 ahp=51 icmpv6=58 eigrp=88 ospf=89 nos=94 pim=103
  pcp=108 vrrp=112 sctp=132
`);

/** No name means one number for TCP and another for UDP. */
export const PORT_NAMES: ReadonlyMap<string, string> = table(`
  echo=7 discard=9 daytime=13 chargen=19 ftp-data=20 ftp=21 ssh=22 telnet=23 smtp=25 time=37 nameserver=42 whois=43
  tacacs=49 domain=53 bootps=67 bootpc=68 tftp=69 gopher=70 finger=79 www=80 http=80 kerberos=88 hostname=101 pop2=109
  pop3=110 sunrpc=111 ident=113 nntp=119 ntp=123 msrpc=135 netbios-ns=137 netbios-dgm=138 netbios-ss=139 netbios-ssn=139
  imap=143 snmp=161 snmptrap=162 xdmcp=177 bgp=179 irc=194 dnsix=195 ptp-event=319 ptp-general=320 ldap=389 mobile-ip=434
  https=443 microsoft-ds=445 kpasswd=464 pim-auto-rp=496 isakmp=500 exec=512 biff=512 login=513 who=513 cmd=514
  syslog=514 lpd=515 talk=517 rip=520 ripv6=521 uucp=540 klogin=543 kshell=544 dhcpv6-client=546 dhcpv6-server=547
  rtsp=554 submission=587 ipp=631 ldaps=636 msdp=639 ldp=646 kerberos-adm=749 netconf-ssh=830 iscsi=860 rsync=873
  ftps-data=989 ftps=990 imaps=993 pop3s=995 openvpn=1194 ms-sql-s=1433 ms-sql-m=1434 l2tp=1701 pptp=1723 radius=1812
  radius-acct=1813 nfs=2049 gtp-c=2123 gtp-u=2152 cvx-license=3333 gtp-prime=3386 lsp-ping=3503 bfd=3784 bfd-echo=3785
  drip=3949 mlag=4432 non500-isakmp=4500 nat=4532 multihop-bfd=4784 vxlan=4789 sip=5060 micro-bfd=6784 sbfd=7784
  onep-plain=15001 onep-tls=15002 lanz=50001 cvx=50003 cvx-cluster=50004
`);

/** `TYPE`, for any code, or `TYPE/CODE`. */
export const ICMP_NAMES: ReadonlyMap<string, string> = table(`
  echo-reply=0 unreachable=3 net-unreachable=3/0 host-unreachable=3/1 protocol-unreachable=3/2 port-unreachable=3/3
  packet-too-big=3/4 source-route-failed=3/5 network-unknown=3/6 host-unknown=3/7 host-isolated=3/8 dod-net-prohibited=3/9
  dod-host-prohibited=3/10 net-tos-unreachable=3/11 host-tos-unreachable=3/12 administratively-prohibited=3/13
  host-precedence-unreachable=3/14 precedence-unreachable=3/15 source-quench=4 redirect=5 net-redirect=5/0
  host-redirect=5/1 net-tos-redirect=5/2 host-tos-redirect=5/3 alternate-address=6 echo=8 router-advertisement=9
  router-solicitation=10 time-exceeded=11 ttl-exceeded=11/0 reassembly-timeout=11/1 parameter-problem=12
  general-parameter-problem=12/0 option-missing=12/1 no-room-for-option=12/2 timestamp-request=13 timestamp-reply=14
  information-request=15 information-reply=16 mask-request=17 mask-reply=18 traceroute=30 conversion-error=31
  mobile-redirect=32
`);

export const ICMPV6_NAMES: ReadonlyMap<string, string> = table(`
  unreachable=1 no-route=1/0 no-admin=1/1 beyond-scope=1/2 destination-unreachable=1/3 address-unreachable=1/3
  port-unreachable=1/4 source-policy=1/5 source-address-failed=1/5 reject-route=1/6 source-routing-error=1/7
  packet-too-big=2 time-exceeded=3 hop-limit=3/0 hop-limit-exceeded=3/0 reassembly-timeout=3/1
  fragment-reassembly-exceeded=3/1 parameter-problem=4 header=4/0 erroneous-header=4/0 next-header=4/1
  unrecognized-next-header=4/1 parameter-option=4/2 unrecognized-ipv6-option=4/2 echo-request=128 echo-reply=129
  mld-query=130 mld-report=131 mld-reduction=132 router-solicitation=133 router-advertisement=134 nd-ns=135
  neighbor-solicitation=135 nd-na=136 neighbor-advertisement=136 redirect=137 redirect-message=137
  router-renumbering=138 renum-command=138/0 renum-result=138/1 renum-seq-number=138/255
`);
