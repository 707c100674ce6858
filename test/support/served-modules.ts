import { type ResolvedModule, resolveModules } from "../../activities/device/contact/resolve-modules.ts";
import type { FetchModule, ListModules } from "../../providers/capability.ts";

/** The modules that a device advertises, with their imports and the texts that it serves. */
export async function servedModules(device: ListModules & FetchModule): Promise<readonly ResolvedModule[]> {
  const { modules: advertised } = await device.listModules();
  return (await resolveModules({ advertised, fetch: device.fetchModule, folder: [], selection: {} })).modules;
}
