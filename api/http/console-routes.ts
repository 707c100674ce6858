/** Serves the console's files. They hold no data, so they need no credential. */
import { join } from "node:path";
import fastifyStatic from "@fastify/static";
import type { FastifyInstance } from "fastify";
import { packageRoot } from "../../runtime/package-root.ts";
import { route } from "./route.ts";

const HEADERS = {
  "content-security-policy": [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
  ].join("; "),
  "cross-origin-opener-policy": "same-origin",
  "referrer-policy": "same-origin",
  "x-content-type-options": "nosniff",
};

export function addConsoleRoutes(app: FastifyInstance): void {
  void app.register(fastifyStatic, { root: join(packageRoot, "dist", "console"), serve: false, acceptRanges: false });

  route(app, "GET /", ({ reply }) => reply.redirect("/console/"));
  route(app, "GET /console", ({ reply }) => reply.redirect("/console/"));
  route(app, "GET /console/*", ({ params: { "*": file }, reply }) =>
    reply.headers(HEADERS).sendFile(/^assets\/\w+\.\w+$/u.test(file) ? file : "index.html"),
  );
}
