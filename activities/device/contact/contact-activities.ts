/** The activities behind `device add`, `device set` and `device probe`. They only read from the device. */
import { Context } from "@temporalio/activity";
import type { ContactRequest, ContactResult, DeviceContact } from "../../../contract/activities/inventory.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { DiscoveryDocument, ModuleDownloads } from "../../../contract/module-documents.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { SessionServices } from "../device-session.ts";
import { CredentialsError } from "../../../runtime/secrets/credentials.ts";
import type { ServerClient } from "../../../runtime/api/server-client.ts";
import { type ReadDocument, canonicalText } from "../../../graph/documents/typed-documents.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { type DeviceDocuments, announcementDigest } from "../device-documents.ts";
import { type DiscoveredModules, discoverModules } from "./discover-modules.ts";
import { discoveryReport, foundCommitClass } from "./discovery-report.ts";
import { type IdentifiedDevice, withIdentifiedDevice } from "./identify-device.ts";
import { DownloadCache, downloadsDocument } from "./module-downloads.ts";
import { probeReport } from "./probe-report.ts";
import { readFingerprint } from "./read-fingerprint.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { readPlatform } from "../reported-facts.ts";

export interface ContactOptions extends SessionServices {
  readonly owner: ServerClient;
  readonly documents: DeviceDocuments;
}

export function createContactActivities(options: ContactOptions): DeviceContact {
  const { documents } = options;
  const read: ReadDocument = (digest) => documents.get(digest);
  const stores = { read, downloads: new DownloadCache(read) };
  return {
    contactDevice: (request) =>
      withIdentifiedDevice(options, request, async (identified) => {
        refuseOtherRules(request, identified);
        return storeContact(options, request, identified, await discoverModules(stores, request, identified));
      }).catch(blameCredentials),

    async probeDevice(request) {
      const found = request.onlyFingerprint
        ? readFingerprint(options, request)
        : withIdentifiedDevice(options, request, (identified) =>
            probeReport(identified, () => discoverModules(stores, request, identified)),
          );
      return { report: await documents.put(canonicalText(await found.catch(blameCredentials))) };
    },
  };
}

async function storeContact(
  options: ContactOptions,
  request: ContactRequest,
  identified: IdentifiedDevice,
  set: DiscoveredModules,
): Promise<ContactResult> {
  const { documents } = options;
  const { device, connection, profile, announced } = identified;
  await refuseStoppedDaemons(documents, identified, set);
  const downloads = await storeTexts(options, set, request.previous?.downloads);
  const discovery: DiscoveryDocument = {
    format: "tenure-discovery/1",
    ...discoveryReport(identified, set),
    ...(await readPlatform(connection, { profile, schema: set.schema }, identified.list.identity ?? [])),
  };
  return {
    device: {
      ...device,
      profile: profile.name,
      commitClass: foundCommitClass(identified),
      moduleSet: await documents.put(canonicalText(set.document)),
      announcement: announcementDigest(connection),
    },
    profile: profile.name,
    profileFor: announced,
    modules: discovery.modules,
    discovery: await documents.put(canonicalText(discovery)),
    downloads,
  };
}

/** The next import would delete a stopped daemon's lines from desired state. */
async function refuseStoppedDaemons(
  documents: DeviceDocuments,
  { device }: IdentifiedDevice,
  { schema }: DiscoveredModules,
): Promise<void> {
  const running = dialectOf(schema)?.daemons;
  if (running === undefined || device.moduleSet === undefined) return;
  const stopped = dialectOf(await documents.schemaOf(device))?.daemons.filter((each) => !running.includes(each)) ?? [];
  const disabled = device.providerOptions?.["disabledDaemons"]?.split(",") ?? [];
  if (stopped.every((each) => disabled.includes(each))) return;
  throw new RefusedError(
    `${device.name} is unchanged: not running: ${stopped.join(", ")}. Start it; if it is off for good, add --provider-option disabledDaemons=${stopped.join()}`,
    [],
  );
}

const TEXTS_PER_REQUEST = 100;

async function storeTexts(
  { owner, documents }: ContactOptions,
  { modules, release, downloaded }: DiscoveredModules,
  previous: ModuleDownloads | undefined,
): Promise<ModuleDownloads> {
  if (downloaded === undefined && previous?.release === release) return previous;
  const shared = downloaded ?? new Map<string, string>();
  const texts = [...new Set([...modules.map(({ text }) => text), ...shared.values()])];
  for (let from = 0; from < texts.length; from += TEXTS_PER_REQUEST)
    await owner.putDocuments(texts.slice(from, from + TEXTS_PER_REQUEST));
  return { release, texts: await documents.put(downloadsDocument(shared)) };
}

/** A change of provider must not silently store secrets in clear text or change the managed scope. */
function refuseOtherRules({ previous }: ContactRequest, { device, profile, profiles }: IdentifiedDevice): void {
  if (previous === undefined || previous.provider === device.provider || device.profile !== undefined) return;
  const before = profiles[previous.provider]?.find(({ name }) => name === previous.profile);
  if (before === undefined) return;
  const secrets = new Set(profile.quirks.secrets.map(canonicalText));
  const scopeOf = ({ managedModules, unmanagedModules }: DeviceProfile): string =>
    canonicalText({ managedModules, unmanagedModules });
  if (scopeOf(before) === scopeOf(profile) && before.quirks.secrets.every((rule) => secrets.has(canonicalText(rule))))
    return;
  throw new RefusedError(
    `${device.name} is unchanged: over ${device.provider} it matches profile ${profile.name}, whose secrets or managed modules differ from ${before.name}. ` +
      `Write a ${device.provider} profile with "extends: ${before.name}" and name it, or accept the difference with --profile ${profile.name}`,
    [],
  );
}

const CREDENTIAL_ATTEMPTS = 3;

/** A new reference that keeps failing is wrong, and is reported as a failed login. */
function blameCredentials(error: unknown): never {
  if (error instanceof CredentialsError && Context.current().info.attempt >= CREDENTIAL_ATTEMPTS)
    throw new RefusedError(error.message, [], FailureType.authenticationFailed);
  throw error;
}
