/** A loopback TCP relay that delays both directions, so that SSH handshakes pay for their round trips too. */
import { type Socket, connect } from "node:net";
import { LoopbackListener } from "../../simulator/protocols/loopback-listener.ts";

export async function startSlowLink(port: number, roundTripMs: number): Promise<LoopbackListener> {
  const listener = new LoopbackListener(0, (client) => {
    const server = connect({ host: "127.0.0.1", port, noDelay: true }).on("error", () => undefined);
    relay(client, server, roundTripMs / 2);
    relay(server, client, roundTripMs / 2);
  });
  await listener.listen();
  return listener;
}

/** Timers of equal duration fire in order. */
function relay(from: Socket, to: Socket, delayMs: number): void {
  from.on("data", (bytes: Buffer) => setTimeout(() => to.write(bytes), delayMs));
  from.on("close", () => setTimeout(() => to.end(), delayMs));
}
