/** Opens a session under the profile that the device calls for, and lists its modules. */
import type { ContactRequest } from "../../../contract/activities/inventory.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import {
  type ChosenProfile,
  type DeviceConnection,
  type ModuleList,
  type ModuleName,
  type Provider,
  canListModules,
  chooseProfile,
} from "../../../providers/capability.ts";
import { ProviderError, ProviderErrorCode } from "../../../providers/error.ts";
import { type GivenProfiles, readProfiles } from "../../../graph/documents/device-knowledge.ts";
import type { ReadDocument } from "../../../graph/documents/typed-documents.ts";
import { type SessionServices, withDevice, withOverrides } from "../device-session.ts";
import { profileOf } from "../../../server/base/profile-of.ts";
import { readModuleFolder } from "./module-folder.ts";
import { isProtocolModule } from "./resolve-modules.ts";
import { endpointCandidates, firstAnswering } from "./select-provider.ts";
import { PLAIN_MESSAGES } from "../../../model/field-messages.ts";

export interface IdentifiedDevice extends ChosenProfile {
  /** With provider, port and host keys as they were found. */
  readonly device: DeviceReference;
  readonly connection: DeviceConnection;
  readonly list: ModuleList;
  /** Capabilities and modules, as profiles match them. */
  readonly advertised: readonly string[];
  readonly profiles: GivenProfiles;
}

type Work<T> = (identified: IdentifiedDevice) => Promise<T>;

export async function withIdentifiedDevice<T>(
  access: SessionServices,
  request: ContactRequest,
  work: Work<T>,
): Promise<T> {
  const read: ReadDocument = (digest) => access.documents.get(digest);
  const profiles = await readProfiles(read, request.profiles);
  const folder = await readModuleFolder(read, request.modules);
  return firstAnswering(endpointCandidates(access.registry, profiles, request), (device, onConnected) =>
    identify({ ...access, profiles, folder, onConnected }, device, work),
  );
}

interface Search extends SessionServices {
  readonly profiles: GivenProfiles;
  readonly folder: readonly ModuleName[];
  readonly onConnected: () => void;
}

/** The profile can change twice: after the hello and after the module list. */
const MAX_SESSIONS = 3;

/** Framing quirks, time-outs and options hold from the start of a session, so another profile needs a new one. */
async function identify<T>(search: Search, candidate: DeviceReference, work: Work<T>): Promise<T> {
  const { registry, profiles } = search;
  const provider = registry.get(candidate.provider);
  const given = profiles[provider.name] ?? [];
  checkOptions(provider, candidate);
  let device = candidate;
  let chosen: ChosenProfile = { profile: profileOf(provider, given, device.profile), announced: undefined };
  let moduleLines: readonly string[] = [];
  const keeps = (profile: DeviceProfile, { announcement }: DeviceConnection): boolean => {
    if (device.profile === undefined) chosen = chooseProfile(provider, given, [...announcement, ...moduleLines]);
    return chosen.profile === profile;
  };
  for (let session = 0; session < MAX_SESSIONS; session += 1) {
    const { profile } = chosen;
    const done = await withDevice({ ...search, device, profile }, async (connection) => {
      search.onConnected();
      device = pinned(device, connection);
      if (!keeps(profile, connection)) return undefined;
      const list = canListModules(connection) ? await connection.listModules() : { modules: [] };
      const isSilent = list.modules.every(({ name }) => isProtocolModule(name));
      moduleLines = [
        ...moduleLines,
        ...(list.identity ?? []),
        ...[...list.modules, ...(isSilent ? search.folder : [])].map(moduleLine),
      ];
      if (!keeps(profile, connection)) return undefined;
      const advertised = [...connection.announcement, ...moduleLines];
      const identified = { ...chosen, device, connection, list, advertised, profiles };
      return { result: await work({ ...identified, profile: withOverrides(profile, device) }) };
    });
    if (done !== undefined) return done.result;
  }
  throw new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `${device.name} matches a different profile in every session`,
    remedy: "name its profile with --profile",
  });
}

/** As a hello names a module (RFC 6020, 5.6.4). */
function moduleLine({ name, revision }: ModuleName): string {
  return `module=${name}${revision === undefined ? "" : `&revision=${revision}`}`;
}

function pinned(device: DeviceReference, { ssh }: DeviceConnection): DeviceReference {
  if (ssh === undefined) return device;
  // The SSH configuration may put further hops before the device's own.
  const jumpHosts = device.ssh?.jumpHosts?.map((jump, index, all) => {
    const key = ssh.jumpHostKeys.at(index - all.length);
    return key === undefined
      ? jump
      : { ...jump, hostKey: { kind: "pinned" as const, sha256: key.sha256 }, hostKeyType: key.type };
  });
  return {
    ...device,
    port: ssh.port,
    hostKey: { kind: "pinned", sha256: ssh.hostKey.sha256 },
    ssh: { ...device.ssh, portIsDefault: undefined, hostKeyType: ssh.hostKey.type, jumpHosts },
  };
}

function checkOptions({ name, profileOptions }: Provider, { providerOptions = {} }: DeviceReference): void {
  if (Object.keys(providerOptions).length === 0) return;
  const result = profileOptions?.safeParse(providerOptions, PLAIN_MESSAGES);
  if (result?.success === true) return;
  const problems = result?.error.issues.map(({ path, message }) => [...path.map(String), message].join(": "));
  throw new ProviderError({
    code: ProviderErrorCode.InvalidArgument,
    message: `invalid --provider-option for ${name}: ${problems?.join("; ") ?? "it has no options"}`,
  });
}
