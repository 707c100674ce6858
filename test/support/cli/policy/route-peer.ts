/** A BGP peer for IPv4 and IPv6 (RFC 4760) that advertises any routes, and keeps those that it is sent with their attributes. */
import { createInterface } from "node:readline";
import { canonicalPrefix, parseIpv6 } from "../../../../model/values/canonical-address.ts";
import { RELAY, TYPE, message, octets, short } from "./bgp-speaker.ts";

const ATTRIBUTE = { origin: 1, asPath: 2, nextHop: 3, metric: 4, preference: 5, aggregator: 7, communities: 8 };
const MULTIPROTOCOL = { reach: 14, unreach: 15 };
const FLAGS = { mandatory: 0x40, optional: 0x80, transitive: 0xc0, long: 0x10 };
const AS_SEQUENCE = 2;

const long = (number) => [...short(number >>> 16), ...short(number & 0xffff)];
const isIpv6 = (prefix) => prefix.includes(":");
const addressBytes = (address) => (isIpv6(address) ? parseIpv6(address).flatMap(short) : octets(address));
const attribute = (flags, type, value) => [flags, type, value.length, ...value];
const update = (attributes) => message(TYPE.update, [0, 0, ...short(attributes.length), ...attributes]);
const familyBytes = (prefix) => [0, isIpv6(prefix) ? 2 : 1, 1];

function prefixBytes(prefix) {
  const [address, length] = prefix.split("/");
  return [Number(length), ...addressBytes(address).slice(0, Math.ceil(length / 8))];
}

export class RoutePeer {
  /** By prefix: `{ mark, attributes }`. */
  table = new Map();
  isUp = false;
  #advertised = [];
  #relay;
  #self;

  /** `self` has `address`, `nextHop6`, `asn` and `isInternal`. */
  constructor(host, self, router) {
    this.#self = self;
    this.#relay = host.spawn("python3", "-c", RELAY, self.address, router);
    createInterface(this.#relay.stdout).on("line", (line) => this.#receive(line));
  }

  /** Withdraws all other routes, and returns the number of updates. `mark` is an address, sent as the aggregator. */
  advertise(routes, mark) {
    const prefixes = routes.map(({ prefix }) => prefix);
    const withdrawals = this.#advertised
      .filter((prefix) => !prefixes.includes(prefix))
      .map((prefix) =>
        update(attribute(FLAGS.optional, MULTIPROTOCOL.unreach, [...familyBytes(prefix), ...prefixBytes(prefix)])),
      );
    const updates = [...withdrawals, ...routes.map((route) => this.#update(route, mark))];
    this.#advertised = prefixes;
    this.#send(Buffer.concat(updates));
    return updates.length;
  }

  stop() {
    this.#relay.stdin.end();
  }

  #update({ prefix, asPath = "", communities = [] }, mark) {
    const { address, nextHop6, asn, isInternal } = this.#self;
    const path = asPath.split(" ").filter(Boolean).map(Number);
    const nextHop = addressBytes(isIpv6(prefix) ? nextHop6 : address);
    const reach = [...familyBytes(prefix), nextHop.length, ...nextHop, 0, ...prefixBytes(prefix)];
    const tags = communities.flatMap((each) => each.split(":").flatMap(short));
    return update([
      ...attribute(FLAGS.optional, MULTIPROTOCOL.reach, reach),
      ...attribute(FLAGS.mandatory, ATTRIBUTE.origin, [0]),
      ...attribute(
        FLAGS.mandatory,
        ATTRIBUTE.asPath,
        path.length === 0 ? [] : [AS_SEQUENCE, path.length, ...path.flatMap(long)],
      ),
      ...(isInternal ? attribute(FLAGS.mandatory, ATTRIBUTE.preference, long(100)) : []),
      ...attribute(FLAGS.transitive, ATTRIBUTE.aggregator, [...long(asn), ...octets(mark)]),
      ...(tags.length === 0 ? [] : attribute(FLAGS.transitive, ATTRIBUTE.communities, tags)),
    ]);
  }

  /** Without route refresh, the router would reset the session when its inbound policy changes. */
  #open() {
    const { address, asn } = this.#self;
    const capabilities = [
      [1, 4, 0, 1, 0, 1],
      [1, 4, 0, 2, 0, 1],
      [2, 0],
      [65, 4, ...long(asn)],
    ].flat();
    const options = [2, capabilities.length, ...capabilities];
    return message(TYPE.open, [4, ...short(asn), 0, 0, ...octets(address), options.length, ...options]);
  }

  #send(bytes) {
    if (this.#relay.stdin.writable) this.#relay.stdin.write(`${bytes.toString("hex")}\n`);
  }

  #receive(line) {
    if (line === "connected") return this.#send(this.#open());
    if (line === "closed") return Object.assign(this, { isUp: false, table: new Map() });
    const bytes = Buffer.from(line, "hex");
    if (bytes[18] === TYPE.open) this.#send(message(TYPE.keepalive, []));
    if (bytes[18] === TYPE.keepalive) this.isUp = true;
    if (bytes[18] === TYPE.update) this.#record(bytes.subarray(19));
  }

  #record(body) {
    const start = 4 + body.readUInt16BE(0);
    const end = start + body.readUInt16BE(start - 2);
    const values = attributesIn(body.subarray(start, end));
    const { [MULTIPROTOCOL.reach]: reach, [MULTIPROTOCOL.unreach]: unreach } = values;
    const withdrawn = [
      ...prefixesIn(body.subarray(2, start - 2), 1),
      ...prefixesIn(unreach?.subarray(3), unreach?.[1]),
    ];
    const reachable = [...prefixesIn(body.subarray(end), 1), ...prefixesIn(reach?.subarray(5 + reach[3]), reach?.[1])];
    for (const prefix of withdrawn) this.table.delete(prefix);
    for (const prefix of reachable) this.table.set(prefix, routeOf(values));
  }
}

function routeOf(values) {
  const words = (bytes = Buffer.alloc(0)) =>
    Array.from({ length: bytes.length / 4 }, (_, at) => bytes.readUInt32BE(4 * at));
  return {
    mark: values[ATTRIBUTE.aggregator]?.subarray(4).join("."),
    attributes: {
      asPath: words(values[ATTRIBUTE.asPath].subarray(2)).join(" "),
      communities: words(values[ATTRIBUTE.communities])
        .map((each) => `${each >>> 16}:${each & 0xffff}`)
        .join(" "),
      metric: words(values[ATTRIBUTE.metric])[0],
    },
  };
}

function attributesIn(bytes) {
  if (bytes.length === 0) return {};
  const start = bytes[0] & FLAGS.long ? 4 : 3;
  const end = start + bytes.readUIntBE(2, start - 2);
  return { [bytes[1]]: bytes.subarray(start, end), ...attributesIn(bytes.subarray(end)) };
}

/** `afi` is 1 for IPv4, and 2 for IPv6. */
function prefixesIn(bytes, afi) {
  if (!bytes?.length) return [];
  const end = 1 + Math.ceil(bytes[0] / 8);
  const padded = Buffer.concat([bytes.subarray(1, end)], afi === 1 ? 4 : 16);
  const address = afi === 1 ? padded.join(".") : padded.toString("hex").match(/.{4}/gu).join(":");
  return [canonicalPrefix(`${address}/${bytes[0]}`), ...prefixesIn(bytes.subarray(end), afi)];
}
