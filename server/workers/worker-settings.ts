import type { WorkerSettings } from "../../contract/api/workers/views.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import type { RequestContext } from "../request-context.ts";

export async function settingsForWorkers(
  { store, temporal, version, scope }: RequestContext,
  providers: WorkerSettings["providers"],
): Promise<WorkerSettings> {
  const { keyId } = await openSecretBox(store.paths.secretKeys);
  return { version, namespace: temporal.namespace, scope, providers, secretKey: keyId };
}
