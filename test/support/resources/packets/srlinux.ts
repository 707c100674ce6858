/** SR Linux tries entries by sequence ID, and accepts the packets that match none. */
import { type NativeNode, required } from "../routes/native-node.ts";
import { ENDS, type Evaluator, type Packet, byNumber, holds, inPrefix, isBetween, numberOf } from "./packet.ts";

const PROTOCOLS = { icmp: 1, tcp: 6, udp: 17, gre: 47, icmp6: 58 };
const KNOWN =
  /^(?:description|action\/(?:accept|drop|log|collect-stats)|match\/(?:(?:ipv[46]|transport)\/)?(?:protocol|next-header|icmp6?\/(?:type|code)|\w+-ip\/prefix|\w+-port\/(?:operator|value|range)))$/u;

export const srlinux: Evaluator = (root, { port, direction }, packet) => {
  const { version } = packet;
  const holder = root
    .all("acl/interface")
    .find((each) => (each.text("interface-ref/interface") ?? each.key).replace(/\.0$/u, "") === port);
  // Older releases bind a filter in the subinterface, and have a list for each IP version.
  const name =
    holder?.all(`${direction}put/acl-filter`).find(({ values }) => values[1] === version)?.key ??
    root.one("interface", port)?.one("subinterface", "0")?.text(`acl/${direction}put/${version}-filter`);
  if (name === undefined) return true;
  const filter = required(root.one("acl/acl-filter", name, version) ?? root.one(`acl/${version}-filter`, name), name);
  const entry = byNumber(filter.all("entry")).find((each) => matches(each.expectOnly(KNOWN), packet));
  return entry === undefined || required(entry.one("action/accept|drop"), "an action").name === "accept";
};

function matches(entry: NativeNode, packet: Packet): boolean {
  const ip = entry.one(`match/${packet.version}`) ?? entry.one("match");
  const transport = entry.one("match/transport") ?? entry.one("match");
  const codes = ip?.texts("icmp|icmp6/code") ?? [];
  return (
    holds(ip?.text("protocol|next-header"), (text) => numberOf(PROTOCOLS, text) === packet.protocol) &&
    holds(ip?.text("icmp|icmp6/type"), (text) => numberOf({}, text) === packet.icmpType) &&
    (codes.length === 0 || codes.includes(String(packet.icmpCode))) &&
    ENDS.every(
      (end) =>
        holds(ip?.text(`${end}-ip/prefix`), (text) => inPrefix(packet[end], text)) &&
        hasPort(transport?.one(`${end}-port`), packet[`${end}Port`]),
    )
  );
}

function hasPort(ports: NativeNode | undefined, port: number | undefined): boolean {
  if (ports === undefined) return true;
  if (ports.has("range")) return isBetween(port, ports.number("range/start")!, ports.number("range/end"));
  const [value, operator] = [numberOf({ ssh: 22 }, ports.text("value")!), ports.text("operator")];
  return isBetween(port, operator === "le" ? 0 : value, operator === "ge" ? 65_535 : value);
}
