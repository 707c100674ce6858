/** Starts the inventory sources and their Temporal Schedules. */
import { WorkflowName, workflowId } from "../../contract/workflows.ts";
import { Schedules, afterPause } from "../../runtime/temporal/schedules.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { addSourceMetrics } from "../../server/integrations/sources/source-metrics.ts";
import { SourceService } from "../../server/integrations/sources/source-service.ts";
import type { RoleContext } from "./role-context.ts";

export interface StartedSources {
  readonly service: SourceService;
  readonly runScheduled: (source: string) => Promise<string>;
}

export function startSources(context: RoleContext, server: RequestContext): StartedSources {
  const { config, logger, monitor, closers } = context;
  const { sources, auth } = config;
  const service = new SourceService(server, {
    sources,
    secretRefs: auth.secretRefs,
    oidcRoles: auth.oidc?.scopedRoles,
    logger,
  });
  addSourceMetrics(monitor.metrics, service.all);
  const schedules = new Schedules(context.temporal, server.scope);
  const idOf = (source: string): string => workflowId.runUpkeep(`sync/${source}`);
  const existing = afterPause(server.store.losses.isPaused);
  const { stop } = server.tasks.start("source-schedules", async () => {
    for (const { name: source, every } of sources) {
      const schedule = { id: idOf(source), workflow: WorkflowName.runUpkeep, input: { task: "sync", source } };
      if (every !== undefined) await schedules.put({ ...schedule, everyMs: every }, existing);
    }
  });
  closers.push(() => Promise.all([stop(), service.close()]).then(() => undefined));
  return {
    service,
    async runScheduled(source) {
      const summary = await service.scheduled(source);
      // The settings no longer have it.
      if (summary === undefined) await schedules.remove(idOf(source));
      return summary ?? "skipped: it is not configured";
    },
  };
}
