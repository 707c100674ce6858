/** NTP, DNS and Syslog. */
import { z } from "zod";
import type { StatusSubject } from "../status.ts";
import { domainName, host, integer, ipAddress, listOf, vrf } from "./fields.ts";
import { type Kind, type ListField, named } from "./kind.ts";

export const SYSLOG_PORT = 514;
const SERVER = "expected a map such as { address: 192.0.2.1 }";
const byAddress = ({ address }: { readonly address: string }): string => address;
const sourceAddress = ipAddress.optional().describe("An address of the device.");

const ntp = z.strictObject({
  servers: listOf(z.strictObject({ address: host, prefer: z.boolean().optional() }, SERVER), byAddress)
    .min(1)
    .describe("List of { address, prefer }."),
  vrf,
  sourceAddress,
});

const dns = z.strictObject({
  servers: listOf(z.strictObject({ address: ipAddress }, SERVER), byAddress)
    .min(1)
    .describe("List of { address }."),
  searchDomains: listOf(domainName).default([]),
  vrf,
});

const syslog = z.strictObject({
  servers: listOf(z.strictObject({ address: host, port: integer(1, 65_535).optional() }, SERVER), byAddress)
    .min(1)
    .describe("List of { address, port }, over UDP."),
  severity: z
    .enum(["emergency", "alert", "critical", "error", "warning", "notice", "informational", "debug"])
    .optional()
    .describe("Lowest severity to send, from emergency to debug. Default: informational."),
  vrf,
  sourceAddress,
});

export type NtpSpec = z.output<typeof ntp>;
export type DnsSpec = z.output<typeof dns>;
export type SyslogSpec = z.output<typeof syslog>;
export type Severity = NonNullable<SyslogSpec["severity"]>;

const identify = (spec: { readonly vrf?: string | undefined }): StatusSubject => named("", spec.vrf);

const servers: ListField = { key: ["address"], isWatched: true, carries: true };

export const ntpKind: Kind<NtpSpec> = { schema: ntp, lists: { servers }, identify };
export const dnsKind: Kind<DnsSpec> = {
  schema: dns,
  isOrdered: true,
  lists: { servers, searchDomains: { isWatched: true } },
  identify,
};
export const syslogKind: Kind<SyslogSpec> = {
  schema: syslog,
  lists: { servers },
  normal: (spec) => ({
    ...spec,
    servers: spec.servers.map((each) => (each.port === SYSLOG_PORT ? { address: each.address } : each)),
  }),
  defaults: () => ({ severity: "informational" }),
  identify,
};
