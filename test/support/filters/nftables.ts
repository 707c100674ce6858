/** The Linux kernel as the reference for access lists. Each run has a network namespace of its own. */
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { BITS, formatAddress, ones } from "./addresses.ts";
import { protocolOf } from "./names.ts";

const WORDS = {
  ipv4: { ip: "ip", protocol: "ip protocol", icmp: "icmp", id: "ip id" },
  ipv6: { ip: "ip6", protocol: "ip6 nexthdr", icmp: "icmpv6", id: "ip6 flowlabel" },
};

const ACTIONS = ["permit", "deny", "either"];

export function missingNftables() {
  if (spawnSync("nft", ["--version"]).status !== 0) return "needs nftables (scripts/install-peers)";
  return process.getuid() === 0 ? undefined : "needs root, to create a network namespace";
}

function blockMatch(family, field, { base, wildcard }) {
  const mask = ones(BITS[family]) ^ wildcard;
  if (mask === 0n) return undefined;
  return `${WORDS[family].ip} ${field} & ${formatAddress(family, mask)} == ${formatAddress(family, base & mask)}`;
}

function portMatch(field, { operator, ports }) {
  const list = `{ ${ports.join(", ")} }`;
  const tests = { eq: list, neq: `!= ${list}`, lt: `< ${ports[0]}`, gt: `> ${ports[0]}` };
  return operator === "range"
    ? `th ${field} >= ${ports[0]} th ${field} <= ${ports[1]}`
    : `th ${field} ${tests[operator]}`;
}

/** The rule records the packet's number in the set of its action. */
function nftRule(family, chain, rule) {
  const words = WORDS[family];
  const parts = [
    rule.protocol !== undefined && `${words.protocol} ${rule.protocol}`,
    blockMatch(family, "saddr", rule.source),
    blockMatch(family, "daddr", rule.destination),
    rule.sourcePorts && portMatch("sport", rule.sourcePorts),
    // Without a statement between them, nft 1.0.6 merges two tests with != into one test of both ports.
    "counter",
    rule.destinationPorts && portMatch("dport", rule.destinationPorts),
    rule.icmpType !== undefined && `${words.icmp} type ${rule.icmpType}`,
    rule.icmpCode !== undefined && `${words.icmp} code ${rule.icmpCode}`,
    rule.established && "tcp flags & (ack | rst) != 0",
    `add @${chain}_${rule.action} { ${words.id} } return`,
  ];
  return parts.filter(Boolean).join(" ");
}

function ruleset(family, lists) {
  const chains = lists.map((_, at) => `list${at}`);
  const definitions = chains.flatMap((chain, at) => [
    ...ACTIONS.map((action) => `set ${chain}_${action} { typeof ${WORDS[family].id}; size 65535; flags dynamic; }`),
    `chain ${chain} {`,
    ...lists[at].map((rule) => nftRule(family, chain, rule)),
    "}",
  ]);
  const jumps = chains.map((chain) => `jump ${chain};`).join(" ");
  const hook = `chain arrivals { type filter hook ingress device probe priority 0; policy drop; ${jumps} }`;
  return ["table netdev filters {", ...definitions, hook, "}", ""].join("\n");
}

/** For each packet, the action of each list. */
export function kernelActions(family, lists, packets) {
  const numbered = packets.map((packet) => ({ ...packet, protocol: protocolOf(packet) }));
  const input = JSON.stringify({ ruleset: ruleset(family, lists), packets: numbered });
  const sender = join(import.meta.dirname, "send_packets.py");
  const output = execFileSync("unshare", ["--net", "python3", "-I", sender], { input, encoding: "utf8" });
  const sets = new Map(JSON.parse(output).nftables.flatMap(({ set }) => (set ? [[set.name, new Set(set.elem)]] : [])));
  const actionOf = (id, list) => {
    const action = ACTIONS.find((each) => sets.get(`list${list}_${each}`).has(id));
    if (action === undefined) throw new Error(`The kernel did not see ${JSON.stringify(packets[id])}`);
    return action;
  };
  return packets.map((_packet, id) => lists.map((_list, at) => actionOf(id, at)));
}
