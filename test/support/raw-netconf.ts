/** A minimal NETCONF 1.0 client over TLS, for tests of the simulator that must not depend on Tenure's own client. */
import { connect } from "node:tls";
import type { KeyPair } from "../../simulator/protocols/certificates.ts";
import type { Simulator } from "../../simulator/simulator.ts";

const BASE = "urn:ietf:params:xml:ns:netconf:base:1.0";
const MARKER = "]]>]]>";
/** Stands for a message when the connection has ended. */
export const CLOSED = "closed";

export interface RawSession {
  readonly hello: string;
  /** Sends operations and returns the next message. The prefixes `nc` and `yang` are declared. */
  readonly rpc: (...operations: readonly string[]) => Promise<string>;
}

export async function openRawSession(
  device: Simulator,
  client: Partial<KeyPair> = device.tls.client,
): Promise<RawSession> {
  const socket = connect({ host: device.host, port: device.ports.netconfTls, ca: device.tls.ca, ...client });
  socket.on("error", () => undefined).setNoDelay();
  const chunks = socket.setEncoding("utf8")[Symbol.asyncIterator]();
  let received = "";
  const next = async (): Promise<string> => {
    while (!received.includes(MARKER)) {
      const chunk = await chunks.next().catch(() => undefined);
      if (chunk === undefined || chunk.done === true) return CLOSED;
      received += String(chunk.value);
    }
    const [message = "", ...rest] = received.split(MARKER);
    received = rest.join(MARKER);
    return message;
  };
  const hello = await next();
  const capability = "<capability>urn:ietf:params:netconf:base:1.0</capability>";
  socket.write(`<hello xmlns="${BASE}"><capabilities>${capability}</capabilities></hello>${MARKER}`);
  const start = `<rpc message-id="1" xmlns="${BASE}" xmlns:nc="${BASE}" xmlns:yang="urn:ietf:params:xml:ns:yang:1">`;
  return {
    hello,
    rpc: (...operations) => {
      for (const operation of operations) socket.write(`${start}${operation}</rpc>${MARKER}`);
      return next();
    },
  };
}
