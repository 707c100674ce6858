import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { StartedRun } from "../../contract/api/common.ts";
import { workflowId } from "../../contract/workflows.ts";
import { failureBody, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { newRunId } from "../../server/new-id.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";
import { waitQuery } from "../../contract/api/common.ts";
import type { ReadStateResult } from "../../contract/workflows/state.ts";
import { stateReport } from "../../server/devices/state-report.ts";
import { addStateRoutes } from "../devices/state-routes.ts";
import { lockWait } from "../../server/plans/lock-waits.ts";
import { loadList, storeList } from "../../graph/documents/stored-list.ts";
import type { ListedOutcomes } from "../../contract/workflows/observation.ts";
import type { GraphStore } from "../../graph/store.ts";
import { readProgress } from "../../server/devices/import/read-progress.ts";

const devices = z.array(z.string().min(1)).optional();
const importSchema = z.strictObject({
  devices,
  mode: z.enum(["record", "preview"]),
  empty: z.enum(["refuse", "allow"]),
});
const driftSchema = z.strictObject({ devices });

const workflowOf = {
  device: workflowId.addDevice,
  inventory: workflowId.addDevices,
  probe: workflowId.probeDevice,
  import: workflowId.importDevices,
  state: workflowId.readState,
  drift: workflowId.checkDrift,
} as const;
const kindSchema = z.enum(["device", "inventory", "probe", "import", "state", "drift"]);

/** Work that ends by itself: imports, drift checks, first contacts; and how each stands. */
export function addRunRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store, temporal } = context;
  addStateRoutes(app, context);

  legacyRoute(app, "POST /v1/imports", {
    role: "operator",
    summary: "Import the running configuration of devices",
    body: importSchema,
    status: 202,
    handle: async ({ body, actor }): Promise<StartedRun> => {
      const found = await findDevices(store, body.devices);
      const submission = newRunId("import");
      const run = workflowId.importDevices(submission);
      const input = {
        submission,
        devices: await storeList(
          store,
          found.map(({ id }) => id),
        ),
        actor,
        mode: body.mode,
        empty: body.empty,
      };
      await temporal.start({ workflow: "importDevices", id: run, input, reuse: "once" });
      return { run };
    },
  });

  legacyRoute(app, "POST /v1/drift-checks", {
    role: "operator",
    summary: "Check devices for drift",
    body: driftSchema,
    status: 202,
    handle: async ({ body, actor }): Promise<StartedRun> => {
      const found = await findDevices(store, body.devices);
      const submission = newRunId("drift");
      const run = workflowId.checkDrift(submission);
      await temporal.start({
        workflow: "checkDrift",
        id: run,
        input: {
          submission,
          devices: await storeList(
            store,
            found.map(({ id }) => id),
          ),
          actor,
        },
        reuse: "once",
      });
      return { run };
    },
  });

  legacyRoute(app, "GET /v1/runs/:kind/:id", {
    role: "viewer",
    summary: "Get the state of a run",
    query: waitQuery,
    handle: async ({ params, query: { wait } }): Promise<RunView<unknown>> => {
      const kind = kindSchema.safeParse(params.kind);
      if (!kind.success) throw notFound("unknown-run", `there are no runs of kind ${params.kind}`);
      const run = workflowOf[kind.data](params.id);
      const view = await askUntil(() => runView(context, run), {
        done: ({ kind }) => kind !== "running",
        waitSeconds: wait,
        signal: context.closing,
      });
      return view.kind === "running"
        ? {
            ...view,
            retrying: await temporal.retrying(run),
            waitsFor: await lockWait(store, run),
            progress: await readProgress(temporal, kind.data, params.id),
          }
        : view;
    },
  });
}

async function runView({ store, temporal }: RequestContext, run: string): Promise<RunView<unknown>> {
  const state = await temporal.state(run);
  if (state === undefined) throw notFound("unknown-run", `there is no run ${run}`);
  switch (state.kind) {
    case "running":
      return { kind: "running", run, retrying: [] };
    case "completed":
      return { kind: "completed", run, result: await resultOf(store, run, state.result) };
    case "failed":
      return { kind: "failed", run, error: failureBody(state.failure) };
  }
}

async function resultOf(store: GraphStore, run: string, result: unknown): Promise<unknown> {
  if (run.startsWith(workflowId.readState(""))) return stateReport(store, result as ReadStateResult);
  const listed = result as Partial<ListedOutcomes<unknown>> | undefined;
  return listed?.outcomes === undefined ? result : { ...listed, outcomes: await loadList(store, listed.outcomes) };
}
