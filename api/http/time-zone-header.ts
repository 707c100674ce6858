import type { FastifyInstance } from "fastify";
import { TIME_ZONE_HEADER } from "../../contract/api/protocol.ts";

export function addTimeZoneHeader(app: FastifyInstance, zone: string): void {
  app.addHook("onRequest", (_request, reply, done) => {
    reply.raw.setHeader(TIME_ZONE_HEADER, zone);
    done();
  });
}
