/** The role `graph`, the Tenure server: holds the data directory, serves the API and runs the control activities. */
import { Worker } from "@temporalio/worker";
import { admissionSteps } from "../../server/base/identity/admission.ts";
import {
  createGraphActivities,
  createLockActivities,
  createChangeActivities,
} from "../../activities/control/graph-activities.ts";
import type { ServerOptions } from "../../server/inventory/server-context.ts";
import { serveApi } from "../../api/serve-api.ts";
import { startWebhooks } from "../../server/integrations/webhooks/start-webhooks.ts";
import { readPlanNews } from "../../server/integrations/webhooks/plan-news.ts";
import { watchNeeds } from "../../server/integrations/webhooks/watch-needs.ts";
import { LossService } from "../../server/delivery/losses/loss-service.ts";
import { ComplianceChecks } from "../../server/intent/compliance/compliance-checks.ts";
import { addComplianceMetrics } from "../../server/intent/compliance/compliance-metrics.ts";
import { watchCompliance } from "../../server/intent/compliance/watch-compliance.ts";
import type { PayloadKey } from "../../contract/temporal/payload-key.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { openRequestSigner, withSignatures } from "../../graph/access/request-signer.ts";
import { hasUsers } from "../../graph/access/user-directory.ts";
import type { FileOperations } from "../../graph/disk/files.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { readKeyRing } from "../../runtime/secrets/secret-keys.ts";
import { type SecretBox, openSecretBox } from "../../runtime/secrets/secrets.ts";
import { connectTemporal } from "../../runtime/temporal/temporal-client.ts";
import { withClient } from "../../runtime/temporal/with-client.ts";
import { missingKeyAlerts } from "../../server/operations/secrets/missing-keys.ts";
import { awaitMissingKeys, requireCurrentKey } from "../../server/inventory/secrets/required-keys.ts";
import { GoalNotes } from "../../server/inventory/devices/goal-notes.ts";
import { openServerStore } from "../../server/operations/system/open-server-store.ts";
import { reserveBytesOf, timingOf } from "../settings/config.ts";
import type { Term } from "../standby/become-leader.ts";
import { confirmedActivities } from "../standby/confirmed-activities.ts";
import { dataConverterPaths } from "../temporal/data-converter.ts";
import { readPolicies, rereadApproval } from "../settings/policies.ts";
import { leaderPolicies } from "../standby/leader-policies.ts";
import { sessionAlerts } from "../../server/delivery/transactions/session-alerts.ts";
import { graphOptions } from "./graph-options.ts";
import { superviseRecovery } from "../../server/delivery/transactions/recovery-supervisor.ts";
import { watchWaitingResources } from "../../server/delivery/changes/resources/resource-retry.ts";
import { chooseScope } from "../temporal/choose-scope.ts";
import { openPayloadKey } from "../temporal/payloads/open-payload-key.ts";
import { listenSettings } from "./listen-settings.ts";
import type { RoleContext } from "./role-context.ts";
import { type StartedSources, startSources } from "./sources.ts";
import { startUpkeep, upkeepActivities } from "./upkeep.ts";
import type { UpkeepService } from "../../server/operations/upkeep/upkeep-service.ts";
import { workerToken } from "./server-link.ts";
import { withBatches } from "../../activities/run-batch.ts";
import { inProcessClient } from "../../server/operations/workers/worker-service.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { WatchService } from "../../server/operations/devices/watch/watch-service.ts";
import { reportUnreadDevices } from "../../server/operations/devices/watch/unread-devices.ts";
import { watchCredentials } from "../../server/inventory/credentials/watch-credentials.ts";
import { WatchSchedules } from "../../runtime/temporal/watch-schedules.ts";
import { type RequestContext, requestContext } from "../../server/inventory/request-context.ts";
import { Tasks } from "../../server/base/tasks.ts";
import { logDefect } from "../../activities/to-application-failure.ts";
import { watchClearSecrets } from "../../server/operations/secrets/watch-clear-secrets.ts";
import { startDialectUpdates } from "../../server/inventory/dialects/start-updates.ts";
import { monitorDisk } from "../../server/inventory/disk/monitor-disk.ts";
import { admitRead } from "../../server/inventory/disk/new-work.ts";
import { startRunningUpkeep } from "../../server/inventory/running/running-upkeep.ts";
import { watchCalendars } from "../../server/delivery/calendars/wake-plans.ts";
import { watchProcedures } from "../../server/delivery/procedures/alerts/watch-procedures.ts";
import { signalChanges } from "../../server/delivery/plans/lifecycle/signal-changes.ts";

export interface StartedServer {
  readonly api: string;
  readonly scope: string;
  readonly payloadKey: PayloadKey;
  readonly inProcess: ServerClient;
  /** Resolves when the graph is open. Everything else already works; a rejection must end the server. */
  readonly ready: Promise<unknown>;
  readonly createWorker: () => Promise<Worker>;
}

/** `term`: the claim on PostgreSQL. Without it the server claims the data directory. */
export async function startServer(
  role: RoleContext,
  files: FileOperations | undefined,
  term?: Term,
): Promise<StartedServer> {
  const { dataFolder, config, logger, monitor, closers } = role;
  for (const warning of config.warnings) logger.warn(warning);
  const listen = await listenSettings(dataFolder, config.api);
  const graph = await openGraph(role, files, term);
  const scope =
    role.temporal.shared === true
      ? await withClient(role.temporal, (client) => chooseScope(client, graph.store, logger))
      : "";
  const payloadKey = await openPayloadKey(graph.store, { temporal: role.temporal, scope, logger });
  const context = { ...role, temporal: { ...role.temporal, payloadKey } };
  const connected = await connectTemporal({ ...context.temporal, ...dataConverterPaths, scope });
  const temporal = withSignatures(connected, graph.access.signer, graph.access.hasUsers);
  closers.push(() => temporal.close());
  const timing = timingOf(config);
  // Opening the graph may show a loss.
  const mayChange = (): boolean =>
    graph.store.graph.isAvailable() &&
    graph.store.losses.unaccepted === undefined &&
    graph.store.space.shortage() === undefined;
  const tasks = new Tasks(logger, monitor.metrics, mayChange, () => graph.store.losses.isPaused);
  const server = requestContext(graph, {
    temporal,
    tasks,
    timing,
    scope,
    transactionLimit: config.transaction.maxDevices,
    repositories: config.repositories,
  });
  const losses = new LossService(server, logger);
  closers.push(await losses.start());
  closers.push(await superviseRecovery({ context: server, temporal, tasks, timing }));
  const dialects = startDialectUpdates(server);
  closers.push(dialects.stop);
  closers.push(watchClearSecrets(server, monitor, dialects.tried));
  closers.push(watchWaitingResources(server));
  closers.push(signalChanges(server));
  closers.push(watchCalendars(server));
  closers.push(watchProcedures(server));
  const webhooks = await startWebhooks(config.webhooks, { ...server, readNews: (each) => readPlanNews(server, each) });
  closers.push(webhooks.close);
  closers.push(await watchNeeds(server, webhooks));
  const compliance = new ComplianceChecks(server);
  addComplianceMetrics(monitor.metrics, graph.store, compliance);
  closers.push(watchCompliance({ store: graph.store, checks: compliance, tasks }));
  const watches = new WatchService({
    ...server,
    schedules: new WatchSchedules(context.temporal, scope),
    everyMs: config.drift.every,
  });
  closers.push(await watches.start());
  reportUnreadDevices(graph.store, watches.registry, monitor);
  closers.push(await watchCredentials(server, monitor));
  closers.push(startRunningUpkeep(server, config.runningHistory, monitor));
  const upkeep = await startUpkeep(context, server);
  const sources = startSources(context, server);
  await term?.releasePort();
  const served = await serveApi({
    context: server,
    logger,
    listen,
    monitor,
    providers: config.providers,
    payloadKey,
    auth: config.auth,
    webhooks: webhooks.queues,
    watches,
    upkeep: () => upkeep.views(),
    backUpNow: () => upkeep.backUpNow(),
    sources: sources.service,
    compliance,
    losses,
    workerToken: workerToken(),
  });
  closers.push(() => served.close());
  const ready = graph.store.graph.opened.then(() => Promise.all([webhooks.positioned, dialects.tried]));
  ready.catch(() => undefined);
  return {
    ready,
    api: served.address,
    scope,
    payloadKey,
    inProcess: inProcessClient(server),
    createWorker: () => controlWorker(context, { graph, server, watches, upkeep, sources }),
  };
}

async function openGraph(
  context: RoleContext,
  files: FileOperations | undefined,
  term: Term | undefined,
): Promise<Required<ServerOptions>> {
  const { dataFolder, config, registry, logger, monitor, closers } = context;
  const { digests, ...settings } = term?.policies ?? (await readPolicies(context));
  const storage = term === undefined ? files && { files } : { claim: term.claim, graphReleased: term.graphReleased };
  const store = await openServerStore(
    {
      dataFolder,
      ...graphOptions(context),
      reserveBytes: reserveBytesOf(config),
      openGraphInBackground: true,
      ...storage,
    },
    logger,
  );
  closers.push(() => store.close());
  // On PostgreSQL the disk has been monitored since this server was a standby.
  if (term === undefined) monitorDisk(monitor, store.space);
  monitor.checks.set("store", async () => {
    await store.claim.confirm();
    await store.graph.requireWithin(1_000);
    await store.currentRevision();
  });
  await requireCurrentKey(store.paths, store.claim.files);
  const missingKeys = missingKeyAlerts(await awaitMissingKeys(store.paths, store.claim.files));
  for (const { message, remedy } of missingKeys) logger.error({ remedy }, message);
  monitor.alerts.add(() => missingKeys);
  if ((await readKeyRing(store.paths.secretKeys)).keys.length > 1)
    logger.warn("several secrets keys are in use; to finish the rotation, stop Tenure and run: tenure secrets rotate");
  const openSecrets = (): Promise<SecretBox> => openSecretBox(dataPaths(dataFolder).secretKeys);
  const access = {
    hasUsers: (): boolean => hasUsers(store.users, config.auth),
    signer: await openRequestSigner(store.paths.access, store.claim.files),
    secretRefs: config.auth.secretRefs,
    rolesLifetimeMs: config.auth.oidc?.rolesLifetime ?? config.auth.sessionLifetime,
  };
  monitor.alerts.add(() => sessionAlerts(store.transactions));
  const policies = await leaderPolicies(context, store, digests, term);
  const display = { timeZone: config.timeZone, publicUrl: config.auth.publicUrl };
  const goalNotes = new GoalNotes(store);
  const reloading = { policies, readApproval: () => rereadApproval(dataFolder) };
  return { store, access, registry, ...settings, ...display, ...reloading, openSecrets, logDefect, goalNotes };
}

interface Control {
  readonly watches: WatchService;
  readonly upkeep: UpkeepService;
  readonly sources: StartedSources;
  readonly graph: Required<ServerOptions>;
  readonly server: RequestContext;
}

function controlWorker(context: RoleContext, { graph, server, watches, upkeep, sources }: Control): Promise<Worker> {
  const { base, config } = context;
  // After a loss of data, the store's state is as stale as that of a deposed leader.
  const confirm = async (): Promise<void> => {
    await graph.store.claim.confirm();
    graph.store.losses.requireNone();
  };
  return Worker.create({
    ...base,
    taskQueue: scoped(server.scope, TaskQueue.control),
    activities: withBatches(
      confirmedActivities(
        { confirm },
        {
          ...createGraphActivities(server),
          ...createChangeActivities(server),
          ...admissionSteps(graph.store, graph.access),
          ...watches.activities,
          ...upkeepActivities(context, graph.store, upkeep, sources.runScheduled),
          ...createLockActivities({
            store: graph.store,
            isClosed: async (id) => (await server.temporal.state(id))?.kind !== "running",
            admitRead: (device) => admitRead(graph.store, device),
            reapEveryMs: config.locks.reapEvery * 1000,
          }),
        },
      ),
    ),
    // Each wait for locks takes a slot; a decision must never queue behind them.
    maxConcurrentActivityTaskExecutions: 2000,
    shutdownGraceTime: "1s",
  });
}
