/** Clears the conditions that a transaction can leave on a device: `Quarantined` and `NotSaved`. */
import { randomUUID } from "node:crypto";
import type { ResolveDeviceRequest } from "../../../contract/api/devices/requests.ts";
import type { ResolveReply, SaveReply } from "../../../contract/api/devices/views.ts";
import type { SaveResult } from "../../../contract/transaction-record.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { RESOLVE_SIGNAL } from "../../../contract/workflows/transaction.ts";
import { releaseDevice } from "../../delivery/transactions/quarantine.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { conflict } from "../../base/request-error.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { askUntil } from "../../base/long-poll.ts";
import { quarantineOf } from "../../inventory/transactions/quarantined.ts";

const WAIT_SECONDS = 60;

export async function resolveDevice(
  context: RequestContext,
  idOrName: string,
  { force = false, comment }: ResolveDeviceRequest,
  actor: string,
): Promise<ResolveReply> {
  const { store } = context;
  const { id, name } = await findDevice(store, idOrName);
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

/** Makes the transaction or its recovery retry the device, and waits for that attempt. */
async function recoverNow(context: RequestContext, open: OpenDevice): Promise<ResolveReply> {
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

export async function saveDevice({ store, temporal, closing }: RequestContext, idOrName: string): Promise<SaveReply> {
  const { id: device, name } = await findDevice(store, idOrName);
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
