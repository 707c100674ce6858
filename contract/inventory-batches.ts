/** The order in which the devices of an inventory are contacted. */
import type { InventoryDevice } from "./api/devices/requests.ts";
import type { InventoryRow } from "./api/devices/views.ts";

export interface Entry {
  readonly device: InventoryDevice;
  row: InventoryRow;
}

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
  const total = open.length;
  // The first device that answers downloads the modules for the others, so few are contacted until then.
  let contacts = 1;
  while (open.length > 0) {
    const batch = nextBatch(open, size, contacts);
    const contacted = batch.filter(({ row }) => row.contact !== undefined);
    await apply(batch, `${String(total - open.length)} of ${String(total)} devices done`);
    contacts = contacted.some(({ row }) => row.error === undefined) ? size : contacts + contacted.length;
    const done = new Set(batch);
    open = open.filter((entry) => !done.has(entry));
  }
}

function nextBatch<Each extends Entry>(open: readonly Each[], size: number, contacts: number): readonly Each[] {
  const contacted = new Set(open.filter(({ row }) => row.contact !== undefined).slice(0, contacts));
  return open.filter((entry) => entry.row.contact === undefined || contacted.has(entry)).slice(0, size);
}
