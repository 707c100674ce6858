/** OpenConfig tries entries by sequence ID. The model does not say what happens to a packet that matches none. */
import { type NativeNode, required } from "../routes/native-node.ts";
import { ENDS, type Evaluator, type Packet, byNumber, holds, inPrefix, isBetween, numberOf } from "./packet.ts";

const PROTOCOLS = { IP_ICMP: 1, IP_TCP: 6, IP_UDP: 17, IP_GRE: 47 };
const TYPES = {
  ipv4: { ECHO_REPLY: 0, DST_UNREACHABLE: 3, ECHO: 8 },
  ipv6: { DESTINATION_UNREACHABLE: 1, ECHO_REQUEST: 128, NEIGHBOR_SOLICITATION: 135, NEIGHBOR_ADVERTISEMENT: 136 },
};
const CODES = {
  ipv4: { DST_UNREACHABLE_HOST: 1, DST_UNREACHABLE_CANNOT_FRAGMENT: 4 },
  ipv6: { DST_UNREACHABLE_DST_ADMIN_PROHIBITED: 1, DST_UNREACHABLE_PORT: 4 },
};
const KNOWN =
  /^(?:config|actions\/config|ipv[46]\/(?:config\/(?:protocol|\w+-address)|icmpv[46])|transport\/config\/(?:source|destination)-port)$/u;

export const openconfig: Evaluator = (root, { port, direction }, packet) => {
  const [side, type] = [direction === "in" ? "ingress" : "egress", `ACL_${packet.version.toUpperCase()}`];
  const name = root
    .all("acl/interfaces/interface")
    .find((each) => (each.text("interface-ref/config/interface") ?? each.key) === port)
    ?.all(`${side}-acl-sets/${side}-acl-set`)
    .find(({ values }) => values[1] === type)?.key;
  if (name === undefined) return true;
  const entries = required(root.one("acl/acl-sets/acl-set", name, type), `ACL ${name}`).all("acl-entries/acl-entry");
  const entry = byNumber(entries).find((each) => matches(each.expectOnly(KNOWN), packet));
  return required(entry, "a last rule").text("actions/config/forwarding-action") === "ACCEPT";
};

function matches(entry: NativeNode, packet: Packet): boolean {
  const { version } = packet;
  const icmp = entry.one(`${version}/icmpv4|icmpv6/config`);
  return (
    holds(entry.text(`${version}/config/protocol`), (text) => numberOf(PROTOCOLS, text) === packet.protocol) &&
    holds(icmp?.text("type"), (text) => numberOf(TYPES[version], text) === packet.icmpType) &&
    holds(icmp?.text("code"), (text) => numberOf(CODES[version], text) === packet.icmpCode) &&
    ENDS.every(
      (end) =>
        holds(entry.text(`${version}/config/${end}-address`), (text) => inPrefix(packet[end], text)) &&
        holds(entry.text(`transport/config/${end}-port`), (text) => {
          const [from = 0, to] = text.split("..").map(Number);
          return text === "ANY" || isBetween(packet[`${end}Port`], from, to);
        }),
    )
  );
}
