/** A TCP proxy on loopback between one Tenure server and PostgreSQL, for network faults. */
import { once } from "node:events";
import { type AddressInfo, type Socket, connect, createServer } from "node:net";

export interface DatabaseProxy {
  /** The database's URL through the proxy. */
  readonly url: string;
  /** The next statement that contains `text` is run, but its connection is cut before the answer. */
  loseAnswerTo(text: string): void;
  /** The next statement that contains `text` is run, but its commit never arrives. Resolves when it was passed on. */
  withholdCommitOf(text: string): Promise<void>;
  /** Nothing passes, and no connection breaks, until `heal`. Then what was held back arrives. */
  partition(): void;
  heal(): void;
  close(): void;
}

/** The message that ends a statement, and commits it. */
const SYNC = Buffer.from([0x53, 0, 0, 0, 4]);

export async function startProxy(url: string): Promise<DatabaseProxy> {
  const target = new URL(url);
  const sockets = new Set<Socket>();
  let fault: { readonly text: string; readonly withheld?: () => void } | undefined;
  let isPartitioned = false;
  const server = createServer((client) => {
    const database = connect(Number(target.port), target.hostname);
    let state: "open" | "losing" | "stuck" = "open";
    for (const socket of [client, database]) sockets.add(socket.on("error", () => undefined));
    client.on("data", (bytes: Buffer) => {
      const struck = fault !== undefined && bytes.includes(fault.text) ? fault : undefined;
      if (struck !== undefined) [fault, state] = [undefined, struck.withheld === undefined ? "losing" : "stuck"];
      database.write(state === "stuck" ? bytes.subarray(0, bytes.lastIndexOf(SYNC)) : bytes, struck?.withheld);
    });
    database.on("data", (bytes: Buffer) => (state === "losing" ? client.destroy() : client.write(bytes)));
    client.on("close", () => state === "stuck" || database.end());
    database.on("close", () => client.destroy());
    if (isPartitioned) for (const socket of [client, database]) socket.pause();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: Object.assign(new URL(url), { port: String((server.address() as AddressInfo).port) }).href,
    loseAnswerTo(text) {
      fault = { text };
    },
    withholdCommitOf: (text) => new Promise((resolve) => (fault = { text, withheld: resolve })),
    partition() {
      isPartitioned = true;
      for (const socket of sockets) socket.pause();
    },
    heal() {
      isPartitioned = false;
      for (const socket of sockets) socket.resume();
    },
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
