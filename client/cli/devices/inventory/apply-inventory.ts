/** Sends the changed devices of an inventory in batches, and waits for their contacts. */
import { INVENTORY_BATCH } from "../../../../contract/api/protocol.ts";
import type { InventoryDevice, InventoryRequest } from "../../../../contract/api/devices/requests.ts";
import type { InventoryRow } from "../../../../contract/api/devices/views.ts";
import { FailureType } from "../../../../contract/failure.ts";
import type { Session } from "../../session.ts";
import { waitForRun } from "../../wait.ts";

export interface Entry {
  readonly device: InventoryDevice;
  row: InventoryRow;
}

type Options = Pick<InventoryRequest, "replace" | "moduleFolder">;

/** A wrong password, tried on a whole fleet, would lock the account. */
const MAX_REJECTED_LOGINS = 3;

export function failedRow(code: string, message: string): InventoryRow {
  return { action: "failed", changes: [], error: { code, message } };
}

/** Replaces the previewed row of each entry by its result. */
export async function applyInventory(session: Session, entries: readonly Entry[], options: Options): Promise<void> {
  let open = entries.filter(({ row }) => row.action === "add" || row.action === "update");
  const logins = new Map<string | undefined, Logins>();
  const loginsOf = ({ device: { credentials } }: Entry): Logins => {
    const known = logins.get(credentials) ?? { accepted: 0, rejected: 0, unreached: 0 };
    logins.set(credentials, known);
    return known;
  };
  const total = open.length;
  for (let batch = nextBatch(open, loginsOf); batch.length > 0; batch = nextBatch(open, loginsOf)) {
    const contacted = batch.filter(({ row }) => row.contact !== undefined);
    await applyBatch(session, batch, options, `${String(total - open.length)} of ${String(total)} devices done`);
    for (const entry of contacted) {
      const code = entry.row.error?.code;
      loginsOf(entry)[
        code === undefined ? "accepted" : code === FailureType.authenticationFailed ? "rejected" : "unreached"
      ] += 1;
    }
    const done = new Set(batch);
    open = open.filter((entry) => !done.has(entry));
  }
  for (const entry of open)
    entry.row = failedRow("not-tried", "not contacted: the same credentials failed on the first devices");
}

interface Logins {
  accepted: number;
  rejected: number;
  unreached: number;
}

/** Until credentials have worked once, few devices try them at a time. The first also downloads modules for the others. */
function nextBatch(open: readonly Entry[], loginsOf: (entry: Entry) => Logins): readonly Entry[] {
  const trying = new Map<Logins, number>();
  const mayStart = (entry: Entry): boolean => {
    const logins = loginsOf(entry);
    if (entry.row.contact === undefined || logins.accepted > 0) return true;
    const count = (trying.get(logins) ?? 0) + 1;
    trying.set(logins, count);
    return logins.rejected < MAX_REJECTED_LOGINS && count <= 1 + logins.unreached;
  };
  return open.filter(mayStart).slice(0, INVENTORY_BATCH);
}

async function applyBatch(
  session: Session,
  batch: readonly Entry[],
  options: Options,
  progress: string,
): Promise<void> {
  const body = { ...options, devices: batch.map(({ device }) => device) };
  const { rows, run } = await session.api.call("POST /v1/inventory", { body });
  const failures = run === undefined ? [] : (await waitForRun(session, "inventory", run, progress)).failures;
  for (const [index, entry] of batch.entries()) {
    const row = rows[index] ?? entry.row;
    const failure = failures.find(({ device }) => device === row.contact);
    entry.row = failure === undefined ? row : failedRow(failure.code, failure.message);
  }
}
