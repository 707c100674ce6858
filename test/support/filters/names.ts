/** The names that IOS and EOS accept for numbers. The product has its own tables. */
const table = (text) =>
  new Map(
    text
      .trim()
      .split(/\s+/u)
      .map((pair) => pair.split("=")),
  );

const TCP = `echo=7 discard=9 daytime=13 chargen=19 ftp-data=20 ftp=21 telnet=23 smtp=25 time=37 whois=43 tacacs=49
  domain=53 gopher=70 finger=79 www=80 hostname=101 pop2=109 pop3=110 sunrpc=111 ident=113 nntp=119 bgp=179 irc=194
  pim-auto-rp=496 exec=512 login=513 cmd=514 lpd=515 talk=517 uucp=540 klogin=543 kshell=544`;

const UDP = `echo=7 discard=9 time=37 nameserver=42 tacacs=49 domain=53 bootps=67 bootpc=68 tftp=69 sunrpc=111 ntp=123
  netbios-ns=137 netbios-dgm=138 netbios-ss=139 snmp=161 snmptrap=162 xdmcp=177 dnsix=195 mobile-ip=434 pim-auto-rp=496
  isakmp=500 biff=512 who=513 syslog=514 talk=517 rip=520 non500-isakmp=4500`;

const ICMP = `echo-reply=0 unreachable=3 net-unreachable=3/0 host-unreachable=3/1 protocol-unreachable=3/2
  port-unreachable=3/3 packet-too-big=3/4 source-route-failed=3/5 network-unknown=3/6 host-unknown=3/7 host-isolated=3/8
  dod-net-prohibited=3/9 dod-host-prohibited=3/10 net-tos-unreachable=3/11 host-tos-unreachable=3/12
  administratively-prohibited=3/13 host-precedence-unreachable=3/14 precedence-unreachable=3/15 source-quench=4 redirect=5
  net-redirect=5/0 host-redirect=5/1 net-tos-redirect=5/2 host-tos-redirect=5/3 alternate-address=6 echo=8
  router-advertisement=9 router-solicitation=10 time-exceeded=11 ttl-exceeded=11/0 reassembly-timeout=11/1
  parameter-problem=12 general-parameter-problem=12/0 option-missing=12/1 no-room-for-option=12/2 timestamp-request=13
  timestamp-reply=14 information-request=15 information-reply=16 mask-request=17 mask-reply=18 traceroute=30
  conversion-error=31 mobile-redirect=32`;

const ICMPV6 = `unreachable=1 no-route=1/0 no-admin=1/1 beyond-scope=1/2 port-unreachable=1/4 reject-route=1/6
  packet-too-big=2 time-exceeded=3 parameter-problem=4 echo-request=128 echo-reply=129 router-solicitation=133
  router-advertisement=134`;

/** By platform: the protocols of each IP version, and the ports or messages of each protocol number. */
export const NAMES = {
  ios: {
    ipv4: table("icmp=1 igmp=2 ipinip=4 tcp=6 udp=17 gre=47 esp=50 ahp=51 eigrp=88 ospf=89 nos=94 pim=103 pcp=108"),
    ipv6: table("tcp=6 udp=17 esp=50 ahp=51 icmp=58 pcp=108 sctp=132"),
    1: table(ICMP),
    6: table(`${TCP} msrpc=135 syslog=514 drip=3949 onep-plain=15001 onep-tls=15002`),
    17: table(`${UDP} ripv6=521`),
    58: table(`${ICMPV6} destination-unreachable=1/3 source-policy=1/5 hop-limit=3/0 reassembly-timeout=3/1 header=4/0
      next-header=4/1 parameter-option=4/2 mld-query=130 mld-report=131 mld-reduction=132 nd-ns=135 nd-na=136 redirect=137`),
  },
  eos: {
    ipv4: table("icmp=1 igmp=2 tcp=6 udp=17 gre=47 ahp=51 ospf=89 pim=103 vrrp=112"),
    ipv6: table("tcp=6 udp=17 icmpv6=58 ospf=89"),
    1: table(ICMP),
    6: table(`${TCP} ssh=22 kerberos=88 imap=143 ldap=389 https=443 microsoft-ds=445 rtsp=554 ldaps=636 msdp=639 ldp=646
      pptp=1723 nfs=2049 mlag=4432`),
    17: table(`${UDP} kerberos=88 ptp-event=319 ptp-general=320 dhcpv6-client=546 dhcpv6-server=547 radius=1812
      radius-acct=1813 nfs=2049 bfd=3784 bfd-echo=3785 mlag=4432 micro-bfd=6784`),
    58: table(`${ICMPV6} address-unreachable=1/3 source-address-failed=1/5 source-routing-error=1/7 hop-limit-exceeded=3/0
      fragment-reassembly-exceeded=3/1 erroneous-header=4/0 unrecognized-next-header=4/1 unrecognized-ipv6-option=4/2
      neighbor-solicitation=135 neighbor-advertisement=136 redirect-message=137`),
  },
};

export const PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, icmpv6: 58 };
export const ICMP_OF = { ipv4: PROTOCOLS.icmp, ipv6: PROTOCOLS.icmpv6 };

export const hasPorts = (protocol) => protocol === PROTOCOLS.tcp || protocol === PROTOCOLS.udp;
export const protocolOf = (packet) => PROTOCOLS[packet.protocol] ?? Number(packet.protocol);
