import type { FastifyInstance, FastifyRequest, RouteShorthandOptions } from "fastify";
import {
  addDevice,
  probeDevice,
  probeReport,
  probedFingerprint,
  setDevice,
  startFingerprint,
} from "../../server/inventory/devices/contact/contact-device.ts";
import { deviceOptions } from "../../server/inventory/devices/contact/device-options.ts";
import { type AuthSettings, DEFAULT_AUTH } from "../../runtime/api/auth-settings.ts";
import { isFromBrowser } from "../identity/caller.ts";
import { walkReportOf } from "../../server/operations/devices/walk.ts";
import { openTrace } from "../../server/operations/devices/open-trace.ts";
import { deviceDetail } from "../../server/operations/devices/device-detail.ts";
import { planDeviceTest } from "../../server/operations/devices/device-test.ts";
import { getAnswer, startExec } from "../../server/operations/devices/exec.ts";
import { testGroups } from "../../server/operations/devices/test-groups.ts";
import { deviceViews } from "../../server/inventory/devices/device-views.ts";
import { findDevice, listDevices } from "../../server/inventory/devices/find-device.ts";
import { loadInventory } from "../../server/operations/devices/load-inventory.ts";
import { resolveDevice, saveDevice } from "../../server/operations/devices/recovery.ts";
import {
  getRun,
  startDriftCheck,
  startImport,
  startSnapshot,
  startStateRead,
} from "../../server/operations/devices/runs.ts";
import {
  metadataUpdater,
  removeDevice,
  renameDevice,
  setDeviceState,
} from "../../server/operations/devices/update-device.ts";
import { startWatch, stopWatch, watchStatus } from "../../server/operations/devices/watch/watches.ts";
import type { WatchService } from "../../server/operations/devices/watch/watch-service.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { RequestError } from "../../server/base/request-error.ts";
import { nearFreezes } from "../../server/delivery/calendars/freeze-views.ts";
import { route } from "../http/route.ts";
import { changesText } from "../../model/metadata-changes.ts";
import { withDeviceWarnings } from "../../server/inventory/devices/device-warnings.ts";
import { diffSnapshots } from "../../plan/state/snapshots.ts";
import { getSnapshot } from "../../server/intent/state/snapshots.ts";

interface RouteOptions {
  readonly auth?: AuthSettings | undefined;
  readonly watches?: WatchService | undefined;
}

export function addDeviceRoutes(app: FastifyInstance, context: RequestContext, options: RouteOptions): void {
  const { store } = context;
  const { watches, auth: { credentialRefs } = DEFAULT_AUTH } = options;
  const contacting = (request: FastifyRequest): RequestContext =>
    isFromBrowser(request) ? { ...context, allowedCredentials: credentialRefs } : context;
  const upload = uploadOptions();
  const updateMetadata = metadataUpdater(store);

  route(app, "GET /v1/devices", async ({ query }) => deviceViews(store, await listDevices(store, query)));
  route(app, "GET /v1/devices/:device", async ({ params }) => {
    const detail = await withDeviceWarnings(context, await deviceDetail(context, params.device));
    return { ...detail, ...(await nearFreezes(store, [detail])) };
  });
  route(app, "POST /v1/devices", ({ body, actor, request }) => addDevice(contacting(request), body, actor), upload);
  route(
    app,
    "POST /v1/devices/:device/settings",
    ({ params, body, actor, request }) => setDevice(contacting(request), params.device, body, actor),
    upload,
  );
  route(app, "POST /v1/devices/:device/metadata", async ({ params, body, actor, request }) => {
    const { devices, changes } = await updateMetadata(params.device, body, actor);
    request.audit = { detail: changes.length === 0 ? "no change" : changesText(changes) };
    return devices;
  });
  route(app, "POST /v1/devices/:device/name", ({ params, body, actor }) =>
    renameDevice(context, params.device, body.name, actor),
  );
  route(app, "POST /v1/devices/:device/pause", ({ params, actor }) =>
    setDeviceState(store, params.device, "paused", actor),
  );
  route(app, "POST /v1/devices/:device/resume", ({ params, actor }) =>
    setDeviceState(store, params.device, "managed", actor),
  );
  route(app, "DELETE /v1/devices/:device", ({ params, actor }) => removeDevice(store, params.device, actor));
  route(app, "POST /v1/devices/:device/resolve", ({ params, body, actor }) =>
    resolveDevice(context, params.device, body, actor),
  );
  route(app, "POST /v1/devices/:device/save", ({ params }) => saveDevice(context, params.device));
  route(app, "POST /v1/devices/:device/test", ({ params, body, actor }) =>
    planDeviceTest(context, params.device, body, actor),
  );
  route(app, "GET /v1/device-tests", async ({ query }) => testGroups(store, await listDevices(store, query)));
  route(app, "GET /v1/plans/:plan/walk-report", ({ params }) => walkReportOf(context, params.plan));
  route(app, "POST /v1/traces", ({ body }) => openTrace(context, body.devices));
  route(app, "DELETE /v1/traces/:trace", ({ params }) => context.traces.close(params.trace));
  route(app, "GET /v1/devices/:device/trace", async ({ params }) =>
    context.traces.ofDevice((await findDevice(store, params.device)).name),
  );

  route(app, "POST /v1/probes", ({ body, actor, request }) => probeDevice(contacting(request), body, actor), upload);
  route(app, "GET /v1/probes/:probe", ({ params }) => probeReport(context, params.probe));
  route(
    app,
    "POST /v1/fingerprints",
    ({ body, actor, request }) => startFingerprint(contacting(request), body, actor),
    upload,
  );
  route(app, "GET /v1/fingerprints/:probe", ({ params }) => probedFingerprint(context, params.probe));
  route(app, "GET /v1/device-options", () => deviceOptions(context, credentialRefs));
  route(
    app,
    "POST /v1/inventory",
    ({ body, actor, request }) => loadInventory(contacting(request), body, actor),
    upload,
  );

  route(app, "POST /v1/imports", ({ body, actor }) => startImport(context, body, actor));
  route(app, "POST /v1/drift-checks", ({ body, actor }) => startDriftCheck(context, body.devices, actor));
  route(app, "POST /v1/state-reads", ({ body }) => startStateRead(context, body));
  route(app, "POST /v1/state-snapshots", ({ body }) => startSnapshot(context, body));
  route(app, "GET /v1/state-snapshots/:snapshot", ({ params, query }) =>
    getSnapshot(context, params.snapshot, query.wait),
  );
  route(app, "GET /v1/state-diffs", async ({ query: { from, to, wait } }) =>
    diffSnapshots(await getSnapshot(context, from, wait), await getSnapshot(context, to, wait)),
  );
  route(app, "POST /v1/execs", ({ body, request }) => {
    request.audit = { subject: body.command };
    return startExec(context, body);
  });
  route(app, "GET /v1/answers/:answer", ({ params }) => getAnswer(store, params.answer));
  route(app, "GET /v1/runs/:kind/:id", ({ params, query }) => getRun(context, params, query.wait));

  route(app, "GET /v1/drift-watches", () => watchStatus(store, watches));
  route(app, "POST /v1/drift-watches", ({ body, actor, request }) => {
    request.audit = { subject: body.name, detail: body.devices.join(" ") || "all devices" };
    return startWatch(store, watches, body, actor);
  });
  route(app, "DELETE /v1/drift-watches/:name", ({ params }) => stopWatch(store, watches, params.name));
}

const DEFAULT_LIMIT_MB = 256;

/** For routes whose body can hold the modules of a `--yang` directory. */
function uploadOptions(): RouteShorthandOptions {
  const megabytes = Number(process.env["TENURE_MAX_YANG_MB"] ?? DEFAULT_LIMIT_MB);
  if (!Number.isInteger(megabytes) || megabytes < 1)
    throw new RangeError("TENURE_MAX_YANG_MB must be a positive whole number");
  return {
    bodyLimit: megabytes * 1024 * 1024,
    errorHandler: (error, _request, reply) => {
      if (error.code !== "FST_ERR_CTP_BODY_TOO_LARGE") throw error;
      // A client that is still sending would see a closed connection instead of this error.
      reply.removeHeader("connection");
      throw new RequestError(413, {
        code: "bad-request",
        message: `the YANG modules are too large: the limit is ${String(megabytes)} MB`,
        remedy: "give the folder of one release, or raise TENURE_MAX_YANG_MB for the Tenure server",
      });
    },
  };
}
