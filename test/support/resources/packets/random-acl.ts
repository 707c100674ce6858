/** Generated ACLs and edits, sample packets, and the answer that the manual promises for them. */
import * as fc from "fast-check";
import { ENDS, type Packet, inPrefix, isBetween, isNeighborDiscovery } from "./packet.ts";

type Version = Packet["version"];

export interface Rule {
  readonly action: "permit" | "deny";
  readonly protocol?: number;
  readonly source?: string;
  readonly destination?: string;
  readonly sourcePort?: number | string;
  readonly destinationPort?: number | string;
  readonly icmpType?: number;
  readonly icmpCode?: number;
  readonly log?: boolean;
}

export interface Acl {
  readonly version: Version;
  readonly entries: readonly Rule[];
  readonly otherwise: "permit" | "deny";
  readonly neighborDiscovery?: boolean | undefined;
}

const WORLDS = {
  ipv4: {
    icmp: 1,
    hosts: ["192.0.2.1", "192.0.2.130", "198.51.100.7"],
    prefixes: ["192.0.2.1/32", "192.0.2.0/25", "192.0.2.0/24", "0.0.0.0/0"],
    messages: [[0], [8], [3], [3, 1], [3, 4]],
  },
  ipv6: {
    icmp: 58,
    hosts: ["2001:db8::1", "2001:db8:a::1", "fe80::1"],
    prefixes: ["2001:db8::1/128", "2001:db8::/48", "2001:db8::/32", "::/0"],
    messages: [[128], [135], [136], [1], [1, 1], [1, 4]],
  },
} as const;

export function samplePackets(version: Version): Packet[] {
  const { icmp, hosts, messages } = WORLDS[version];
  const payloads = [
    { protocol: 47 },
    ...messages.map(([icmpType, icmpCode = 0]) => ({ protocol: icmp, icmpType, icmpCode })),
    ...[6, 17].flatMap((protocol) =>
      [22, 80, 514, 1000, 2001].flatMap((port) => [
        { protocol, sourcePort: 2000, destinationPort: port },
        { protocol, sourcePort: port, destinationPort: 999 },
      ]),
    ),
  ];
  return hosts.flatMap((source, at) =>
    [source, hosts[(at + 1) % hosts.length]].flatMap((destination) =>
      payloads.map((payload) => ({ version, source, destination, ...payload })),
    ),
  );
}

const action = fc.constantFrom("permit", "deny");

function rule(version: Version, hasTypes: boolean): fc.Arbitrary<Rule> {
  const { icmp, prefixes, messages } = WORLDS[version];
  const sometimes = <T>(...values: readonly T[]) => fc.option(fc.constantFrom(...values), { nil: undefined, freq: 2 });
  const ports = sometimes<number | string>(22, 80, 514, "1000-2000");
  const payload = fc.oneof(
    fc.record({ protocol: sometimes(47, icmp) }),
    fc.record({ protocol: fc.constantFrom(6, 17), sourcePort: ports, destinationPort: ports }),
    fc
      .constantFrom<readonly number[]>(...(hasTypes ? messages : [[]]))
      .map(([icmpType, icmpCode]) => ({ protocol: icmp, icmpType, icmpCode })),
  );
  const rest = fc.record({
    action,
    source: sometimes(...prefixes),
    destination: sometimes(...prefixes),
    log: sometimes(true),
  });
  return fc.tuple(rest, payload).map(([a, b]) => ({ ...a, ...b }));
}

/** An ACL, and what it is after each of `edits` edits. `hasTypes`: the modules can match ICMP types. */
export function aclHistory(version: Version, hasTypes: boolean, edits: number): fc.Arbitrary<Acl[]> {
  const entry = rule(version, hasTypes);
  const discovery = fc.constantFrom(undefined, ...(version === "ipv4" ? [] : hasTypes ? [true, false] : [false]));
  const first = fc.record({
    version: fc.constant(version),
    entries: fc.array(entry, { minLength: 3, maxLength: 6 }),
    otherwise: fc.constantFrom("deny", "deny", "permit"),
    neighborDiscovery: discovery,
  });
  const edit = fc.tuple(fc.nat(6), fc.nat(), fc.nat(), entry, discovery);
  return fc.tuple(first, fc.array(edit, { minLength: edits, maxLength: edits })).map(([start, steps]) => {
    const history: Acl[] = [distinct(start)];
    for (const [kind, one, other, added, neighborDiscovery] of steps) {
      const acl = history.at(-1)!;
      const entries = [...acl.entries];
      const [at, to] = [one % entries.length, other % (entries.length + 1)];
      if (kind === 0) entries.splice(to, 0, added);
      if (kind === 1 && entries.length > 1) entries.splice(at, 1);
      if (kind === 2) entries[at] = added;
      if (kind === 3) entries[at] = { ...entries[at], action: added.action, source: added.source };
      if (kind === 4) entries.splice(to, 0, ...entries.splice(at, 1));
      const otherwise = (kind === 5) === (acl.otherwise === "deny") ? "permit" : "deny";
      history.push(distinct({ ...acl, entries, otherwise, ...(kind === 6 && { neighborDiscovery }) }));
    }
    return history;
  });
}

/** IOS-XE takes no entry twice. */
function distinct(acl: Acl): Acl {
  const text = (entry: Rule): string =>
    Object.entries(entry)
      .filter(([, value]) => value !== undefined && !String(value).endsWith("/0"))
      .sort()
      .join();
  return { ...acl, entries: [...new Map(acl.entries.map((entry) => [text(entry), entry])).values()] };
}

export function passes({ entries, otherwise, neighborDiscovery = true }: Acl, packet: Packet): boolean {
  const inRange = (ports: number | string, port: number | undefined): boolean => {
    const [from = 0, to] = String(ports).split("-").map(Number);
    return isBetween(port, from, to);
  };
  const match = entries.find(
    (entry) =>
      (["protocol", "icmpType", "icmpCode"] as const).every(
        (field) => (entry[field] ?? packet[field]) === packet[field],
      ) &&
      ENDS.every((end) => {
        const [prefix, ports] = [entry[end], entry[`${end}Port`]];
        return (
          (prefix === undefined || inPrefix(packet[end], prefix)) &&
          (ports === undefined || inRange(ports, packet[`${end}Port`]))
        );
      }),
  );
  const isLastRule =
    match === undefined || (match.protocol === undefined && ENDS.every((end) => match[end]?.endsWith("/0") !== false));
  return (match?.action ?? otherwise) === "permit" || (isLastRule && neighborDiscovery && isNeighborDiscovery(packet));
}
