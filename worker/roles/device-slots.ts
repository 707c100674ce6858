/** Back-pressure across workflows: a busy device worker leaves reads in Temporal's queue for other workers, or for later. */
import { EventEmitter, once } from "node:events";
import type { ActivitySlotInfo, CustomSlotSupplier, SlotPermit } from "@temporalio/worker";

type Activity = (...args: readonly unknown[]) => Promise<unknown>;

/** Counts calls, not Temporal activities, because one activity may be a batch. */
export class DeviceSlots implements CustomSlotSupplier<ActivitySlotInfo> {
  readonly type = "custom";
  readonly #limit: number;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #running = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  counted<Activities extends object>(activities: Activities): Activities {
    const entries = Object.entries(activities as Record<string, Activity>);
    return Object.fromEntries(entries.map(([name, activity]) => [name, this.#count(activity)])) as Activities;
  }

  #count(activity: Activity): Activity {
    return async (...args) => {
      this.#running += 1;
      try {
        return await activity(...args);
      } finally {
        this.#running -= 1;
        this.#events.emit("ended");
      }
    };
  }

  async reserveSlot(_context: unknown, signal: AbortSignal): Promise<SlotPermit> {
    while (this.#running >= this.#limit) await once(this.#events, "ended", { signal });
    return {};
  }

  readonly tryReserveSlot = (): null => null;
  readonly markSlotUsed = (): undefined => undefined;
  readonly releaseSlot = (): undefined => undefined;
}
