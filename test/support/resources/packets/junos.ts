/**
 * Junos tries terms in their order. All conditions of a term must match, and any value of one condition. A term without an action
 * accepts, and the end of the filter discards. A port or ICMP type does not imply a protocol.
 */
import { type NativeNode, required } from "../routes/native-node.ts";
import { ENDS, type Evaluator, type Packet, inPrefix, isBetween, numberOf } from "./packet.ts";

const PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, gre: 47, icmp6: 58 };
const PORTS = { ssh: 22, domain: 53, http: 80, ntp: 123 };
const KNOWN =
  /^(?:from\/(?:protocol|payload-protocol|next-header|(?:source|destination)-(?:address|port)|icmp-(?:type|code))|then\/(?:accept|discard|log|syslog|count))$/u;

export const junos: Evaluator = (root, { port, direction }, packet) => {
  const family = packet.version === "ipv4" ? "inet" : "inet6";
  const unit = root.one("configuration/interfaces/interface", port)?.one("unit", "0");
  const name = unit?.text(`family/${family}/filter/${direction}put/filter-name`);
  if (name === undefined) return true;
  const filter = required(root.one(`configuration/firewall/family/${family}/filter`, name), `filter ${name}`);
  const term = filter.all("term").find((each) => matches(each.expectOnly(KNOWN), packet));
  return term !== undefined && !term.has("then/discard");
};

function matches(term: NativeNode, packet: Packet): boolean {
  const any = (list: string, test: (text: string) => boolean): boolean =>
    !term.has(`from/${list}`) || term.texts(`from/${list}`).some(test);
  return (
    any("protocol|payload-protocol|next-header", (text) => numberOf(PROTOCOLS, text) === packet.protocol) &&
    any("icmp-type", (text) => numberOf({}, text) === packet.icmpType) &&
    any("icmp-code", (text) => numberOf({}, text) === packet.icmpCode) &&
    ENDS.every(
      (end) =>
        any(`${end}-address`, (text) => inPrefix(packet[end], text)) &&
        any(`${end}-port`, (text) => {
          const [from = 0, to] = text.split("-").map((each) => numberOf(PORTS, each));
          return isBetween(packet[`${end}Port`], from, to);
        }),
    )
  );
}
