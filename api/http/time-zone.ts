import type { FastifyInstance } from "fastify";
import { readTypedTime } from "../../analysis/calendars/typed-time.ts";
import { TIME_ZONE_HEADER } from "../../contract/api/protocol.ts";

/** Tells clients the team's zone, and gives the query parameter `at` its offset. The route refuses what is no time. */
export function addTimeZone(app: FastifyInstance, zone: string): void {
  app.addHook("onRequest", (request, reply, done) => {
    reply.raw.setHeader(TIME_ZONE_HEADER, zone);
    const query = (request.query ?? {}) as Record<string, unknown>;
    const now = Date.now();
    const typed = query["at"];
    const time = typeof typed === "string" ? readTypedTime(typed, { zone, now, near: { before: now } }) : undefined;
    if (typeof time === "number") query["at"] = new Date(time).toISOString();
    done();
  });
}
