/** The order in which the devices of an inventory are contacted. */
import { FailureType } from "./failure.ts";
import type { InventoryDevice } from "./api/devices/requests.ts";
import type { InventoryRow } from "./api/devices/views.ts";

export interface Entry {
  readonly device: InventoryDevice;
  row: InventoryRow;
}

export const NOT_TRIED = "not contacted: the same credentials failed on the first devices";

/** Includes what the state of a credential does not count: failed look-ups, which can lock a vault account, and client certificates. */
const MAX_REJECTED_LOGINS = 3;

export function failedRow(code: string, message: string): InventoryRow {
  return { action: "failed", changes: [], error: { code, message } };
}

/** `apply` replaces the previewed row of each entry of a batch by its result. */
export async function applyInBatches<Each extends Entry>(
  entries: readonly Each[],
  size: number,
  apply: (batch: readonly Each[], progress: string) => Promise<void>,
): Promise<void> {
  let open = entries.filter(({ row }) => row.action === "add" || row.action === "update");
  const logins = new Map<string | undefined, Logins>();
  const loginsOf = ({ device: { credentials } }: Entry): Logins => {
    const known = logins.get(credentials) ?? { accepted: 0, rejected: 0, unreached: 0 };
    logins.set(credentials, known);
    return known;
  };
  const total = open.length;
  for (let batch = nextBatch(open, size, loginsOf); batch.length > 0; batch = nextBatch(open, size, loginsOf)) {
    const contacted = batch.filter(({ row }) => row.contact !== undefined);
    await apply(batch, `${String(total - open.length)} of ${String(total)} devices done`);
    for (const entry of contacted) {
      const code = entry.row.error?.code;
      loginsOf(entry)[
        code === undefined ? "accepted" : code === FailureType.authenticationFailed ? "rejected" : "unreached"
      ] += 1;
    }
    const done = new Set(batch);
    open = open.filter((entry) => !done.has(entry));
  }
  for (const entry of open) entry.row = failedRow("not-tried", NOT_TRIED);
}

interface Logins {
  accepted: number;
  rejected: number;
  unreached: number;
}

/** Until credentials have worked once, few devices try them at a time. The first also downloads modules for the others. */
function nextBatch<Each extends Entry>(
  open: readonly Each[],
  size: number,
  loginsOf: (entry: Entry) => Logins,
): readonly Each[] {
  const trying = new Map<Logins, number>();
  const mayStart = (entry: Entry): boolean => {
    const logins = loginsOf(entry);
    if (entry.row.contact === undefined || logins.accepted > 0) return true;
    const count = (trying.get(logins) ?? 0) + 1;
    trying.set(logins, count);
    return logins.rejected < MAX_REJECTED_LOGINS && count <= 1 + logins.unreached;
  };
  return open.filter(mayStart).slice(0, size);
}
