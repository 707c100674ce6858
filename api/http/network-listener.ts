/** The API's listener for other machines. Commands on the server's machine keep their own listener on loopback. */
import { once } from "node:events";
import { type RequestListener, createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { formatAddress } from "../../contract/device-reference.ts";
import { answerBadHttp } from "./malformed-requests.ts";

export interface ListenSettings {
  readonly host: string;
  readonly port: number;
  /** PEM texts. */
  readonly tls: { readonly cert: string; readonly key: string } | undefined;
}

export interface NetworkListener {
  readonly address: string;
  close(): Promise<void>;
}

/** Longer than the idle time-out of common proxies, as in Fastify. */
const KEEP_ALIVE_MS = 72_000;
const CLOSE_GRACE_MS = 5000;

export async function listenOnNetwork(
  { host, port, tls }: ListenSettings,
  handle: RequestListener,
): Promise<NetworkListener> {
  const server = tls === undefined ? createServer(handle) : createTlsServer(tls, handle);
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  server.on("clientError", answerBadHttp);
  await once(server.listen({ host, port }), "listening");
  const bound = formatAddress({ host, port: (server.address() as AddressInfo).port });
  return {
    address: `${tls === undefined ? "http" : "https"}://${bound}`,
    close: async () => {
      const force = setTimeout(() => {
        server.closeAllConnections();
      }, CLOSE_GRACE_MS);
      await once(server.close(), "close");
      clearTimeout(force);
    },
  };
}
