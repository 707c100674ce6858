import type { List } from "../list.ts";

/** A scheduled check names its watch; an early check lists the devices that reported a change. */
export type WatchDriftInput = { readonly watch: string } | { readonly devices: List<string> };

export interface WatchActivities {
  /** The devices that the watch selects now, except those that a plan is changing. */
  watchedDevices(request: { readonly watch: string }): Promise<List<string>>;
  /** True if a plan is changing the device. It is then checked when the plan is done with it. */
  deferIfApplying(request: { readonly device: string }): Promise<boolean>;
}
