import type { FastifyInstance } from "fastify";
import { VERSION_HEADER } from "../../contract/api/protocol.ts";

/** Add it before any hook that refuses a request. */
export function addVersionHeader(app: FastifyInstance, version: string): void {
  app.addHook("onRequest", (_request, reply, done) => {
    reply.raw.setHeader(VERSION_HEADER, version);
    done();
  });
}
