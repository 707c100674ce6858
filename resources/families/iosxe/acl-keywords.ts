/** The keywords that IOS shows in place of protocol and port numbers. */
import type { IpVersion } from "../../kinds/fields.ts";

export type Keywords = Readonly<Record<string, number>>;

const COMMON_PROTOCOLS = { tcp: 6, udp: 17, esp: 50, ahp: 51, pcp: 108 };

export const PROTOCOLS: Readonly<Record<IpVersion, Keywords>> = {
  ipv4: { ...COMMON_PROTOCOLS, icmp: 1, igmp: 2, ipinip: 4, gre: 47, eigrp: 88, ospf: 89, nos: 94, pim: 103 },
  ipv6: { ...COMMON_PROTOCOLS, icmp: 58, sctp: 132 },
};

const COMMON_PORTS = {
  echo: 7,
  discard: 9,
  time: 37,
  tacacs: 49,
  domain: 53,
  sunrpc: 111,
  "pim-auto-rp": 496,
  talk: 517,
};

export const PORTS: Readonly<Record<"tcp" | "udp", Keywords>> = {
  tcp: {
    ...COMMON_PORTS,
    daytime: 13,
    chargen: 19,
    "ftp-data": 20,
    ftp: 21,
    telnet: 23,
    smtp: 25,
    whois: 43,
    gopher: 70,
    finger: 79,
    www: 80,
    hostname: 101,
    pop2: 109,
    pop3: 110,
    ident: 113,
    nntp: 119,
    msrpc: 135,
    bgp: 179,
    irc: 194,
    exec: 512,
    login: 513,
    cmd: 514,
    lpd: 515,
    uucp: 540,
    klogin: 543,
    kshell: 544,
    "onep-plain": 15_001,
    "onep-tls": 15_002,
  },
  udp: {
    ...COMMON_PORTS,
    nameserver: 42,
    bootps: 67,
    bootpc: 68,
    tftp: 69,
    ntp: 123,
    "netbios-ns": 137,
    "netbios-dgm": 138,
    "netbios-ss": 139,
    snmp: 161,
    snmptrap: 162,
    xdmcp: 177,
    dnsix: 195,
    "mobile-ip": 434,
    isakmp: 500,
    biff: 512,
    who: 513,
    syslog: 514,
    rip: 520,
    ripv6: 521,
    "non500-isakmp": 4500,
  },
};

/** NaN for an unknown keyword. */
export function numberOf(keywords: Keywords, text: string): number {
  return keywords[text] ?? Number(text);
}

export function keywordOf(keywords: Keywords, number: number): string | number {
  return Object.keys(keywords).find((keyword) => keywords[keyword] === number) ?? number;
}
