import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { DeviceRequests, PlanDetail, PlanProgressView, PlanSummary } from "../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { must, readObservation, treeOfContent } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import { operationsFromDocuments } from "../../plan/documents/operation-json.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import { PROTOCOL_FORMS, type PlannedOperations, writeInProtocol } from "../../plan/render/protocol-form.ts";
import { badRequest, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { addDecisionRoutes } from "./decision-routes.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { findPlan } from "../../server/plans/find-plan.ts";
import { planDetail, planLine } from "../../server/plans/plan-detail.ts";
import { readHeader, readSection } from "../../server/plans/plan-document.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";
import { waitQuery } from "../../contract/api/common.ts";
import { startPlan } from "../../server/plans/start-plan.ts";
import { addFollowUpRoutes } from "./follow-up-routes.ts";
import { progressOf } from "../../server/plans/plan-progress.ts";
import { permissionsShape } from "../../contract/api/changes/requests.ts";
import { permissionsOf } from "../../server/changes/start-change.ts";
import { storeList } from "../../graph/documents/stored-list.ts";
import type { PlanView } from "../../graph/reads.ts";
import { filterPlans, planFilterSchema } from "../../server/plans/plan-filter.ts";

const createSchema = z.strictObject({
  devices: z.array(z.string().min(1)).optional(),
  direction: z.enum(["enforce", "accept"]),
  paths: z.array(z.string().startsWith("/", "an instance path")).optional(),
  policy: z.enum(["all-or-nothing", "per-device"]).optional(),
  ...permissionsShape,
});
const watchSchema = waitQuery.extend({ after: z.string().optional() });

export function addPlanRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/plans", {
    role: "viewer",
    summary: "List plans",
    query: planFilterSchema,
    handle: async ({ query }): Promise<readonly PlanSummary[]> =>
      Promise.all((await filterPlans(store, query)).map((plan) => planLine(context, plan))),
  });

  legacyRoute(app, "POST /v1/plans", {
    role: "operator",
    summary: "Create a plan that enforces desired state or accepts drift",
    body: createSchema,
    status: 202,
    handle: async ({ body, actor }): Promise<StartedSubmission> => startDriftPlan(context, body, actor),
  });

  /** With `after=STATE&wait=SECONDS` the answer comes when the plan has left that state. */
  legacyRoute(app, "GET /v1/plans/:plan", {
    role: "viewer",
    summary: "Get a plan, or wait for its next state",
    query: watchSchema,
    handle: async ({ params, query }): Promise<PlanDetail> =>
      planDetail(context, await watchPlan(context, params.plan, query)),
  });

  legacyRoute(app, "GET /v1/plans/:plan/progress", {
    role: "viewer",
    summary: "Get the progress of a plan by device",
    query: watchSchema,
    handle: async ({ params, query }): Promise<PlanProgressView> =>
      progressOf(context, await watchPlan(context, params.plan, query)),
  });

  /** How the plan reads in a protocol: netconf, restconf or gnmi. */
  legacyRoute(app, "GET /v1/plans/:plan/as/:form", {
    role: "viewer",
    summary: "Render a plan as NETCONF, RESTCONF or gNMI requests",
    handle: async ({ params }): Promise<readonly DeviceRequests[]> => {
      const { plan } = await findPlan(store, params.plan);
      const named = params.form;
      const form = PROTOCOL_FORMS.find((each) => each === named);
      if (form === undefined)
        throw notFound("unknown-form", `unknown format ${named}; expected one of ${PROTOCOL_FORMS.join(", ")}`);
      const header = await readHeader(store, plan.digest);
      if (header.scope.kind === "host")
        throw badRequest(
          `plan ${plan.plan} exports a goal file for host ${header.scope.host} and has no protocol request`,
        );
      return Promise.all(
        Object.entries(header.sections).map(async ([name, digest]) => {
          const planned = {
            ...(await plannedOperations(context, digest)),
            patchId: `${plan.plan}/${name}`,
            target: name,
          };
          const written = writeInProtocol(form, planned);
          return written.kind === "ok"
            ? { name, ...written.value, problems: [] }
            : { name, requests: [], wholeLists: [], problems: written.diagnostics };
        }),
      );
    },
  });

  legacyRoute(app, "GET /v1/plans/:plan/observations/:device", {
    role: "viewer",
    summary: "Get the running configuration that a plan is based on",
    handle: async ({ params, reply }) => {
      const { plan } = await findPlan(store, params.plan);
      const name = params.device;
      const header = await readHeader(store, plan.digest);
      const digest = header.sections[name];
      if (digest === undefined) throw notFound("unknown-device", `plan ${plan.plan} does not include device ${name}`);
      const content = await observedContent(store, await readSection(store, digest));
      return reply.type("application/json; charset=utf-8").send(content);
    },
  });

  addDecisionRoutes(app, context);
  addFollowUpRoutes(app, context);
}

function watchPlan(
  { store, closing }: RequestContext,
  plan: string,
  { wait, after }: z.infer<typeof watchSchema>,
): Promise<PlanView> {
  return askUntil(() => findPlan(store, plan), {
    done: ({ state }) => state !== after,
    waitSeconds: wait,
    signal: closing,
  });
}

async function startDriftPlan(
  context: RequestContext,
  body: z.infer<typeof createSchema>,
  actor: string,
): Promise<StartedSubmission> {
  const { store } = context;
  if (body.direction === "accept" && body.policy === "per-device")
    throw badRequest("--direction accept cannot be combined with --policy per-device");
  const found = await findDevices(store, body.devices);
  const policy = body.policy ?? "per-device";
  return startPlan(context, {
    actor,
    source: {
      kind: "drift",
      direction: body.direction,
      devices: await storeList(
        store,
        found.map(({ id }) => id),
      ),
      paths: [...(body.paths ?? [])].sort(),
    },
    options: { policy, includeDrift: "leave", ...permissionsOf(body) },
  });
}

async function plannedOperations(
  { store, schemas }: RequestContext,
  digest: string,
): Promise<Pick<PlannedOperations, "observed" | "operations">> {
  const section = await readSection(store, digest);
  const schema = await schemas.get(section.moduleSet);
  return {
    observed: treeOfContent(schema, await observedContent(store, section)),
    operations: must("plan section", operationsFromDocuments(schema, section.operations)),
  };
}

/** What was read of the device when the plan was made. */
async function observedContent(store: GraphStore, section: PlanSection): Promise<string> {
  const read = (document: string) => store.documents.getText(document);
  return read((await readObservation(read, section.observation)).content);
}
