/** What a person does about the conditions that a transaction leaves: `Quarantined` and `NotSaved`. */
import { randomUUID } from "node:crypto";
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type {
  ResolveDeviceAnswer,
  ResolveDeviceRequest,
  SaveDeviceAnswer,
} from "../../contract/api/devices/recovery.ts";
import type { SaveResult } from "../../contract/transaction-record.ts";
import { workflowId } from "../../contract/workflows.ts";
import { RESOLVE_SIGNAL } from "../../contract/workflows/transaction.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { quarantineOf, releaseDevice } from "../../server/transactions/quarantine.ts";
import type { OpenDevice } from "../../graph/transactions/transaction-journal.ts";
import { conflict } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevice } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";

const resolveSchema: z.ZodType<ResolveDeviceRequest> = z.strictObject({
  force: z.boolean().optional(),
  comment: z.string().max(1_000).optional(),
});

const WAIT_SECONDS = 60;

export function addRecoveryRoutes(app: FastifyInstance, context: RequestContext): void {
  legacyRoute(app, "POST /v1/devices/:device/resolve", {
    role: "operator",
    summary: "Recover or release a quarantined device",
    body: resolveSchema,
    handle: async ({ params, body, actor }): Promise<ResolveDeviceAnswer> =>
      resolveDevice(context, await findDevice(context.store, params.device), {
        ...body,
        actor,
      }),
  });

  legacyRoute(app, "POST /v1/devices/:device/save", {
    role: "operator",
    summary: "Save the running configuration of a device",
    handle: async ({ params }): Promise<SaveDeviceAnswer> =>
      saveDevice(context, await findDevice(context.store, params.device)),
  });
}

async function resolveDevice(
  context: RequestContext,
  { id, name }: DeviceRecord,
  { actor, force = false, comment }: ResolveDeviceRequest & { readonly actor: string },
): Promise<ResolveDeviceAnswer> {
  const { store } = context;
  if ((await quarantineOf(store, id)) === undefined) return { device: name, result: "not-quarantined" };
  const open = store.transactions.unresolved(id);
  if (open !== undefined && open.record.decision === undefined)
    throw conflict(
      "wrong-state",
      `plan ${open.record.plan} is writing to ${name}`,
      `tenure plan cancel ${open.record.plan}`,
    );
  if (open !== undefined && open.progress.blocked !== "conflict" && !force) return recoverNow(context, open);
  await releaseDevice(
    store,
    id,
    `released by ${actor}${force ? " with --force" : ""}${comment === undefined ? "" : `: ${comment}`}`,
  );
  if (open !== undefined) await wake(context, open);
  return { device: name, result: "released", plan: open?.record.plan };
}

async function wake({ temporal }: RequestContext, { record: { transaction, host } }: OpenDevice): Promise<void> {
  await temporal.signal(host ?? workflowId.applyTransaction(transaction), RESOLVE_SIGNAL);
  await temporal.signal(workflowId.recoverTransaction(transaction), RESOLVE_SIGNAL);
}

/** Has the transaction or its recovery try the device once more, and waits for that attempt. */
async function recoverNow(context: RequestContext, open: OpenDevice): Promise<ResolveDeviceAnswer> {
  const { store, closing } = context;
  const { transaction, plan } = open.record;
  const {
    device,
    troubles,
    reference: { name },
  } = open.progress;
  await store.transactions.update(transaction, { devices: { [device]: { blocked: "no" } } });
  await wake(context, open);
  await askUntil(() => Promise.resolve(store.transactions.find(transaction)?.devices[device]), {
    done: (now) =>
      now === undefined || now.recorded === true || now.blocked === "conflict" || now.troubles !== troubles,
    waitSeconds: WAIT_SECONDS,
    signal: closing,
  });
  const left = store.transactions.unresolved(device)?.progress;
  if (left !== undefined) {
    throw conflict(
      "unresolved",
      `${name} is still quarantined by plan ${plan}: ${left.outcome?.message ?? left.trouble ?? "it has not answered yet"}`,
      `to release it as it is: tenure device resolve ${name} --force`,
    );
  }
  const outcome = (await store.outcomes(plan)).find((each) => each.device === device)?.outcome.kind;
  return { device: name, result: "recovered", plan, outcome };
}

async function saveDevice(
  { temporal, closing }: RequestContext,
  { id: device, name }: DeviceRecord,
): Promise<SaveDeviceAnswer> {
  const id = workflowId.saveDevice(device, randomUUID());
  await temporal.start({ workflow: "saveDevice", id, input: { device, mode: "once" }, reuse: "once" });
  const state = await askUntil(() => temporal.state(id), {
    done: (now) => now?.kind !== "running",
    waitSeconds: WAIT_SECONDS,
    signal: closing,
  });
  if (state === undefined || state.kind === "running") return { device: name, result: "running" };
  const result = state.kind === "completed" ? (state.result as SaveResult) : state.failure;
  if ("message" in result) throw conflict("not-saved", result.message);
  return { device: name, result: "saved" };
}
