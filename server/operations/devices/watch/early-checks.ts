/** Checks devices outside the schedules of watches. Devices that are due together share a workflow. */
import { workflowId } from "../../../../contract/workflows.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { newRunId } from "../../../base/new-id.ts";
import { type Burst, withRequest } from "../../../base/background/burst.ts";
import { devicesBeingChanged } from "./watched-devices.ts";

const MAX_RUNS = 4;

export class EarlyChecks {
  readonly #context: Pick<RequestContext, "store" | "temporal">;
  readonly #waiting = new Map<string, Burst>();
  /** Devices by workflow id. */
  readonly #running = new Map<string, readonly string[]>();

  constructor(context: Pick<RequestContext, "store" | "temporal">) {
    this.#context = context;
  }

  request(device: string, debounceMs = 0): void {
    this.#waiting.set(device, withRequest(this.#waiting.get(device), debounceMs, performance.now()));
  }

  /** A device keeps waiting while it is being checked or changed. Calls must not overlap. */
  async startDue(checkable: () => Promise<ReadonlySet<string>>): Promise<void> {
    const { store, temporal } = this.#context;
    const due = [...this.#waiting].flatMap(([device, burst]) => (burst.due <= performance.now() ? [device] : []));
    if (due.length === 0) return;
    for (const id of this.#running.keys()) if ((await temporal.state(id))?.kind !== "running") this.#running.delete(id);
    if (this.#running.size >= MAX_RUNS) return;
    const wanted = await checkable();
    const busy = new Set([...(await devicesBeingChanged(store)).keys(), ...[...this.#running.values()].flat()]);
    const ready = due.filter((device) => !busy.has(device));
    // Before the read starts, so that a later notification asks for another check.
    for (const device of ready) this.#waiting.delete(device);
    await this.#start(ready.filter((device) => wanted.has(device)));
  }

  async #start(devices: readonly string[]): Promise<void> {
    if (devices.length === 0) return;
    const { store, temporal } = this.#context;
    const id = workflowId.checkDrift(newRunId("drift"));
    try {
      await temporal.start({
        workflow: "watchDrift",
        id,
        input: { devices: await storeList(store, devices) },
        reuse: "once",
      });
      this.#running.set(id, devices);
    } catch (error) {
      for (const device of devices) this.request(device);
      throw error;
    }
  }
}
