import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { Lesson } from "../contract/documents.ts";
import { recordLesson } from "../graph/device-memory.ts";
import { addTransactionRoutes } from "./transaction-routes.ts";
import type { ApiContext } from "./context.ts";
import { findDevice } from "./find-device.ts";
import { parameter, readInput } from "./request.ts";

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

/** What device workers ask of the graph's owner (`runtime/owner-client.ts` is the other side). */
export function addInternalRoutes(app: FastifyInstance, { store }: ApiContext): void {
  app.addContentTypeParser(
    "application/octet-stream",
    { parseAs: "buffer", bodyLimit: MAX_CIPHERTEXT_BYTES },
    (_request, body, done) => {
      done(null, body);
    },
  );

  app.get("/internal/v1/documents/:digest", async (request, reply) => {
    const text = await store.documents.getText(parameter(request, "digest"));
    return reply.type("text/plain; charset=utf-8").send(text);
  });

  app.post("/internal/v1/documents", { bodyLimit: MAX_DOCUMENTS_BYTES }, async (request) => {
    const { contents } = readInput(documentsSchema, request.body, "body");
    return { digests: await store.documents.putAll(contents) };
  });

  addTransactionRoutes(app, store);

  app.post("/internal/v1/devices/:device/lessons", async (request, reply) => {
    const device = await findDevice(store, parameter(request, "device"));
    await recordLesson(store, device.id, readInput(lessonSchema, request.body, "body"));
    return reply.code(204).send();
  });

  app.put("/internal/v1/ciphertexts/:keyId/:hmac", async (request, reply) => {
    const ciphertext = z.instanceof(Uint8Array).parse(request.body);
    await store.sealedDocuments.put(sealedName(parameter(request, "keyId"), parameter(request, "hmac")), ciphertext);
    return reply.code(204).send();
  });

  app.get("/internal/v1/ciphertexts/:keyId/:hmac", async (request, reply) => {
    const found = await store.sealedDocuments.get(sealedName(parameter(request, "keyId"), parameter(request, "hmac")));
    return reply.type("application/octet-stream").send(Buffer.from(found));
  });
}

/** A ciphertext is found by key and fingerprint; which YANG type its text has does not matter here. */
function sealedName(keyId: string, hmac: string) {
  return { kind: "sealed", type: "string", keyId, hmac } as const;
}
