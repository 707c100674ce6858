import type { FastifyInstance } from "fastify";
import { BUILD_HEADER } from "../../contract/api/protocol.ts";
import type { WorkerSettings } from "../../contract/api/workers/views.ts";
import { findDevice } from "../../server/inventory/devices/find-device.ts";
import type { WatchService } from "../../server/operations/devices/watch/watch-service.ts";
import { requireWatches } from "../../server/operations/devices/watch/watches.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { workerService } from "../../server/operations/workers/worker-service.ts";
import { buildRefusal, settingsForWorkers } from "../../server/operations/workers/worker-settings.ts";
import { route } from "../http/route.ts";

export interface WorkerOptions extends Pick<WorkerSettings, "providers" | "payloadKey"> {
  readonly watches?: WatchService;
}

/** The configurations of large devices pass here; public requests are far smaller. */
const MAX_DOCUMENTS_BYTES = 256 * 1024 * 1024;
const MAX_CIPHERTEXT_BYTES = 1024 * 1024;
const OCTETS = "application/octet-stream";

export function addWorkerRoutes(app: FastifyInstance, context: RequestContext, options: WorkerOptions): void {
  const { store } = context;
  const service = workerService(context);
  const watches = (): WatchService => requireWatches(options.watches);
  app.addContentTypeParser(OCTETS, { parseAs: "buffer", bodyLimit: MAX_CIPHERTEXT_BYTES }, (_request, body, done) => {
    done(null, body);
  });
  // The settings stay open to every build: a worker reads them to say how it differs from the server.
  app.addHook("onRequest", ({ routeOptions: { url, config }, headers }, _reply, done) => {
    const isChecked = config.declaration?.role === "worker" && url !== "/internal/v1/worker-settings";
    done(isChecked ? buildRefusal(headers[BUILD_HEADER]) : undefined);
  });

  route(app, "GET /internal/v1/worker-settings", () => settingsForWorkers(context, options));
  route(app, "GET /internal/v1/documents/:digest", ({ params }) => service.getDocument(params.digest));
  route(
    app,
    "POST /internal/v1/documents",
    async ({ body }) => ({ digests: await service.putDocuments(body.contents) }),
    { bodyLimit: MAX_DOCUMENTS_BYTES },
  );
  route(app, "POST /internal/v1/claims", ({ body }) => service.claim(body));
  route(app, "POST /internal/v1/fence", ({ body }) => service.fence(body));
  route(app, "POST /internal/v1/save-checks", async ({ body }) => ({ refusal: await service.saveRefusal(body) }));
  route(app, "POST /internal/v1/save-intents", ({ body }) => service.announceSave(body));
  route(app, "POST /internal/v1/lock-checks", ({ body }) => service.holdsLock(body));
  route(app, "POST /internal/v1/reports", ({ body: { facts, ...claim } }) => service.report(claim, facts));
  route(app, "POST /internal/v1/devices/:device/lessons", async ({ params, body }) =>
    service.recordBehaviour((await findDevice(store, params.device)).id, body),
  );
  route(app, "POST /internal/v1/reads", ({ body }) => service.recordRead(body));
  route(app, "POST /internal/v1/traces", ({ body }) => service.recordTrace(body), { bodyLimit: MAX_DOCUMENTS_BYTES });
  route(app, "POST /internal/v1/concurrent-changes", ({ body }) => service.concurrentChanges(body));
  route(app, "PUT /internal/v1/ciphertexts/:keyId/:hmac", ({ params, request }) =>
    service.putCiphertext(params, request.body as Uint8Array),
  );
  route(app, "GET /internal/v1/ciphertexts/:keyId/:hmac", async ({ params, reply }) => {
    const ciphertext = await service.getCiphertext(params);
    return reply.type(OCTETS).send(Buffer.from(ciphertext));
  });
  route(app, "POST /internal/v1/subscriptions", ({ body }) => watches().receive(body));
  route(app, "GET /internal/v1/subscriptions/:device", async ({ params }) =>
    watches().referenceOf(await findDevice(store, params.device)),
  );
}
