/** A minimal BGP speaker (RFC 4271) that records every update. Its TCP connections come from another router's namespace. */
import { createInterface } from "node:readline";

/** Connects again whenever the connection ends. Each line of its input and output is a message in hexadecimal. */
export const RELAY = `
import os, socket, sys, threading, time
link = None
def forward():
    for line in sys.stdin:
        try: link.sendall(bytes.fromhex(line))
        except (OSError, AttributeError): pass
    os._exit(0)
threading.Thread(target=forward).start()
while True:
    try:
        with socket.create_connection((sys.argv[2], 179), None, (sys.argv[1], 0)) as link, link.makefile("rb") as stream:
            link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            print("connected", flush=True)
            while head := stream.read(19):
                print((head + stream.read(int.from_bytes(head[16:18], "big") - 19)).hex(), flush=True)
    except OSError: pass
    print("closed", flush=True)
    time.sleep(0.05)
`;
export const TYPE = { open: 1, update: 2, keepalive: 4 };
const ATTRIBUTE = { origin: 1, asPath: 2, nextHop: 3, metric: 4, aggregator: 7, communities: 8 };

export const short = (number) => [number >> 8, number & 255];
export const octets = (address) => address.split(".").map(Number);
export const message = (type, body) => Buffer.from([...Array(16).fill(255), ...short(19 + body.length), type, ...body]);

export class BgpSpeaker {
  /** The metric by prefix. */
  table = {};
  /** `{ prefix, metric }`; a withdrawal has no metric. */
  updates = [];
  resets = 0;
  isUp = false;
  #relay;
  #address;
  #asn;

  constructor(host, address, asn, router) {
    this.#address = octets(address);
    this.#asn = short(asn);
    this.#relay = host.spawn("python3", "-c", RELAY, address, router);
    createInterface(this.#relay.stdout).on("line", (line) => this.#receive(line));
  }

  /** Another `version` makes each route a new one for the router. */
  advertise(routes, version) {
    if (this.isUp) this.#send(Buffer.concat(routes.map((route) => this.#update(route, version))));
  }

  stop() {
    this.#relay.stdin.end();
  }

  #update({ prefix, communities, origin }, version) {
    const attribute = (flags, type, value) => (value.length === 0 ? [] : [flags, type, value.length, ...value]);
    const attributes = [
      ...attribute(0x40, ATTRIBUTE.origin, [0]),
      ...attribute(0x40, ATTRIBUTE.asPath, [2, 2, ...this.#asn, ...short(origin)]),
      ...attribute(0x40, ATTRIBUTE.nextHop, this.#address),
      ...attribute(0xc0, ATTRIBUTE.aggregator, [...this.#asn, 10, 0, ...short(version)]),
      ...attribute(
        0xc0,
        ATTRIBUTE.communities,
        communities.flatMap((each) => each.split(":").flatMap(short)),
      ),
    ];
    const [network, length] = prefix.split("/");
    const reachable = [Number(length), ...octets(network).slice(0, Math.ceil(length / 8))];
    return message(TYPE.update, [0, 0, ...short(attributes.length), ...attributes, ...reachable]);
  }

  #send(bytes) {
    if (this.#relay.stdin.writable) this.#relay.stdin.write(`${bytes.toString("hex")}\n`);
  }

  #receive(line) {
    // Without a hold time, neither side needs further keepalives.
    if (line === "connected") return this.#send(message(TYPE.open, [4, ...this.#asn, 0, 0, ...this.#address, 0]));
    if (line === "closed") return this.#reset();
    const bytes = Buffer.from(line, "hex");
    if (bytes[18] === TYPE.open) this.#send(message(TYPE.keepalive, []));
    if (bytes[18] === TYPE.keepalive) this.isUp = true;
    if (bytes[18] === TYPE.update) this.#record(bytes.subarray(19));
  }

  #reset() {
    if (this.isUp) this.resets += 1;
    this.isUp = false;
    this.table = {};
  }

  #record(body) {
    const start = 4 + body.readUInt16BE(0);
    const end = start + body.readUInt16BE(start - 2);
    for (const prefix of prefixesIn(body.subarray(2, start - 2))) {
      this.updates.push({ prefix });
      Reflect.deleteProperty(this.table, prefix);
    }
    for (const prefix of prefixesIn(body.subarray(end))) {
      this.table[prefix] = metricIn(body.subarray(start, end));
      this.updates.push({ prefix, metric: this.table[prefix] });
    }
  }
}

function prefixesIn(bytes) {
  if (bytes.length === 0) return [];
  const end = 1 + Math.ceil(bytes[0] / 8);
  const address = [...bytes.subarray(1, end), 0, 0, 0, 0].slice(0, 4).join(".");
  return [`${address}/${bytes[0]}`, ...prefixesIn(bytes.subarray(end))];
}

function metricIn(attributes) {
  if (attributes.length === 0) return 0;
  const width = attributes[0] & 0x10 ? 2 : 1;
  if (attributes[1] === ATTRIBUTE.metric) return attributes.readUInt32BE(2 + width);
  return metricIn(attributes.subarray(2 + width + attributes.readUIntBE(2, width)));
}
