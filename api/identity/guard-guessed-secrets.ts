/** Keeps the configuration of devices whose secrets are only guessed from agents. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { readInput } from "../../server/base/read-input.ts";
import {
  type NamedSubject,
  requireAcceptedSelection,
  requireAcceptedSubject,
} from "../../server/integrations/agents/guessed-secrets.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";

/** They read all devices, unless the query selects some. */
const FLEET_ROUTES = /^\/v1\/(?:search|query|compliance(?:\/file)?)$/u;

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
    if (config.declaration?.query === undefined || !FLEET_ROUTES.test(url)) return;
    const { devices, selector, ...at } = selection.parse(readInput(config.declaration.query, query, "query"));
    await requireAcceptedSelection(context, devices ?? selector, at);
  });
}
