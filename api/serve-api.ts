import { hostname } from "node:os";
import type { FastifyInstance } from "fastify";
import { newApiToken, writeApiAccess } from "../runtime/api/api-access.ts";
import { type ApiOptions, createApi } from "./create-api.ts";
import { type ListenSettings, listenOnNetwork } from "./http/network-listener.ts";

export interface ServeOptions extends Omit<ApiOptions, "token"> {
  /** Default: a free port on loopback. */
  readonly listen?: ListenSettings;
}

export interface ServedApi {
  /** The URL of the configured listener. */
  readonly address: string;
  readonly close: () => Promise<void>;
}

const LOCAL: ListenSettings = { host: "127.0.0.1", port: 0, tls: undefined };

/** Also writes a loopback address and a new token to the data directory, for the commands on this machine. */
export async function serveApi({ listen = LOCAL, ...options }: ServeOptions): Promise<ServedApi> {
  const token = newApiToken();
  const app = createApi({ ...options, token });
  const { local, address, close } = await listenOn(app, listen);
  const { paths, claim } = options.context.store;
  await writeApiAccess(paths.folder, { address: local, token });
  // A data directory has no epoch. The address in a database is read on other machines.
  await options.context.store.announce(
    claim.epoch === 0 ? local : address.replace(/(?<=\/\/)(0\.0\.0\.0|\[::\])/u, hostname()),
  );
  options.logger.info({ address }, "the API is listening");
  return { address, close };
}

/** Listens as configured, and on a `local` address if that is not plain HTTP on loopback. */
export async function listenOn(
  app: FastifyInstance,
  listen: ListenSettings,
): Promise<ServedApi & { readonly local: string }> {
  const isLocal = listen.host === LOCAL.host && listen.tls === undefined;
  await app.ready();
  const network = isLocal ? undefined : await listenOnNetwork(listen, app.routing.bind(app));
  const local = await app.listen({ host: LOCAL.host, port: isLocal ? listen.port : 0 });
  return {
    local,
    address: network?.address ?? local,
    close: async () => {
      await Promise.all([app.close(), network?.close()]);
    },
  };
}
