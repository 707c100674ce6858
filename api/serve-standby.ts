/** The API's addresses while the server does not lead: the probes work, and every other request is declined. */
import Fastify from "fastify";
import type { Logger } from "pino";
import type { ApiErrorBody } from "../contract/api/common.ts";
import { EPOCH_HEADER, NO_EPOCH } from "../contract/api/protocol.ts";
import { newApiToken, writeApiAccess } from "../runtime/api/api-access.ts";
import { packageVersion } from "../runtime/package-version.ts";
import type { Monitor } from "../server/base/background/monitor.ts";
import { decline } from "./http/leader-gate.ts";
import type { ListenSettings } from "./http/network-listener.ts";
import { addVersionHeader } from "./http/version-header.ts";
import { type ServedApi, listenOn } from "./serve-api.ts";
import { addMonitoringRoutes } from "./system/monitoring-routes.ts";

export interface StandbyApiOptions {
  readonly dataFolder: string;
  readonly listen: ListenSettings;
  readonly monitor: Monitor;
  readonly logger: Logger;
  readonly refusal: () => Promise<ApiErrorBody>;
}

export async function serveStandby(options: StandbyApiOptions): Promise<ServedApi> {
  const app = Fastify({ forceCloseConnections: "idle", return503OnClosing: false });
  addVersionHeader(app, packageVersion());
  app.addHook("onRequest", async ({ routeOptions: { url } }, reply) => {
    // No connection is kept: it would break when this listener makes way for the leader's.
    reply.header("connection", "close").header(EPOCH_HEADER, NO_EPOCH);
    // A standby cannot check tokens, so its metrics are served on the monitoring port only.
    return url === "/healthz" || url === "/readyz" ? undefined : decline(reply, await options.refusal());
  });
  addMonitoringRoutes(app, options.monitor, options.logger);
  const served = await listenOn(app, options.listen);
  await writeApiAccess(options.dataFolder, { address: served.local, token: newApiToken() });
  return {
    address: served.address,
    async close() {
      const force = setTimeout(() => {
        app.server.closeAllConnections();
      }, 1000);
      await served.close();
      clearTimeout(force);
    },
  };
}
