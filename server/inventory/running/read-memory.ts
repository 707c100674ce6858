/** What recording knows of each device until the server stops. Times are on the clock of `performance.now()`. */
import type { ReadReport } from "../../../contract/read-report.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { SizeGate } from "../devices/import/size-gate.ts";

interface DeviceMemory {
  /** When the newest of the reported reads began. */
  started?: number;
  /** The identity of a read that is known to equal the latest version. */
  same?: string | undefined;
  /** From the last change notification, until a read follows it. */
  editor?: { readonly user: string | undefined; readonly at: number } | undefined;
  /** A read of a plan's state that could not be recorded. */
  planned?: (Pick<ReadReport, "plan" | "undo"> & { readonly content: string }) | undefined;
}

/** Each comparison holds two trees. */
const PARALLEL_COMPARISONS = 4;

export class ReadMemory {
  readonly comparisons: SizeGate = new SizeGate(PARALLEL_COMPARISONS);
  readonly #devices = new Map<string, DeviceMemory>();

  of(device: string): DeviceMemory {
    return getOrCreate(this.#devices, device, () => ({}));
  }

  /** A notification reported a change, by this user if it named one. */
  noteEditor(device: string, user: string | undefined): void {
    this.of(device).editor = { user, at: performance.now() };
  }
}
