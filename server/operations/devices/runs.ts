/** Starts imports, drift checks and state reads, and reports the state of any run on devices. */
import type { StartedRun } from "../../../contract/api/common.ts";
import type { ImportRequest, StateRequest } from "../../../contract/api/devices/requests.ts";
import { type RunKind, runResults } from "../../../contract/api/devices/run-results.ts";
import type { DeviceRun } from "../../../contract/api/system/runs.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { ListedOutcomes } from "../../../contract/workflows/observation.ts";
import type { ReadStateResult, StateQuery } from "../../../contract/workflows/state.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { askUntil } from "../../base/long-poll.ts";
import { newRunId } from "../../base/new-id.ts";
import { lockWait } from "../../delivery/plans/lock-waits.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { badRequest, failureBody, notFound } from "../../base/request-error.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { readProgress } from "../../inventory/devices/import/read-progress.ts";
import { stateReport } from "../../inventory/devices/state-report.ts";
import { notedProgress } from "../../base/run-progress.ts";
import { execResult } from "./exec.ts";

export async function startImport(
  { store, temporal }: RequestContext,
  request: ImportRequest,
  actor: string,
): Promise<StartedRun> {
  const devices = await storeList(store, await deviceIds(store, request.devices));
  const submission = newRunId("import");
  const run = workflowId.importDevices(submission);
  const input = { submission, devices, actor, mode: request.mode, empty: request.empty, desired: request.desired };
  await temporal.start({ workflow: "importDevices", id: run, input, reuse: "once" });
  return { run };
}

export async function startDriftCheck(
  { store, temporal }: RequestContext,
  names: readonly string[] | undefined,
  actor: string,
): Promise<StartedRun> {
  const devices = await storeList(store, await deviceIds(store, names));
  const submission = newRunId("drift");
  const run = workflowId.checkDrift(submission);
  await temporal.start({ workflow: "checkDrift", id: run, input: { submission, devices, actor }, reuse: "once" });
  return { run };
}

export async function startStateRead(
  { store, temporal }: RequestContext,
  { devices, ...query }: StateRequest & StateQuery,
): Promise<StartedRun> {
  const named = await deviceIds(store, devices);
  const ids = query.service === undefined ? named : await targetsAmong(store, query.service, named);
  const submission = newRunId("state");
  const run = workflowId.readState(submission);
  const input = { submission, query, devices: await storeList(store, ids) };
  await temporal.start({ workflow: "readState", id: run, input, reuse: "once" });
  return { run };
}

/** The snapshot has the id of its run. */
export async function startSnapshot(
  context: RequestContext,
  { devices }: Pick<StateRequest, "devices">,
): Promise<StartedRun & { readonly snapshot: string }> {
  const { run } = await startStateRead(context, { devices, tables: true });
  return { run, snapshot: run.slice(run.indexOf("/") + 1) };
}

async function deviceIds(store: GraphStore, names: readonly string[] | undefined): Promise<readonly string[]> {
  return (await findDevices(store, names)).map(({ id }) => id);
}

async function targetsAmong(store: GraphStore, name: string, devices: readonly string[]): Promise<readonly string[]> {
  const service = await store.service(name);
  if (service === undefined) throw notFound("unknown-service", `there is no service ${name}`);
  const targets = devices.filter((id) => service.targets.includes(id));
  if (targets.length === 0) throw badRequest(`service ${name} targets none of these devices`);
  return targets;
}

export async function getRun(
  context: RequestContext,
  { kind, id }: { readonly kind: string; readonly id: string },
  waitSeconds: number,
): Promise<DeviceRun> {
  const { store, temporal, closing } = context;
  if (!isRunKind(kind)) throw notFound("unknown-run", `there are no runs of kind ${kind}`);
  const run = `${kind}/${id}`;
  const state = await askUntil(() => temporal.state(run), {
    done: (now) => now?.kind !== "running",
    waitSeconds,
    signal: closing,
  });
  if (state === undefined) throw notFound("unknown-run", `there is no run ${run}`);
  if (state.kind === "failed") return { kind: "failed", run, error: failureBody(state.failure) };
  if (state.kind === "completed")
    return { kind: "completed", run, runKind: kind, result: await resultOf(store, kind, state.result) } as DeviceRun;
  return {
    kind: "running",
    run,
    retrying: await temporal.retrying(run),
    waitsFor: await lockWait(store, run),
    progress:
      kind === "discovery" || kind === "pull"
        ? notedProgress(context, id)
        : await readProgress(temporal, kind === "exec" ? "state" : kind, id),
  };
}

function isRunKind(kind: string): kind is RunKind {
  return Object.hasOwn(runResults, kind);
}

async function resultOf(store: GraphStore, kind: RunKind, result: unknown): Promise<unknown> {
  if (kind === "state") return stateReport(store, result as ReadStateResult);
  if (kind === "exec") return execResult(store, result as ReadStateResult);
  if (kind !== "import" && kind !== "drift" && kind !== "discovery") return result;
  return { outcomes: await loadList(store, (result as ListedOutcomes<unknown>).outcomes) };
}
