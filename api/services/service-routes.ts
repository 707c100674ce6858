import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type {
  DefinitionDetail,
  DefinitionView,
  ServiceDetail,
  ServiceView,
} from "../../contract/api/services/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { SubmissionDocument } from "../../contract/documents.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { type ChangeServiceResult, workflowId } from "../../contract/workflows.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { PAUSED } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { compareText } from "../../model/compare-text.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { RequestError, failureBody, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { planOfSubmission } from "../../server/new-id.ts";
import { planDetail } from "../../server/plans/plan-detail.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";
import { waitQuery } from "../../contract/api/common.ts";
import { revisionQuery, revisionOf } from "../../server/history/revision-query.ts";
import { changeOptionsShape } from "../../contract/api/changes/requests.ts";
import { startChange } from "../../server/changes/start-change.ts";
import { conditionLine } from "../../server/conditions.ts";
import { deviceNames } from "../../server/devices/device-views.ts";
import { serviceView } from "../../server/services/service-views.ts";
import { lockWait } from "../../server/plans/lock-waits.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { readProgress } from "../../server/devices/import/read-progress.ts";

const putSchema = z
  .strictObject({
    files: z.array(z.strictObject({ name: z.string().min(1), text: z.string(), directory: z.string().optional() })),
    directories: z.array(z.string().min(1)).optional(),
    prune: z.boolean().optional(),
    ...changeOptionsShape,
  })
  .refine(({ files, prune }) => files.length > 0 || prune === true, { path: ["files"], error: "at least one file" });
const removeSchema = z.strictObject(changeOptionsShape);

export function addServiceRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/services", {
    role: "viewer",
    summary: "List services",
    query: revisionQuery,
    handle: async ({ query }): Promise<readonly ServiceView[]> => {
      const revision = await revisionOf(store, query);
      const names = await deviceNames(store);
      const when = await whenOf(store, revision);
      return (await store.services({ revision })).map((service) => serviceView(service, names, when));
    },
  });

  legacyRoute(app, "GET /v1/services/:service", {
    role: "viewer",
    summary: "Get a service",
    query: revisionQuery,
    handle: async ({ params, query }): Promise<ServiceDetail> => {
      const name = params.service;
      const revision = await revisionOf(store, query);
      const service = await store.service(name, { revision });
      if (service === undefined) throw unknownService(name);
      const names = await deviceNames(store);
      const links = await store.linksOf(name, { revision });
      const when = await whenOf(store, revision);
      const conditions = when === "now" ? await store.conditions({ kind: "service", name }) : [];
      const view = serviceView(service, names, when);
      return {
        ...view,
        conditions: [...conditions.map(conditionLine), ...(when === "now" ? await waitingLines(store, view) : [])],
        origin: service.details?.origin,
        parameters: JSON.parse(service.parameters) as unknown,
        links: links
          .map(({ device, path, relation, value, scope, onRemove, absent, insert }) => ({
            device: names.get(device) ?? device,
            path,
            relation,
            value,
            scope,
            onRemove,
            absent,
            insert,
          }))
          .sort((a, b) => compareText(a.device, b.device) || compareText(a.path, b.path)),
      };
    },
  });

  legacyRoute(app, "POST /v1/services", {
    role: "operator",
    summary: "Submit service definitions and instances",
    body: putSchema,
    status: 202,
    handle: async ({ actor, body: { files, directories, prune, ...change } }): Promise<StartedSubmission> => {
      const warnings = refuseUnreadable(files);
      const document: SubmissionDocument = { format: "tenure-submission/1", files, directories, prune };
      const digest = await store.documents.put(canonicalJson(document));
      const started = await startChange(context, { kind: "put", document: digest }, { change, actor });
      return warnings.length === 0 ? started : { ...started, warnings };
    },
  });

  legacyRoute(app, "POST /v1/services/:service/removal", {
    role: "operator",
    summary: "Plan the removal of a service",
    body: removeSchema,
    status: 202,
    handle: async ({ params, actor, body: change }): Promise<StartedSubmission> => {
      const name = params.service;
      if ((await store.service(name)) === undefined) throw unknownService(name);
      return startChange(context, { kind: "remove", service: name }, { change, actor });
    },
  });

  legacyRoute(app, "POST /v1/services/:service/pause", {
    role: "operator",
    summary: "Pause a service",
    handle: async ({ params, actor }) => setPaused(store, params.service, { paused: "paused", actor }),
  });
  legacyRoute(app, "POST /v1/services/:service/resume", {
    role: "operator",
    summary: "Resume a service",
    handle: async ({ params, actor }) => setPaused(store, params.service, { paused: "active", actor }),
  });

  legacyRoute(app, "GET /v1/definitions", {
    role: "viewer",
    summary: "List service definitions",
    query: revisionQuery,
    handle: async ({ query }): Promise<readonly DefinitionView[]> =>
      store.definitions({ revision: await revisionOf(store, query) }),
  });

  legacyRoute(app, "GET /v1/definitions/:definition", {
    role: "viewer",
    summary: "Get a service definition",
    query: revisionQuery,
    handle: async ({ params, query }): Promise<DefinitionDetail> => {
      const name = params.definition;
      const revision = await revisionOf(store, query);
      const found = (await store.definitions({ revision })).find((definition) => definition.name === name);
      if (found === undefined)
        throw notFound(
          "unknown-definition",
          `there is no definition ${name}`,
          "tenure definition list shows the names",
        );
      return { ...found, content: JSON.parse(await store.documents.getText(found.document)) as unknown };
    },
  });

  legacyRoute(app, "POST /v1/definitions/:definition/removal", {
    role: "operator",
    summary: "Remove a service definition that no instance uses",
    body: z.strictObject({ mode: z.enum(["preview", "record"]) }),
    status: 202,
    handle: ({ params: { definition }, actor, body: change }): Promise<StartedSubmission> =>
      startChange(context, { kind: "remove-definition", definition }, { change, actor }),
  });

  legacyRoute(app, "GET /v1/submissions/:submission", {
    role: "viewer",
    summary: "Get the state of a submission",
    query: waitQuery,
    handle: async ({ params, query: { wait } }): Promise<SubmissionView> => {
      const submission = params.submission;
      const view = await askUntil(() => submissionView(context, submission), {
        done: ({ kind }) => kind !== "running",
        waitSeconds: wait,
        signal: context.closing,
      });
      if (view.kind !== "running") return view;
      // A plan is a child of the change that it is made for, and stands alone when it is of drift.
      const change = await context.temporal.retrying(workflowId.changeService(submission));
      const retrying = change.length > 0 ? change : await context.temporal.retrying(workflowId.planAndApply(view.plan));
      const progress = await readProgress(context.temporal, "plan", view.plan);
      return { ...view, retrying, progress, waitsFor: await lockWait(store, workflowId.changeService(submission)) };
    },
  });
}

async function waitingLines(
  store: GraphStore,
  { waiting = [], revision }: ServiceView,
): Promise<ServiceDetail["conditions"]> {
  if (waiting.length === 0) return [];
  const time = (await store.revision(revision))?.time ?? "";
  return waiting.map((each) => ({
    ...each,
    message: `${each.source}, ${each.path}: on ${each.device}: ${each.message}`,
    revision,
    describes: "current",
    time,
  }));
}

/** Conditions and pauses are of now: an earlier revision is shown without them. */
async function whenOf(store: GraphStore, revision: number): Promise<"now" | "then"> {
  return revision === (await store.currentRevision()) ? "now" : "then";
}

/** A pause is no revision: what is desired stays, and an earlier revision is shown as it was. */
async function setPaused(
  store: GraphStore,
  name: string,
  { paused, actor }: { readonly paused: "paused" | "active"; readonly actor: string },
): Promise<ServiceView> {
  const service = await store.service(name);
  if (service === undefined) throw unknownService(name);
  if (service.paused !== (paused === "paused")) {
    await store.recordCondition({
      subject: { kind: "service", name },
      type: PAUSED,
      status: paused === "paused" ? "true" : "false",
      reason: "Asked",
      message: `${paused === "paused" ? "paused" : "resumed"} by ${actor}`,
      path: undefined,
      revision: undefined,
      observation: undefined,
    });
  }
  return { ...serviceView(service, await deviceNames(store)), paused };
}

function unknownService(name: string): RequestError {
  return notFound("unknown-service", `there is no service ${name}`, "tenure service list shows the names");
}

/** What can be said of the text alone is said at once, with file:line:column, before anything is stored or started. */
function refuseUnreadable(files: SubmissionDocument["files"]): readonly Diagnostic[] {
  const read = readSubmission(files);
  if (read.kind === "error") {
    throw new RequestError(400, {
      code: "Refused",
      message: `the submission is invalid; nothing was written`,
      diagnostics: read.diagnostics,
    });
  }
  return read.warnings;
}

/** The plan as soon as the journal has it; until then, how the workflow that makes it stands. */
async function submissionView(context: RequestContext, submission: string): Promise<SubmissionView> {
  const { store, temporal } = context;
  const plan = planOfSubmission(submission);
  if (plan === undefined) throw notFound("unknown-submission", `invalid submission id ${submission}`);
  const stands = await store.plan(plan);
  if (stands !== undefined && stands.state !== PlanState.planning)
    return { kind: "planned", submission, plan: await planDetail(context, stands) };
  const state =
    (await temporal.state(workflowId.changeService(submission))) ??
    (await temporal.state(workflowId.planAndApply(plan)));
  if (state === undefined) throw notFound("unknown-submission", `there is no submission ${submission}`);
  switch (state.kind) {
    case "running":
      return { kind: "running", submission, plan, retrying: [] };
    case "failed":
      return { kind: "failed", submission, plan, error: failureBody(state.failure) };
    case "completed":
      return completedView(state.result as Partial<ChangeServiceResult>, { submission, plan });
  }
}

function completedView(
  { proposal, revision }: Partial<ChangeServiceResult>,
  ids: { readonly submission: string; readonly plan: string },
): SubmissionView {
  // A plan that ended is in the journal; a workflow that ended without one only compiled.
  if (proposal !== undefined) return { kind: "compiled", submission: ids.submission, proposal, revision };
  return {
    kind: "failed",
    ...ids,
    error: { code: "Internal", message: `plan ${ids.plan} ended before it was recorded; repeat the command` },
  };
}
