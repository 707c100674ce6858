/** Lets the store start before its graph: calls of the graph wait, and callers that must not wait can ask first. */
import { errorMessage } from "../../runtime/error-message.ts";
import { StoreError } from "../store-error.ts";
import type { GraphDatabase } from "./graph-database.ts";

export interface GraphAvailability {
  /** Settles when the graph has caught up with the journal after the start. Errors: `graph-ahead`, `already-open`. */
  readonly opened: Promise<void>;
  /** False while reads wait for the graph to be opened or rebuilt. */
  isAvailable(): boolean;
  /** Waits at most so long for that to end. */
  availableWithin(ms: number): Promise<boolean>;
  /** The same. Error: `graph-unavailable`. */
  requireWithin(ms: number): Promise<void>;
}

export function whileOpening(opening: Promise<GraphDatabase>): {
  readonly graph: GraphDatabase;
  readonly availability: GraphAvailability;
} {
  let open: GraphDatabase | undefined;
  const opened = opening.then((database) => {
    open = database;
  });
  const settled = opened.catch(() => undefined);
  // The refusal ends the server. A step that waited is not at fault, and is retried after the next start.
  const database = async (): Promise<GraphDatabase> =>
    open ??
    opening.catch((error: unknown) => {
      throw new StoreError("stopped", `the graph cannot be opened: ${errorMessage(error)}`, {}, error);
    });
  const outage = (): Promise<unknown> | undefined => (open === undefined ? settled : open.outage());
  const isAvailable = (): boolean => outage() === undefined;

  async function availableWithin(ms: number): Promise<boolean> {
    const ended = outage();
    if (ended === undefined) return true;
    let timer: NodeJS.Timeout | undefined;
    await Promise.race([ended, new Promise((resolve) => (timer = setTimeout(resolve, ms)))]);
    clearTimeout(timer);
    return isAvailable();
  }

  return {
    graph: {
      read: async (statement, parameters) => (await database()).read(statement, parameters),
      catalog: async () => (await database()).catalog(),
      apply: async (...records) => (await database()).apply(...records),
      rebuild: async (...request) => (await database()).rebuild(...request),
      outage,
      async close() {
        await settled;
        await open?.close();
      },
    },
    availability: {
      opened,
      isAvailable,
      availableWithin,
      async requireWithin(ms) {
        if (await availableWithin(ms)) return;
        throw new StoreError("graph-unavailable", "the server is opening or rebuilding its graph database");
      },
    },
  };
}
