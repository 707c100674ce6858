import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { DriftWatch } from "../../contract/api/devices/watches.ts";
import type { GraphStore } from "../../graph/store.ts";
import { isSelector } from "../../model/device-selector.ts";
import { badRequest, notFound } from "../../server/request-error.ts";
import { nameSchema } from "./contact-routes.ts";
import { findDevice, findDevices } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { durationField } from "../../server/plans/plan-times.ts";
import type { WatchService } from "../../server/devices/watch/watch-service.ts";
import { watchStatus, watchView } from "../../server/devices/watch/watch-status.ts";

const startSchema = z.strictObject({
  name: nameSchema.default("default"),
  devices: z.array(z.string().min(1)).default([]),
  every: durationField.refine((ms) => ms >= 10_000, "at least 10s").prefault("1h"),
  jitter: z
    .union([z.enum(["0", "0s"]).transform(() => 0), durationField], { error: "0, or a duration such as 5m" })
    .optional(),
  debounce: durationField.prefault("5s"),
  notifications: z.boolean().default(true),
});

export function addWatchRoutes(app: FastifyInstance, store: GraphStore, given: WatchService | undefined): void {
  const service = (): WatchService => {
    if (given === undefined) throw notFound("unknown-watch", "this server runs no drift watches");
    return given;
  };

  legacyRoute(app, "GET /v1/drift-watches", {
    role: "viewer",
    summary: "Get the state of drift watches and their devices",
    handle: () => watchStatus(store, service()),
  });

  legacyRoute(app, "POST /v1/drift-watches", {
    role: "operator",
    summary: "Start a drift watch, or replace the one of that name",
    body: startSchema,
    handle: async ({ body, actor, request }) => {
      request.audit = { action: "watch.start", subject: body.name, detail: body.devices.join(" ") || "all devices" };
      const watch = await newWatch(store, body, actor);
      await service().registry.start(watch);
      return watchView(store, watch);
    },
  });

  legacyRoute(app, "DELETE /v1/drift-watches/:name", {
    role: "operator",
    summary: "Stop a drift watch",
    handle: async ({ params, request }) => {
      request.audit = { action: "watch.stop" };
      return watchView(store, await service().registry.stop(params.name));
    },
  });
}

/** Names are stored as ids, so that a watch follows a renamed device. */
async function newWatch(
  store: GraphStore,
  request: z.infer<typeof startSchema>,
  startedBy: string,
): Promise<DriftWatch> {
  const {
    name,
    every: everyMs,
    jitter: jitterMs = Math.round(everyMs / 10_000) * 1000,
    debounce: debounceMs,
    notifications,
  } = request;
  if (jitterMs >= everyMs) throw badRequest("--jitter must be shorter than --every");
  // A selector that matches nothing now is most likely a typing error.
  await findDevices(store, request.devices);
  const devices = await Promise.all(
    request.devices.map(async (each) => (isSelector(each) ? each : (await findDevice(store, each)).id)),
  );
  return { name, devices, everyMs, jitterMs, debounceMs, notifications, startedBy, since: new Date().toISOString() };
}
