import type { FastifyInstance } from "fastify";
import { startChange } from "../../server/delivery/changes/start-change.ts";
import { pageOf } from "../../server/base/page.ts";
import { getPool, listPools } from "../../server/intent/pools/pool-views.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { coverage } from "../../server/intent/services/coverage.ts";
import { getDefinition, listDefinitions } from "../../server/intent/services/definitions.ts";
import { deviceDiscovery } from "../../server/intent/services/discovery.ts";
import { exportServices } from "../../server/intent/services/lifecycle/export-services.ts";
import { startDiscovery, storedDiscovery } from "../../server/operations/services/discovery-runs.ts";
import { refreshServices, upgradeServices } from "../../server/operations/services/refresh-requests.ts";
import { nodeGroups, selectNodes } from "../../server/intent/services/node-groups.ts";
import { fileEdits } from "../../server/intent/services/overrides/file-edits.ts";
import { serviceForm } from "../../server/operations/services/service-form.ts";
import { putServices, removeService, setPaused } from "../../server/operations/services/service-changes.ts";
import { listServiceNodes } from "../../server/intent/services/service-nodes.ts";
import { getService, listServices } from "../../server/intent/services/service-views.ts";
import { route } from "../http/route.ts";
import { callerOf } from "../identity/caller.ts";
import { withoutLiterals } from "../../server/intent/services/hidden-literals.ts";
import { putOrigins } from "../../server/delivery/commits/put-origins.ts";
import { readsLiterals } from "../../server/delivery/scopes/literal-access.ts";

export function addServiceRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;
  route(app, "GET /v1/services", ({ query }) => listServices(context, query));
  route(app, "GET /v1/services/:service", async ({ params, query, request }) =>
    getService(
      context,
      params.service,
      { ...query, mayExport: await readsLiterals(store, callerOf(request)) },
      { editsOf: (service) => fileEdits(context, service), origins: () => putOrigins(store) },
    ),
  );
  route(app, "GET /v1/services/:service/graph", async ({ params, query }) =>
    pageOf(selectNodes(await listServiceNodes(store, params.service), query), query),
  );
  route(app, "GET /v1/services/:service/node-groups", async ({ params, query }) =>
    pageOf(nodeGroups(await listServiceNodes(store, params.service)), query),
  );
  route(app, "GET /v1/service-form", ({ query, request }) => serviceForm(context, query, callerOf(request)));
  route(app, "POST /v1/services", ({ body, actor }) => putServices(context, body, actor));
  route(app, "POST /v1/services/:service/removal", ({ params, body, actor }) =>
    removeService(context, params.service, body, actor),
  );
  route(app, "POST /v1/services/:service/pause", ({ params, actor }) => setPaused(store, params.service, true, actor));
  route(app, "POST /v1/services/:service/resume", ({ params, actor }) =>
    setPaused(store, params.service, false, actor),
  );
  route(app, "POST /v1/service-refreshes", ({ body, actor }) => refreshServices(context, body, actor));
  route(app, "POST /v1/definitions/:definition/upgrade", ({ params, body, actor }) =>
    upgradeServices(context, params.definition, body, actor),
  );
  route(app, "POST /v1/service-exports", ({ body }) => exportServices(context, body.services));
  route(app, "GET /v1/coverage", ({ query }) => coverage(store, query));

  route(app, "GET /v1/devices/:device/discovery", ({ params, query }) =>
    deviceDiscovery(context, params.device, query),
  );
  route(app, "POST /v1/discoveries", ({ body }) => startDiscovery(context, body));
  route(app, "GET /v1/discoveries/:findings", ({ params }) => storedDiscovery(store, params.findings));

  route(app, "GET /v1/pools", ({ query }) => listPools(context, query));
  route(app, "GET /v1/pools/:pool", ({ params, query }) => getPool(context, params.pool, query));

  route(app, "GET /v1/definitions", ({ query }) => listDefinitions(store, query));
  route(app, "GET /v1/definitions/:definition", async ({ params, query, request }) => {
    const detail = await getDefinition(store, params.definition, query);
    if (await readsLiterals(store, callerOf(request))) return detail;
    return { ...detail, content: await withoutLiterals(context, detail.content) };
  });
  route(app, "POST /v1/definitions/:definition/removal", ({ params: { definition }, body, actor }) =>
    startChange(context, { kind: "remove-definition", definition }, { change: body, actor }),
  );
}
