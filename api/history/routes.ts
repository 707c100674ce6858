import type { FastifyInstance } from "fastify";
import { blame, childNodes } from "../../server/intent/history/blame.ts";
import { configurationText } from "../../server/inventory/history/desired-configuration.ts";
import { diffRevisions } from "../../server/intent/history/diff-revisions.ts";
import { listRevisions, nodeHistory, subtreeHistory } from "../../server/intent/history/list-history.ts";
import { type MaintenanceOptions, MaintenanceRuns } from "../../server/operations/history/maintenance.ts";
import { checkWithKeys } from "../../server/operations/secrets/missing-keys.ts";
import { pageOf } from "../../server/base/page.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { readsLiterals } from "../../server/delivery/scopes/literal-access.ts";
import { exportSecrets } from "../../server/inventory/secrets/export-secrets.ts";
import { auditBeforeReply } from "../identity/audit-requests.ts";
import { callerOf } from "../identity/caller.ts";
import { readPastTime } from "../../server/base/read-instant.ts";
import { route } from "../http/route.ts";
import { shownDocument } from "../../server/intent/history/shown-document.ts";
import { redactedBlame, redactedHistory } from "../../server/integrations/agents/redact-nodes.ts";
import type { RequestOutcomes } from "../../server/operations/system/request-outcomes.ts";

export function addHistoryRoutes(
  app: FastifyInstance,
  context: RequestContext,
  outcomes: RequestOutcomes,
  options: MaintenanceOptions,
): void {
  const { store } = context;
  const maintenance = new MaintenanceRuns(context, options);
  outcomes.follow("upkeep", (id) => maintenance.view(id, 0));

  route(app, "GET /v1/devices/:device/config", ({ params, query, reply }) => {
    if (query.as === "xml") reply.type("application/xml; charset=utf-8");
    if (query.as === "tree" || query.as === "cli") reply.type("text/plain; charset=utf-8");
    return configurationText(context, params.device, query);
  });
  route(app, "POST /v1/devices/:device/secret-export", async ({ params, body, request }) => {
    const at = body.at && new Date(readPastTime(body.at, context.timeZone, Date.now())).toISOString();
    const exported = await exportSecrets(context, params.device, { ...body, at });
    const { name, version, revision } = exported;
    const detail = version === undefined ? `desired state at revision ${revision}` : `running version ${version}`;
    await auditBeforeReply(request, store.audit, { subject: name, detail });
    return exported;
  });
  route(app, "GET /v1/devices/:device/blame", async ({ params, query, request }) => {
    const lines = await blame(context, params.device, query);
    return callerOf(request).agent === undefined ? lines : redactedBlame(context, params.device, lines);
  });
  route(app, "GET /v1/devices/:device/history", async ({ params, query, request }) => {
    const read = query.subtree === "true" ? subtreeHistory : nodeHistory;
    const lines = await read(context, params.device, query.path);
    return callerOf(request).agent === undefined ? lines : redactedHistory(context, params.device, lines);
  });
  route(app, "GET /v1/devices/:device/tree", async ({ params, query }) =>
    pageOf(await childNodes(context, params.device, query.path), query),
  );
  route(app, "GET /v1/revisions", ({ query }) => listRevisions(context, query));
  route(app, "GET /v1/diff", async ({ query, request }) =>
    diffRevisions(context, query, await readsLiterals(store, callerOf(request))),
  );
  route(app, "GET /v1/documents/:digest", async ({ params: { digest }, request }) =>
    shownDocument(context, digest, await readsLiterals(store, callerOf(request))),
  );
  route(app, "GET /v1/check", async () => ({ findings: await checkWithKeys(store) }));
  route(app, "POST /v1/history/prune", ({ body, actor }) => maintenance.prune(body, actor));
  route(app, "POST /v1/backups", ({ body }) => maintenance.backup(body.folder));
  route(app, "GET /v1/runs/upkeep/:id", ({ params, query }) => maintenance.view(params.id, query.wait));
}
