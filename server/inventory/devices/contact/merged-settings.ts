/** Settings that are lists or maps. A request changes the entries that it names and keeps the others. */
import type { SetDeviceRequest } from "../../../../contract/api/devices/requests.ts";
import type { DeviceReference } from "../../../../contract/device-reference.ts";
import type { ModuleSelection } from "../../../../contract/module-documents.ts";
import { badRequest } from "../../../base/request-error.ts";

type Options = DeviceReference["providerOptions"];

export function mergedOptions(
  recorded: Options,
  { providerOptions, removeProviderOptions = [] }: SetDeviceRequest,
): Options {
  refuseUnknown("provider option", removeProviderOptions, Object.keys(recorded ?? {}));
  const merged = { ...without(recorded, removeProviderOptions), ...providerOptions };
  return Object.keys(merged).length === 0 ? undefined : merged;
}

export function mergedSelection(
  recorded: ModuleSelection = {},
  { moduleSelection: given = {}, removeModules = [] }: SetDeviceRequest,
): ModuleSelection {
  const nameOf = (label: string): string => label.replace(/@.*/u, "");
  const byName = (labels: readonly string[] = []): Record<string, string> =>
    Object.fromEntries(labels.map((label) => [nameOf(label), label]));
  const removed = removeModules.map(nameOf);
  refuseUnknown(
    "--module or --features for",
    removed,
    Object.keys({ ...byName(recorded.implement), ...recorded.features }),
  );
  const implement = Object.values({ ...without(byName(recorded.implement), removed), ...byName(given.implement) });
  const features = { ...without(recorded.features, removed), ...given.features };
  const preferFolder = given.preferFolder ?? recorded.preferFolder;
  return {
    ...(implement.length === 0 ? {} : { implement }),
    ...(Object.keys(features).length === 0 ? {} : { features }),
    ...(preferFolder === undefined ? {} : { preferFolder }),
  };
}

function without<T>(map: Readonly<Record<string, T>> = {}, keys: readonly string[]): Record<string, T> {
  return Object.fromEntries(Object.entries(map).filter(([key]) => !keys.includes(key)));
}

function refuseUnknown(kind: string, removed: readonly string[], recorded: readonly string[]): void {
  const unknown = removed.find((name) => !recorded.includes(name));
  if (unknown !== undefined)
    throw badRequest(`the device has no ${kind} ${unknown}; it has ${recorded.join(", ") || "none"}`);
}
