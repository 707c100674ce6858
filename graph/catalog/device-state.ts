/** Builds the desired state of a device from the forms of its rows. */
import { compareText } from "../../model/compare-text.ts";
import type { ServiceLink } from "../../services/desired-state.ts";
import { changedItems } from "../../codec/packed-items.ts";
import type { DeletedForm, ItemForm, WholeDeviceForm } from "../apply/forms.ts";
import type { DeviceState } from "../reads/device-cache.ts";

export type VersionForm = ItemForm | DeletedForm | WholeDeviceForm;

export interface DeviceRows {
  /** The state that the versions change; undefined if they are all of the device's. */
  readonly before?: Partial<DeviceState> | undefined;
  /** Of two with one path, the later counts. */
  readonly versions: readonly VersionForm[];
  /** All links of the result. */
  readonly links: readonly ServiceLink[];
}

/** Undefined for a device that was never imported. */
export function deviceState({ before, versions, links }: DeviceRows): DeviceState | undefined {
  const changes = new Map<string, ItemForm | undefined>();
  let moduleSet = before?.moduleSet;
  for (const form of versions) {
    if ("moduleSet" in form) moduleSet = form.moduleSet;
    else if ("item" in form) changes.set(form.item.path, form);
    else changes.set(form.path, undefined);
  }
  if (moduleSet === undefined) return undefined;
  return {
    moduleSet,
    items: changedItems(before?.items ?? new Map(), changes),
    links: [...links].sort(byServiceAndPath),
  };
}

export function byServiceAndPath(a: ServiceLink, b: ServiceLink): number {
  return (
    compareText(a.service, b.service) ||
    compareText(a.device, b.device) ||
    compareText(a.path, b.path) ||
    compareText(a.relation, b.relation)
  );
}
