/** Resolves the names and selectors of an edit, so that a later plan of it has the same devices. */
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceFile, Edit } from "../../../services/edits/edit.ts";
import { RequestError } from "../../base/request-error.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";

export interface ResolvedEdit {
  /** Of all its devices. */
  readonly ids: readonly string[];
  readonly edit: Edit;
}

/** Errors: those of `findDevices`; 400 if a load has two files for one device. */
export async function resolveEdit(store: GraphStore, devices: readonly string[], edit: Edit): Promise<ResolvedEdit> {
  if (edit.kind !== "load" || edit.also === undefined)
    return { ids: (await findDevices(store, devices)).map(({ id }) => id), edit };
  const fileNames = new Map<string, string>();
  const resolved: DeviceFile[] = [];
  for (const { devices: names, file } of [{ devices, file: edit.file }, ...edit.also]) {
    const found = await findDevices(store, names);
    for (const { id, name } of found) {
      const earlier = fileNames.get(id);
      if (earlier !== undefined) throw twoFiles(name, earlier, file.name);
      fileNames.set(id, file.name);
    }
    resolved.push({ devices: found.map(({ id }) => id), file });
  }
  return { ids: [...fileNames.keys()], edit: { ...edit, also: resolved.slice(1) } };
}

function twoFiles(device: string, first: string, second: string): RequestError {
  return new RequestError(400, {
    code: "bad-request",
    message: `${device} is given two files: ${first} and ${second}`,
    remedy: `put all configuration for ${device} into one file, and name the device only for that file`,
  });
}
