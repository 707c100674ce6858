import { join } from "node:path";
import { Gauge } from "prom-client";
import { openSavedValue } from "../../../graph/disk/saved-value.ts";
import type { RequestContext } from "../request-context.ts";
import type { Monitor } from "../../base/background/monitor.ts";
import type { CredentialRecord } from "./credential-guard.ts";
import { credentialAlert, suspendedCredentials } from "./suspended-credentials.ts";

const SAVE_DELAY_MS = 20;

/** Keeps the state of credentials across restarts, and reports it. Returns the function that stops it. */
export async function watchCredentials(context: RequestContext, monitor: Monitor): Promise<() => Promise<void>> {
  const { store, credentials, tasks } = context;
  const path = join(store.paths.access, "credentials.jsonl");
  const saved = await openSavedValue<readonly CredentialRecord[]>(store.claim.files, path, []);
  const save = (): Promise<void> => saved.save(credentials.records());
  // No login waits for the disk, which may be full.
  const task = tasks.start("credentials", save);
  credentials.restore(saved.found, () => task.wake(SAVE_DELAY_MS));
  monitor.alerts.add(async () => (await suspendedCredentials(context)).map(credentialAlert));
  new Gauge({
    name: "tenure_credentials_suspended",
    help: "Device credentials that are suspended after rejected logins.",
    registers: [monitor.metrics],
    async collect() {
      if (!store.graph.isAvailable()) this.remove();
      else this.set((await suspendedCredentials(context)).length);
    },
  });
  return async () => {
    await task.stop();
    // A deposed leader can no longer write.
    await save().catch(() => undefined);
    await saved.close();
  };
}
