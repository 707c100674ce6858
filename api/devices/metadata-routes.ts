/** Changes the labels and variables of devices without contacting them. */
import type { FastifyInstance } from "fastify";
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { DeviceView } from "../../contract/api/devices/views.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { createMutex } from "../../graph/mutex.ts";
import type { GraphStore } from "../../graph/store.ts";
import {
  LABEL_KEY,
  LABEL_VALUE,
  type MetadataChange,
  VARIABLE_NAME,
  type Variable,
  changedMetadata,
} from "../../model/device-metadata.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { deviceViews } from "../../server/devices/device-views.ts";

const MAX_CHARACTERS = 65_536;

const variable: z.ZodType<Variable> = z.lazy(() =>
  z.union(
    [z.string(), z.int(), z.boolean(), z.array(variable), z.record(z.string(), variable)],
    "a string, an integer, a boolean, or a list or map of these; put a fraction in quotes",
  ),
);

function boundedMap<T>(
  key: RegExp,
  value: z.ZodType<T>,
  expected: string,
): z.ZodOptional<z.ZodType<Record<string, T>>> {
  return z
    .record(z.string().regex(key), value, expected)
    .refine((map) => JSON.stringify(map).length <= MAX_CHARACTERS, `at most ${String(MAX_CHARACTERS)} characters`)
    .optional();
}

export const metadataShape = {
  providerConfigRef: z
    .string()
    .regex(/^(?:[a-z][a-z0-9-]{0,62})?$/u, "the name of a providerConfig document")
    .optional(),
  labels: boundedMap(
    LABEL_KEY,
    z.string().regex(LABEL_VALUE, "at most 128 characters, without , = ! ( ) * and outer spaces"),
    "label keys have letters, digits and . _ / -, and start with a letter or digit",
  ),
  variables: boundedMap(
    VARIABLE_NAME,
    variable,
    "variable names have letters, digits, _ and -, and start with a letter",
  ),
};

const changeSchema = z.strictObject({
  ...metadataShape,
  removeLabels: z.array(z.string()).optional(),
  removeVariables: z.array(z.string()).optional(),
});

export function addMetadataRoutes(app: FastifyInstance, { store }: RequestContext): void {
  // Each request merges into the result of the previous one.
  const updates = createMutex();
  legacyRoute(app, "POST /v1/devices/:device/metadata", {
    role: "operator",
    summary: "Set the labels and variables of a device",
    body: changeSchema,
    handle: ({ params, actor, body: change }): Promise<readonly DeviceView[]> => {
      return updates.run(async () => {
        const updated: DeviceRecord[] = [];
        for (const device of await findDevices(store, [params.device]))
          updated.push(await updateMetadata(store, device, change, actor));
        return deviceViews(store, updated);
      });
    },
  });
}

/** Writes a journal record only if something changes. */
export async function updateMetadata(
  store: GraphStore,
  device: DeviceRecord,
  change: MetadataChange,
  actor: string,
): Promise<DeviceRecord> {
  const set = changedMetadata(device, change);
  if (!isDeepStrictEqual(set, changedMetadata(device, {})))
    await store.updateDevice({ id: device.id, set, actor, key: `${device.id}/metadata/${randomUUID()}` });
  return { ...device, ...set };
}
