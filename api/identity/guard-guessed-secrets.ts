/** Keeps the configuration of devices whose secrets are only guessed from agents. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { readInput } from "../../server/base/read-input.ts";
import {
  type NamedSubject,
  requireAcceptedEverywhere,
  requireAcceptedSelection,
  requireAcceptedSubject,
} from "../../server/integrations/agents/guessed-secrets.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";

/** They read all devices, unless the query selects some. */
const FLEET_ROUTES = /^\/v1\/(?:search|query|compliance(?:\/file)?)$/u;

/** Their replies may hold the configuration of any device. No tool of `tenure mcp` calls them. */
const UNSELECTED_ROUTES: ReadonlySet<string> = new Set([
  "/v1/answers/:answer",
  "/v1/diff",
  "/v1/documents/:digest",
  "/v1/runs/:kind/:id",
  "/v1/discoveries/:findings",
  "/v1/pulls/:files",
  "/v1/submissions/:submission/review",
]);

const selection = z.object({
  devices: z.string().optional(),
  selector: z.string().optional(),
  revision: z.number().optional(),
  at: z.string().optional(),
});

export function guardGuessedSecrets(app: FastifyInstance, context: ServerContext): void {
  app.addHook("preHandler", async ({ caller, params, query, routeOptions: { url = "", config } }) => {
    if (caller?.agent === undefined) return;
    await requireAcceptedSubject(context, params as NamedSubject);
    if (UNSELECTED_ROUTES.has(url)) await requireAcceptedEverywhere(context);
    if (config.declaration?.query === undefined || !FLEET_ROUTES.test(url)) return;
    const { devices, selector, ...at } = selection.parse(readInput(config.declaration.query, query, "query"));
    await requireAcceptedSelection(context, devices ?? selector, at);
  });
}
