/** Compares an inventory entry with a recorded device. Loading the same inventory again changes nothing. */
import type { SetDeviceRequest, InventoryRequest } from "../../../../contract/api/devices/requests.ts";
import { GROUP_LABEL } from "../../../../contract/api/protocol.ts";
import { parseAddress } from "../contact/parse-settings.ts";
import { type DeviceReference, formatAddress } from "../../../../contract/device-reference.ts";
import { canonicalJson } from "../../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import type { DeviceMetadata, MetadataChange } from "../../../../model/device-metadata.ts";

export function differs(a: unknown, b: unknown): boolean {
  return canonicalJson({ value: a }) !== canonicalJson({ value: b });
}

/** One set of options may serve SSH and TLS devices; each takes those of its transport. */
export function forTransport(settings: SetDeviceRequest, record: DeviceRecord | undefined): SetDeviceRequest {
  const { ssh, hostKey, tls, ...common } = settings;
  const provider = settings.provider ?? record?.provider;
  if (provider === undefined) return settings;
  const hasOnlyTls = tls !== undefined && (ssh ?? hostKey) === undefined;
  const usesTls =
    record?.provider === provider ? record.tls !== undefined : provider === "netconf" ? hasOnlyTls : provider !== "cli";
  return usesTls ? { ...common, tls } : { ...common, ssh, hostKey };
}

/** The recorded port stays if none is given, and `accept-new` never replaces a pinned key. */
export function keepingRecorded(settings: SetDeviceRequest, record: DeviceRecord): SetDeviceRequest {
  const { address, hostKey, ssh, provider = record.provider } = settings;
  const acceptsNew = hostKey?.kind === "accept-new";
  const { host, port = provider === record.provider ? record.port : undefined } =
    address === undefined ? { host: record.host } : parseAddress(address);
  const jumpHosts = ssh?.jumpHosts?.map((jump) => {
    const place = parseAddress(jump.address.replace(/^.*@/u, ""));
    const known = record.ssh?.jumpHosts?.find(
      (each) => each.host === place.host && each.port === (place.port ?? each.port),
    );
    return { ...jump, hostKey: jump.hostKey ?? known?.hostKey ?? (acceptsNew ? hostKey : undefined) };
  });
  return {
    ...settings,
    address: address === undefined || port === undefined ? address : formatAddress({ host, port }),
    hostKey:
      record.hostKey.kind === "pinned" && (acceptsNew || !differs(hostKey, record.hostKey)) ? undefined : hostKey,
    ssh: ssh && { ...ssh, jumpHosts },
  };
}

export function settingChanges(record: DeviceRecord, next: DeviceReference): readonly string[] {
  return changesOf("", comparable(record), comparable(next));
}

function comparable(device: DeviceReference): Readonly<Record<string, unknown>> {
  const { provider, credentials, profile, site, save, tls, timeouts, providerOptions, hostKey, ssh = {} } = device;
  return {
    address: formatAddress(device),
    provider,
    credentials,
    profile,
    site,
    save,
    tracing: device.tracing,
    tls,
    timeouts,
    providerOptions,
    hostKey: hostKey.kind === "pinned" ? hostKey.sha256 : undefined,
    ssh: {
      ...ssh,
      hostKeyType: undefined,
      jumpHosts: ssh.jumpHosts?.map((each) => ({ ...each, hostKeyType: undefined })),
    },
  };
}

export function withRemovals(
  given: DeviceMetadata,
  present: DeviceMetadata,
  replace: InventoryRequest["replace"],
): MetadataChange {
  const isReplaced = (label: string): boolean =>
    replace === "all" || (replace === "groups" && label.startsWith(GROUP_LABEL));
  return {
    ...given,
    removeLabels: Object.keys(present.labels ?? {}).filter(isReplaced),
    removeVariables: replace === "all" ? Object.keys(present.variables ?? {}) : [],
  };
}

export function metadataChanges(before: DeviceMetadata, after: DeviceMetadata): readonly string[] {
  return [
    ...changesOf("label ", before.labels, after.labels),
    ...changesOf("var ", before.variables, after.variables),
    ...changesOf("", { providerConfig: before.providerConfigRef }, { providerConfig: after.providerConfigRef }),
  ];
}

function changesOf(prefix: string, before: object = {}, after: object = {}): readonly string[] {
  const [old, next] = [
    new Map<string, unknown>(Object.entries(before)),
    new Map<string, unknown>(Object.entries(after)),
  ];
  const shown = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
  return [...new Set([...old.keys(), ...next.keys()])].flatMap((name) => {
    const [from, to] = [old.get(name), next.get(name)];
    if (!differs(from, to)) return [];
    if (to === undefined) return [`${prefix}${name} removed`];
    return [`${prefix}${name} ${from === undefined ? "" : `${shown(from)} -> `}${shown(to)}`];
  });
}
