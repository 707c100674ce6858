/** Keeps the configuration of devices whose secrets are only guessed from agents and viewers. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { readInput } from "../../server/base/read-input.ts";
import {
  type NamedSubject,
  limitedReader,
  requireAcceptedEverywhere,
  requireAcceptedIn,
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

/** They quote no configuration, and the console needs them to show a viewer the device. */
const STATUS_ROUTES = /^\/v1\/devices\/:device(?:\/running\/versions)?$/u;

const selection = z.object({
  devices: z.string().optional(),
  selector: z.string().optional(),
  revision: z.number().optional(),
  at: z.string().optional(),
  detail: z.unknown().optional(),
});

export function guardGuessedSecrets(app: FastifyInstance, context: ServerContext): void {
  app.addHook("preHandler", async ({ caller, params, query, routeOptions: { url = "", config } }) => {
    const reader = limitedReader(caller);
    if (reader === undefined || (reader === "a viewer" && STATUS_ROUTES.test(url))) return;
    await requireAcceptedSubject(context, reader, params as NamedSubject);
    if (reader === "an agent" && UNSELECTED_ROUTES.has(url)) await requireAcceptedEverywhere(context, reader);
    if (config.declaration?.query === undefined || !FLEET_ROUTES.test(url)) return;
    const { devices, selector, detail, ...at } = selection.parse(readInput(config.declaration.query, query, "query"));
    if (reader === "a viewer" && url === "/v1/compliance" && detail === "counts") return;
    await requireAcceptedSelection(context, reader, devices ?? selector, at);
  });
  // The CLI and the console call these routes for other devices too, so a viewer's reply decides.
  app.addHook("onSend", async ({ caller, routeOptions: { url = "" } }, { statusCode }, payload) => {
    if (statusCode < 400 && UNSELECTED_ROUTES.has(url) && limitedReader(caller) === "a viewer")
      await requireAcceptedIn(context, "a viewer", String(payload));
    return payload;
  });
}
