/** A pull as a workflow: its start, its step and its stored result. */
import type { StartedRun } from "../../../contract/api/common.ts";
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { PullActivities } from "../../../contract/workflows/pull.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { newRunId } from "../../base/new-id.ts";
import { notFound } from "../../base/request-error.ts";
import { noteProgress } from "../../base/run-progress.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { refuseWithoutSpace } from "../../inventory/disk/new-work.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { decrypted, putEncrypted } from "./pull-documents.ts";
import { pullFiles, pulledDocuments } from "./pull-files.ts";
import { originOf } from "./pull-origin.ts";

const REQUEST = "tenure-pull-request/1";
const RESULT = "tenure-pulled-files/1";

export async function startPull(context: RequestContext, request: PullRequest, actor: string): Promise<StartedRun> {
  const { store, temporal } = context;
  const origin = originOf(store, request, await pulledDocuments(context, request), await store.services());
  if (request.load !== undefined) await findDevices(store, request.load.devices);
  const submission = newRunId("pull");
  const run = workflowId.pullFiles(submission);
  const input = { submission, request: await putEncrypted(store, REQUEST, { ...request, origin }), actor };
  await temporal.start({ workflow: "pullFiles", id: run, input, reuse: "once" });
  return { run };
}

export function pullSteps(context: ServerContext): PullActivities {
  const { store } = context;
  return {
    async computePull({ submission, request, actor }) {
      refuseWithoutSpace(store);
      const pulled = await pullFiles(context, (await stored(store, REQUEST, request)) as PullRequest, {
        actor,
        onProgress: (progress) => {
          noteProgress(context, submission, progress);
        },
      });
      return { files: await putEncrypted(store, RESULT, pulled) };
    },
  };
}

export async function storedPull(store: GraphStore, digest: string): Promise<PulledFiles> {
  return (await stored(store, RESULT, digest)) as PulledFiles;
}

async function stored(store: GraphStore, format: string, digest: string): Promise<unknown> {
  const value = await decrypted(store, format, digest);
  if (value !== undefined) return value;
  throw notFound("unknown-document", `there are no pulled files ${digest}; a prune deletes them`, "repeat the pull");
}
