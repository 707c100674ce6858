/** The role `devices`: connects to devices, and keeps all state on the Tenure server. */
import { Worker } from "@temporalio/worker";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import { DeviceDocuments } from "../../activities/device/device-documents.ts";
import { holdSubscriptions } from "../../activities/device/watch/hold-subscriptions.ts";
import { TaskQueue, siteQueue } from "../../contract/temporal/task-queue.ts";
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { secretVariable } from "../../runtime/environment.ts";
import { type ServerClient, serverClient } from "../../runtime/api/server-client.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { type SecretBox, openSecretBox, secretBoxOf } from "../../runtime/secrets/secrets.ts";
import type { RoleContext } from "./role-context.ts";
import type { ServerLink } from "./server-link.ts";
import { withBatches } from "../../activities/run-batch.ts";
import { DeviceSlots } from "./device-slots.ts";
import { DeviceThreads, deviceHeapLimit } from "../threads/device-threads.ts";
import { readKeyRing } from "../../runtime/secrets/secret-keys.ts";
import { ThreadStarter } from "../threads/thread-starter.ts";

export interface DeviceRole {
  readonly link: ServerLink;
  /** Replaces HTTP if the server is this process. */
  readonly inProcess?: ServerClient;
  readonly confirmLead?: (() => Promise<void>) | undefined;
  readonly scope: string;
  /** Without any, all work runs on the main thread. */
  readonly threads?: number;
  /** Empty: the devices without a site. */
  readonly sites: readonly string[];
  /** The server's current key, if the server is another process. */
  readonly secretKey?: string;
}

const MAX_CALLS = 200;

export async function deviceWorkers(context: RoleContext, role: DeviceRole): Promise<readonly Worker[]> {
  const { base, registry, logger, closers } = context;
  const secrets = await openSecrets(context, role);
  const server = serverClient(role.link.access);
  const owner = role.inProcess ?? server;
  const slots = new DeviceSlots(MAX_CALLS);
  const { threads = 0, confirmLead } = role;
  const { secretKeys } = dataPaths(context.dataFolder);
  const providers = registry.enabled().map(({ name }) => name);
  const keyRing = await readKeyRing(secretKeys);
  if (secretBoxOf(keyRing).keyId !== secrets.keyId)
    throw new Error("the secrets key changed while the worker was starting; start it again");
  const settings = { threads, heapLimit: deviceHeapLimit(), providers, keyRing };
  const starter = new ThreadStarter(settings, { ...owner, confirmLead }, logger);
  closers.push(() => starter.close());
  const pool = new DeviceThreads(threads, () => starter.start());
  await pool.ready();
  const calls = threads === 0 ? createDeviceActivities({ registry, secrets, owner }) : pool.activities();
  const activities = withBatches(slots.counted(calls));
  const options = { ...base, activities, shutdownGraceTime: "5s" } as const;
  const unused = { type: "fixed-size", numSlots: 2 } as const;
  const tuner = {
    activityTaskSlotSupplier: slots,
    workflowTaskSlotSupplier: unused,
    localActivityTaskSlotSupplier: unused,
    nexusTaskSlotSupplier: unused,
  };
  const sites = role.sites.length === 0 ? [undefined] : [...new Set(role.sites)];
  const documents = new DeviceDocuments(owner, secrets);
  closers.push(
    holdSubscriptions({ registry, owner, secrets, documents, server, logger, sites: sites.map((site) => site ?? "") }),
  );
  const queues = sites.flatMap((site) => [
    { taskQueue: siteQueue(TaskQueue.devices, site), tuner, maxConcurrentActivityTaskPolls: 2 },
    // Never held back by other calls: a confirm has a deadline.
    { taskQueue: siteQueue(TaskQueue.writes, site), maxConcurrentActivityTaskExecutions: MAX_CALLS },
  ]);
  return Promise.all(
    queues.map((queue) => Worker.create({ ...options, ...queue, taskQueue: scoped(role.scope, queue.taskQueue) })),
  );
}

/** With another key than the server's, every secret would look like drift. */
async function openSecrets({ dataFolder, logger }: RoleContext, { link, secretKey }: DeviceRole): Promise<SecretBox> {
  if (link.isRemote && secretVariable("TENURE_SECRET_KEYS") === undefined)
    throw new Error(
      "a remote device worker needs the server's keys in TENURE_SECRET_KEYS; see docs/guides/run-the-server.md",
    );
  const secrets = await openSecretBox(dataPaths(dataFolder).secretKeys);
  if (secretKey !== undefined && secrets.keyId !== secretKey)
    throw new Error(
      `the Tenure server uses secrets key ${secretKey}, not ${secrets.keyId}. Correct TENURE_SECRET_KEYS`,
    );
  if (secrets.key === "made")
    logger.info(
      { keyId: secrets.keyId },
      "created a secrets key in the data directory; backups include it once a recovery key is set",
    );
  return secrets;
}
