import type { Logger } from "pino";
import { isRepair } from "../../../graph/start/graph-database.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { checkBasis } from "../../../services/ownership/basis.ts";

/** The server's store refuses a revision whose basis has changed, and logs its repairs. */
export async function openServerStore(options: Parameters<typeof openStore>[0], logger: Logger): Promise<GraphStore> {
  const store = await openStore({
    ...options,
    checkBasis,
    recordsLosses: true,
    report: (event) => {
      if (isRepair(event)) logger.warn({ event }, "the graph was repaired");
      else logger.debug({ event }, "graph maintenance");
    },
  });
  logger.info({ opening: store.opening }, "the journal is open");
  return store;
}
