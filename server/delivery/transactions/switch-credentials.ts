/** Keeps the record of a device on the credentials that it accepts after a plan with next credentials. */
import { randomUUID } from "node:crypto";
import type { GraphStore } from "../../../graph/store.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { mayKeepWrite } from "../../inventory/transactions/device-progress.ts";

/** Safe to repeat. It switches once, and back if the write is undone later, so it keeps what an admin sets meanwhile. */
export async function switchCredentials(store: GraphStore, { record, progress }: OpenDevice): Promise<void> {
  const { device: id, login, state } = progress;
  if (login === undefined) return;
  const switched = login === "after" && mayKeepWrite(progress);
  if (switched === (progress.switched ?? false) && state !== "undone") return;
  const { credentials } = await storedSection(store, progress.section);
  if (credentials === undefined) return;
  const outdated = switched ? credentials.before : credentials.after;
  const valid = switched ? credentials.after : credentials.before;
  if ((await store.device(id))?.credentials === outdated) {
    const key = `${record.transaction}/${id}/credentials/${randomUUID()}`;
    await store.updateDevice({ id, set: { credentials: valid }, actor: record.actor, key });
  }
  await store.transactions.update(record.transaction, { devices: { [id]: { switched } } });
}
