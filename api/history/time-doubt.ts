import type { FastifyInstance } from "fastify";
import { TIME_DOUBT_HEADER } from "../../contract/api/protocol.ts";
import type { GraphStore } from "../../graph/store.ts";
import { timeDoubt } from "../../server/inventory/history/revision-query.ts";

/** A header, because many routes that take `at` reply with a list or a text. */
export function addTimeDoubtHeader(app: FastifyInstance, store: GraphStore): void {
  app.addHook("onSend", (request, reply, _payload, done) => {
    const { at, revision } = (request.query ?? {}) as Readonly<Record<string, unknown>>;
    if (typeof at !== "string" || revision !== undefined || request.caller === undefined) {
      done();
      return;
    }
    void timeDoubt(store, { at })
      // The route itself reports an invalid or pruned time.
      .catch(() => undefined)
      .then((doubt) => {
        if (doubt !== undefined) reply.header(TIME_DOUBT_HEADER, doubt);
        done();
      });
  });
}
