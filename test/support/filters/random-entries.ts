/** Random access list entries in the words of IOS or EOS. They draw from few addresses and ports, so that they overlap. */
import { BITS, formatAddress, formatPrefix, ones, parseAddress } from "./addresses.ts";
import { ICMP_OF, NAMES, PROTOCOLS, hasPorts } from "./names.ts";

const ADDRESSES = {
  ipv4: ["10.1.2.3", "10.1.2.200", "10.1.130.9", "10.77.0.1", "192.0.2.129", "0.0.0.0", "255.255.255.255"],
  ipv6: ["2001:db8::1", "2001:db8:0:1::ffff", "2001:db8:8000::9", "2001:db8:a:b:c:d:e:f", "fe80::1", "ff02::1:ff00:1"],
};
const LENGTHS = { ipv4: [1, 8, 15, 16, 23, 24, 25, 30, 31], ipv6: [3, 10, 32, 33, 48, 63, 64, 65, 104, 127] };
const SCATTERED_WILDCARDS = ["0.0.255.0", "0.255.0.255", "0.0.0.254", "0.0.5.10", "255.0.0.0", "85.85.85.85"];
const PORTS = [1, 22, 23, 53, 80, 179, 443, 1023, 1024, 8080, 49_152, 65_534];

function block(dice, { platform, family }) {
  const address = parseAddress(dice.pick(ADDRESSES[family]));
  const masked = (wildcard) => `${formatAddress(family, address & ~wildcard)} ${formatAddress(family, wildcard)}`;
  if (dice.oneIn(3)) return "any";
  if (dice.oneIn(5)) return `host ${formatAddress(family, address)}`;
  if (family === "ipv4" && dice.oneIn(3))
    return masked(dice.oneIn(4) ? dice.bits(32) : parseAddress(dice.pick(SCATTERED_WILDCARDS)));
  const length = dice.pick(LENGTHS[family]);
  const hasPrefixes = platform === "eos" || family === "ipv6";
  return hasPrefixes ? formatPrefix(family, address, length) : masked(ones(BITS[family] - length));
}

function ports(dice, names) {
  const port = () => (dice.oneIn(2) ? dice.pick([...names.keys()]) : String(dice.pick(PORTS)));
  const value = (word) => Number(names.get(word) ?? word);
  const several = [port(), port(), port()].sort((one, other) => value(one) - value(other));
  const distinct = [...new Map(several.map((word) => [value(word), word])).values()];
  const forms = [`eq ${port()}`, `eq ${distinct.join(" ")}`, `range ${several[0]} ${several[2]}`];
  return dice.oneIn(3) ? `${dice.pick(["neq", "lt", "gt"])} ${port()}` : dice.pick(forms);
}

function message(dice, names) {
  const [name, numbers] = dice.pick([...names]);
  const [type] = numbers.split("/");
  return dice.pick(["", name, name, type, `${type} ${dice.below(5)}`]);
}

function protocolWord(dice, { platform, family }) {
  const names = [...NAMES[platform][family]];
  const [icmp] = names.find(([, number]) => Number(number) === ICMP_OF[family]);
  const rare = dice.oneIn(2) ? dice.pick(names)[0] : String(dice.pick([41, 115, 253, 255]));
  return dice.pick([family === "ipv4" ? "ip" : "ipv6", "tcp", "tcp", "tcp", "udp", "udp", icmp, icmp, rare]);
}

function extendedWords(dice, style) {
  const names = NAMES[style.platform];
  const word = protocolWord(dice, style);
  const protocol = Number(names[style.family].get(word));
  return [
    word,
    block(dice, style),
    hasPorts(protocol) && dice.oneIn(4) && ports(dice, names[protocol]),
    block(dice, style),
    hasPorts(protocol) && !dice.oneIn(4) && ports(dice, names[protocol]),
    protocol === ICMP_OF[style.family] && message(dice, names[protocol]),
    protocol === PROTOCOLS.tcp && dice.oneIn(4) && "established",
  ];
}

export function randomEntry(dice, style) {
  const words = style.isStandard ? [block(dice, style)] : extendedWords(dice, style);
  const text = [dice.pick(["permit", "permit", "deny"]), ...words, dice.oneIn(8) && "log"].filter(Boolean).join(" ");
  // IOS prints the host of a standard list without the keyword.
  return style.isStandard && style.platform === "ios" ? text.replace("host ", "") : text;
}
