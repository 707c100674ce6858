import { once } from "node:events";
import { type AddressInfo, type Server, type Socket, createServer } from "node:net";
import type { FrontEnd } from "./front-end.ts";

/** A TCP port on 127.0.0.1 that tracks its connections, so that it can reset them and reopen after an outage. */
export class LoopbackListener implements FrontEnd {
  readonly #accept: (socket: Socket) => void;
  /** By the client's port, which is all that some protocol libraries reveal of a connection. */
  readonly #sockets = new Map<number, Socket>();
  #server: Server | undefined;
  #port: number;

  /** Port 0 selects a free one. */
  constructor(port: number, accept: (socket: Socket) => void) {
    this.#port = port;
    this.#accept = accept;
  }

  get port(): number {
    return this.#port;
  }

  async listen(): Promise<void> {
    if (this.#server !== undefined) return;
    const server = createServer({ noDelay: true }, (socket) => {
      const { remotePort = 0 } = socket;
      this.#sockets.set(remotePort, socket);
      socket.once("close", () => this.#sockets.delete(remotePort));
      socket.on("error", () => undefined);
      this.#accept(socket);
    });
    await once(server.listen(this.#port, "127.0.0.1"), "listening");
    this.#server = server;
    this.#port = (server.address() as AddressInfo).port;
  }

  reset(remotePort: number): void {
    const socket = this.#sockets.get(remotePort);
    // A socket that is shutting down cannot be reset.
    if (socket?.writable === true) socket.resetAndDestroy();
    else socket?.destroy();
  }

  resetAll(): void {
    for (const remotePort of this.#sockets.keys()) this.reset(remotePort);
  }

  async close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    if (server === undefined) return;
    const closed = new Promise((resolve) => server.close(resolve));
    this.resetAll();
    await closed;
  }
}
