import type { ModuleLibrary } from "../codec/netconf/module-list.ts";
import type { AdvertisedModule } from "./capability.ts";

/** The modules and submodules of a YANG library. */
export function libraryModules({ modules }: ModuleLibrary): readonly AdvertisedModule[] {
  return modules.flatMap(({ name, revision, conformance, features, deviations, submodules }): AdvertisedModule[] => [
    { name, revision, role: conformance, features, deviations },
    ...submodules.map((submodule) => ({ ...submodule, role: "submodule" as const })),
  ]);
}
