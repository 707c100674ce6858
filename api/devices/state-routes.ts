import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { StartedRun } from "../../contract/api/common.ts";
import { workflowId } from "../../contract/workflows.ts";
import { storeList } from "../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../graph/store.ts";
import { MONITORED_KINDS } from "../../plan/documents/health-check.ts";
import { badRequest, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { newRunId } from "../../server/new-id.ts";

const requestSchema = z
  .strictObject({
    devices: z.array(z.string().min(1)).optional(),
    service: z.string().min(1).optional(),
    kind: z.enum(MONITORED_KINDS).optional(),
    path: z.string().min(1).max(1000).optional(),
  })
  .refine(
    ({ path, kind, service }) => path === undefined || (kind ?? service) === undefined,
    "path excludes kind and service",
  );

export function addStateRoutes(app: FastifyInstance, { store, temporal }: RequestContext): void {
  legacyRoute(app, "POST /v1/state-reads", {
    role: "operator",
    summary: "Read the status of interfaces and BGP sessions, or operational data at a path",
    body: requestSchema,
    status: 202,
    handle: async ({ body: { devices, ...query } }): Promise<StartedRun> => {
      const named = (await findDevices(store, devices)).map(({ id }) => id);
      const ids = query.service === undefined ? named : await targetsAmong(store, query.service, named);
      const submission = newRunId("state");
      const run = workflowId.readState(submission);
      const input = { submission, query, devices: await storeList(store, ids) };
      await temporal.start({ workflow: "readState", id: run, input, reuse: "once" });
      return { run };
    },
  });
}

async function targetsAmong(store: GraphStore, name: string, devices: readonly string[]): Promise<readonly string[]> {
  const service = await store.service(name);
  if (service === undefined) throw notFound("unknown-service", `there is no service ${name}`);
  const targets = devices.filter((id) => service.targets.includes(id));
  if (targets.length === 0) throw badRequest(`service ${name} targets none of these devices`);
  return targets;
}
