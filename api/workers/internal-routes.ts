import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { Lesson } from "../../contract/documents.ts";
import { recordLesson } from "../../server/devices/behaviour/stored-behaviour.ts";
import { addTransactionRoutes } from "./transaction-routes.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevice } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";

/** Observations of large devices pass here; public requests are far smaller. */
const MAX_DOCUMENTS_BYTES = 256 * 1024 * 1024;
const MAX_CIPHERTEXT_BYTES = 1024 * 1024;

const documentsSchema = z.strictObject({ contents: z.array(z.string()) });

const fingerprintSchema = z.strictObject({ keyId: z.string(), hmac: z.string() });
const lessonSchema: z.ZodType<Lesson> = z.strictObject({
  secrets: z
    .array(z.strictObject({ path: z.string(), desired: fingerprintSchema, shown: fingerprintSchema }))
    .exactOptional(),
  refusedDeletes: z.array(z.strictObject({ path: z.string(), message: z.string() })).exactOptional(),
  gone: z.array(z.string()).exactOptional(),
});

/** What device workers ask of the graph's owner (`runtime/api/server-client.ts` is the other side). */
export function addInternalRoutes(app: FastifyInstance, { store }: RequestContext): void {
  app.addContentTypeParser(
    "application/octet-stream",
    { parseAs: "buffer", bodyLimit: MAX_CIPHERTEXT_BYTES },
    (_request, body, done) => {
      done(null, body);
    },
  );

  legacyRoute(app, "GET /internal/v1/documents/:digest", {
    role: "worker",
    summary: "Get a stored document",
    handle: async ({ params, reply }) => {
      const text = await store.documents.getText(params.digest);
      return reply.type("text/plain; charset=utf-8").send(text);
    },
  });

  legacyRoute(app, "POST /internal/v1/documents", {
    role: "worker",
    summary: "Store documents",
    body: documentsSchema,
    options: { bodyLimit: MAX_DOCUMENTS_BYTES },
    handle: async ({ body: { contents } }) => {
      return { digests: await store.documents.putAll(contents) };
    },
  });

  addTransactionRoutes(app, store);

  legacyRoute(app, "POST /internal/v1/devices/:device/lessons", {
    role: "worker",
    summary: "Record learned device behaviour",
    body: lessonSchema,
    handle: async ({ params, body, reply }) => {
      const device = await findDevice(store, params.device);
      await recordLesson(store, device.id, body);
      return reply.code(204).send();
    },
  });

  legacyRoute(app, "PUT /internal/v1/ciphertexts/:keyId/:hmac", {
    role: "worker",
    summary: "Store an encrypted secret",
    body: z.instanceof(Uint8Array),
    handle: async ({ params, body: ciphertext, reply }) => {
      await store.sealedDocuments.put(sealedName(params.keyId, params.hmac), ciphertext);
      return reply.code(204).send();
    },
  });

  legacyRoute(app, "GET /internal/v1/ciphertexts/:keyId/:hmac", {
    role: "worker",
    summary: "Get an encrypted secret",
    handle: async ({ params, reply }) => {
      const found = await store.sealedDocuments.get(sealedName(params.keyId, params.hmac));
      return reply.type("application/octet-stream").send(Buffer.from(found));
    },
  });
}

/** A ciphertext is found by key and fingerprint; which YANG type its text has does not matter here. */
function sealedName(keyId: string, hmac: string) {
  return { kind: "sealed", type: "string", keyId, hmac } as const;
}
