/** The settings and the build that workers must share with the server. */
import type { WorkerSettings } from "../../../contract/api/workers/views.ts";
import { THIS_BUILD } from "../../../runtime/build-id.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError } from "../../base/request-error.ts";

export async function settingsForWorkers(
  { store, temporal, scope }: RequestContext,
  { providers, payloadKey }: Pick<WorkerSettings, "providers" | "payloadKey">,
): Promise<WorkerSettings> {
  const { keyId } = await openSecretBox(store.paths.secretKeys);
  return { ...THIS_BUILD, namespace: temporal.namespace, scope, providers, secretKey: keyId, payloadKey };
}

/** 503, because workers of every release retry it like an outage. A 4xx would fail the device's step. */
export function buildRefusal(workerBuild: unknown): RequestError | undefined {
  const { version, build } = THIS_BUILD;
  if (workerBuild === build) return undefined;
  return new RequestError(503, {
    code: "worker-mismatch",
    message: `the Tenure server is version ${version} (build ${build}), and the worker is another build`,
    remedy: "install the same release on the server and all workers, then restart them",
  });
}
