/** Applies the settings of a request to a device and builds the input for contacting it. */
import type { ContactRequest, EndpointChoice, PreviousContact } from "../../../../contract/activities/inventory.ts";
import type { SetDeviceRequest, TlsRequest } from "../../../../contract/api/devices/requests.ts";
import type { DeviceReference, SshReference, TlsReference } from "../../../../contract/device-reference.ts";
import type { DownloadIndexDocument, ModuleSelection } from "../../../../contract/module-documents.ts";
import { TaskQueue, siteQueue } from "../../../../contract/temporal/task-queue.ts";
import { canonicalJson } from "../../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { requireAllowedCredentials } from "../../../base/identity/browser-limits.ts";
import { conflict } from "../../../base/request-error.ts";
import type { RequestContext } from "../../request-context.ts";
import { newDeviceId } from "../../../base/new-id.ts";
import { mergedOptions, mergedSelection } from "./merged-settings.ts";
import { storeModuleFolder } from "./module-folder.ts";
import { parseAddress } from "./parse-settings.ts";

/** Until the worker has found the real ones. */
const ASSUMED = { provider: "netconf", port: 830 };

/** The same for all devices of a request. */
interface SharedInputs extends Pick<ContactRequest, "profiles" | "downloadIndex"> {
  /** Sites that were found to have workers. */
  readonly sites: Set<string | undefined>;
}

export interface ContactContext
  extends Pick<RequestContext, "store" | "profiles" | "temporal" | "traces" | "allowedCredentials"> {
  readonly shared?: SharedInputs;
}

export async function sharedInputs({ store, profiles }: ContactContext): Promise<SharedInputs> {
  return {
    profiles: await store.documents.put(profiles()),
    downloadIndex: await storeDownloadIndex(store),
    sites: new Set(),
  };
}

export function newDeviceRequest(
  context: ContactContext,
  name: string,
  settings: SetDeviceRequest,
): Promise<ContactRequest> {
  const defaults: DeviceReference = {
    ...ASSUMED,
    id: newDeviceId(),
    name,
    host: "",
    credentials: "",
    hostKey: { kind: "unknown" },
    ssh: { useConfig: true },
    save: true,
    profile: undefined,
    moduleSet: undefined,
    announcement: undefined,
  };
  return contactRequest(context, defaults, settings, {
    detectProvider: settings.provider === undefined,
    defaultPort: hasNoPort(settings),
    transport: impliedTransport(settings),
  });
}

export async function changedDeviceRequest(
  context: ContactContext,
  record: DeviceRecord,
  settings: SetDeviceRequest,
): Promise<ContactRequest> {
  const isSwitch = (settings.provider ?? record.provider) !== record.provider;
  const current = record.tls === undefined ? "ssh" : "tls";
  const transport = impliedTransport(settings) ?? (isSwitch ? undefined : current);
  // Profiles and options belong to one provider.
  const base = isSwitch ? { ...record, profile: undefined, providerOptions: undefined } : record;
  const request = await contactRequest(context, base, settings, {
    detectProvider: false,
    defaultPort:
      settings.address === undefined ? isSwitch || (transport === "tls" && current === "ssh") : hasNoPort(settings),
    transport,
  });
  return {
    ...request,
    modules: request.modules ?? record.givenModules,
    selection:
      settings.modules === undefined ? mergedSelection(recordedSelection(record), settings) : request.selection,
    previous: {
      provider: record.provider,
      profile: record.chosenProfile,
      downloads: record.downloads,
      announcement: record.announcement,
      discovery: record.discovery,
      change: moduleChange(settings),
    },
  };
}

/** Before discovery was recorded, a folder always replaced the device's texts. */
function recordedSelection({ moduleSelection, givenModules, discovery }: DeviceRecord): ModuleSelection | undefined {
  return givenModules !== undefined && discovery === undefined ? { preferFolder: true } : moduleSelection;
}

function moduleChange(settings: SetDeviceRequest): PreviousContact["change"] {
  if ((settings.moduleSelection ?? settings.removeModules) !== undefined) return "selection";
  if (settings.modules !== undefined) return "folder";
  return Object.keys(settings).length === 0 ? "refresh" : "none";
}

function hasNoPort({ address = "" }: SetDeviceRequest): boolean {
  return parseAddress(address).port === undefined;
}

function impliedTransport({ tls, ssh, hostKey, credentials = "" }: SetDeviceRequest): EndpointChoice["transport"] {
  if (tls !== undefined) return "tls";
  return (ssh ?? hostKey) !== undefined || credentials.startsWith("agent:") ? "ssh" : undefined;
}

async function contactRequest(
  context: ContactContext,
  base: DeviceReference,
  settings: SetDeviceRequest,
  choice: EndpointChoice,
): Promise<ContactRequest> {
  const { store, temporal } = context;
  const { sites, ...documents } = context.shared ?? (await sharedInputs(context));
  const { host, port = ASSUMED.port } = settings.address === undefined ? base : parseAddress(settings.address);
  const device: DeviceReference = {
    id: base.id,
    name: base.name,
    host,
    port,
    provider: settings.provider ?? base.provider,
    credentials: settings.credentials ?? base.credentials,
    hostKey: settings.hostKey ?? base.hostKey,
    ssh: mergedSsh(base.ssh, settings),
    tls: settings.tls === undefined ? base.tls : await mergedTls(store, base.tls, settings.tls),
    profile: settings.profile ?? base.profile,
    providerOptions: mergedOptions(base.providerOptions, settings),
    timeouts: settings.timeouts === undefined ? base.timeouts : { ...base.timeouts, ...settings.timeouts },
    save: settings.save ?? base.save,
    tracing: settings.tracing ?? base.tracing,
    ...context.traces.flagFor(base.name),
    site: settings.site === null ? undefined : (settings.site ?? base.site),
    moduleSet: base.moduleSet,
    announcement: undefined,
  };
  requireAllowedLogins(context, device);
  if (!sites.has(device.site)) await requireSiteWorkers(temporal, device.site);
  sites.add(device.site);
  return {
    device,
    choice,
    modules: settings.modules && (await storeModuleFolder(store.documents, settings.modules)),
    selection: settings.moduleSelection,
    ...documents,
  };
}

/** Also those that the request does not name: it could send recorded ones, or a jump host's default, to any address. */
function requireAllowedLogins({ allowedCredentials }: ContactContext, device: DeviceReference): void {
  if (allowedCredentials === undefined) return;
  for (const { credentials } of [device, ...(device.ssh?.jumpHosts ?? [])])
    requireAllowedCredentials(allowedCredentials, credentials);
}

/** With a misspelled site, the contact would wait forever and block the correction. */
async function requireSiteWorkers(temporal: ContactContext["temporal"], site: string | undefined): Promise<void> {
  if (site === undefined || (await temporal.hasWorkers(siteQueue(TaskQueue.devices, site)))) return;
  throw conflict(
    "no-site-worker",
    `no device worker serves site ${site}`,
    `tenure worker --role devices --site ${site}`,
  );
}

function mergedSsh(base: SshReference | undefined, { ssh = {}, hostKey }: SetDeviceRequest): SshReference {
  const jumpHosts = ssh.jumpHosts?.map((jump) => {
    const at = jump.address.lastIndexOf("@");
    return {
      ...parseAddress(jump.address.slice(at + 1)),
      credentials: jump.credentials ?? `agent:${jump.address.slice(0, Math.max(at, 0))}`,
      hostKey: jump.hostKey ?? (hostKey?.kind === "accept-new" ? hostKey : { kind: "unknown" as const }),
    };
  });
  return {
    ...base,
    ...ssh,
    jumpHosts: jumpHosts ?? base?.jumpHosts,
    hostKeyType: hostKey === undefined ? base?.hostKeyType : undefined,
  };
}

async function mergedTls(
  { documents }: GraphStore,
  recorded: TlsReference | undefined,
  given: TlsRequest,
): Promise<TlsReference> {
  if (given.mode === "plaintext") return { mode: "plaintext" };
  const base = recorded === undefined || given.reset === true || recorded.mode === "plaintext" ? {} : recorded;
  const mode = given.mode ?? ((given.ca ?? given.pin) === undefined ? base.mode : "verify");
  const certificate = given.certificate === undefined ? base.certificate : await documents.put(given.certificate);
  const common = { mode, certificate, serverName: given.serverName ?? base.serverName };
  if (mode === "insecure") return common;
  const authority = given.ca === undefined ? base.authority : await documents.put(given.ca);
  return { ...common, authority, pin: given.pin ?? base.pin };
}

async function storeDownloadIndex(store: GraphStore): Promise<string | undefined> {
  const all = (await store.devices()).flatMap(({ downloads }) => downloads ?? []);
  if (all.length === 0) return undefined;
  const releases = [...new Map(all.map((each) => [each.release + each.texts, each])).values()];
  return store.documents.put(
    canonicalJson({ format: "tenure-download-index/1", releases } satisfies DownloadIndexDocument),
  );
}
