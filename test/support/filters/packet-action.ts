/** First-match evaluation of an access list on one packet. */
import { isInBlock, parseAddress } from "./addresses.ts";
import { protocolOf } from "./names.ts";

const PORT_TESTS = {
  eq: (port, ports) => ports.includes(port),
  neq: (port, ports) => !ports.includes(port),
  lt: (port, [limit]) => port < limit,
  gt: (port, [limit]) => port > limit,
  range: (port, [first, last]) => first <= port && port <= last,
};

const hasPort = (condition, port = 0) =>
  condition === undefined || PORT_TESTS[condition.operator](port, condition.ports);
const hasValue = (wanted, value = 0) => wanted === undefined || wanted === value;

export function matchesPacket(rule, packet) {
  return (
    hasValue(rule.protocol, protocolOf(packet)) &&
    isInBlock(parseAddress(packet.source), rule.source) &&
    isInBlock(parseAddress(packet.destination), rule.destination) &&
    hasPort(rule.sourcePorts, packet.sourcePort) &&
    hasPort(rule.destinationPorts, packet.destinationPort) &&
    hasValue(rule.icmpType, packet.icmpType) &&
    hasValue(rule.icmpCode, packet.icmpCode) &&
    (!rule.established || packet.established === true)
  );
}

/** Undefined if the packet reaches an entry that is not understood. */
export function packetAction(rules, packet) {
  return rules.find((rule) => rule === undefined || matchesPacket(rule, packet))?.action;
}

/** Undefined if it depends on something that is not known. */
export function fateFrom(before, after) {
  if ([before, after].some((action) => action === undefined || action === "either")) return undefined;
  if (before === after) return "same";
  if (before === "deny") return "permitted";
  return after === "deny" ? "denied" : "modified";
}
