/** The first contact with a device: host key, profile and modules. */
import type { DeviceContact } from "../../../contract/activities/inventory.ts";
import { canFetchModule, canListModules, chooseProfile } from "../../../providers/capability.ts";
import { readProfiles } from "../../device-knowledge.ts";
import { announcementDigest } from "../device-documents.ts";
import type { DeviceReadOptions } from "../device-read-activities.ts";
import { profileOf, withDevice } from "../device-session.ts";
import { storeModules } from "../module-sets.ts";
import { readModuleFolder } from "./module-folder.ts";
import { resolveModules } from "./resolve-modules.ts";

export function createContactActivities({ registry, owner, documents }: DeviceReadOptions): DeviceContact {
  const read = (digest: string): Promise<string> => documents.get(digest);
  return {
    contactDevice: async ({ device, modules: folder, profiles }) => {
      const provider = registry.get(device.provider);
      const given = (await readProfiles(read, profiles))[provider.name] ?? [];
      const first = profileOf(provider, given, device.profile);
      return withDevice({ registry, device, profile: first, documents }, async (connection) => {
        const { modules } = await resolveModules({
          advertised: canListModules(connection) ? (await connection.listModules()).modules : [],
          fetch: canFetchModule(connection) ? connection.fetchModule : () => Promise.resolve(undefined),
          folder: await readModuleFolder(read, folder),
          selection: { preferFolder: true },
        });
        const words = modules.map(({ name, revision = "" }) => `module=${name}&revision=${revision}`);
        const { profile, announced } =
          device.profile === undefined
            ? chooseProfile(provider, given, [...connection.announcement, ...words])
            : { profile: first, announced: undefined };
        const { ssh } = connection;
        return {
          device: {
            ...device,
            profile: profile.name,
            hostKey: ssh === undefined ? device.hostKey : { kind: "pinned", sha256: ssh.hostKey.sha256 },
            moduleSet: await storeModules(
              owner,
              modules.filter(({ source }) => source !== "none"),
            ),
            announcement: announcementDigest(connection),
          },
          profile: profile.name,
          ...(announced === undefined ? {} : { profileFor: announced }),
          modules: modules.length,
        };
      });
    },
  };
}
