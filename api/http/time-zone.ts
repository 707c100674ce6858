import type { FastifyInstance } from "fastify";
import { TIME_ZONE_HEADER } from "../../contract/api/protocol.ts";
import { readPastTime } from "../../server/base/read-instant.ts";

/** Tells clients the team's zone, and reads the query parameter `at` in it. */
export function addTimeZone(app: FastifyInstance, zone: string): void {
  app.addHook("onRequest", (_request, reply, done) => {
    reply.raw.setHeader(TIME_ZONE_HEADER, zone);
    done();
  });
  app.addHook("preValidation", (request, _reply, done) => {
    const query = (request.query ?? {}) as Record<string, unknown>;
    const typed = query["at"];
    if (typeof typed === "string") query["at"] = new Date(readPastTime(typed, zone, Date.now())).toISOString();
    done();
  });
}
