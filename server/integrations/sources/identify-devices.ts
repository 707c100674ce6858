/** Decides which of Tenure's devices each device of a source is. Names repeat, so the address is the evidence. */
import { SocketAddress, isIP, isIPv6 } from "node:net";
import type { SourceNote } from "../../../contract/api/sources/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { grouped } from "../../../model/grouped.ts";
import { DEVICE_NAME } from "./device-name.ts";
import type { SourceSettings } from "./settings.ts";
import { type SourceDevice, confirmationCode } from "./snapshot.ts";
import type { Binding } from "../../intent/sources/source-files.ts";

export interface Inventory {
  readonly bindings: readonly Binding[];
  /** Tenure's devices, with the removed ones that have a binding. */
  readonly records: readonly DeviceRecord[];
}

/** The addresses of host names. */
export type Resolved = ReadonlyMap<string, readonly string[]>;

export interface IdentityInput extends Inventory {
  readonly settings: SourceSettings;
  readonly devices: readonly SourceDevice[];
  /** The names of other sources, by the ids of their devices. */
  readonly foreign: ReadonlyMap<string, string>;
  readonly resolved: Resolved;
  /** The code that an admin gave. */
  readonly confirm?: string | undefined;
}

interface Identity {
  readonly source: SourceDevice;
  /** Undefined for a new device. */
  readonly record: DeviceRecord | undefined;
  readonly earlier: Binding | undefined;
  /** Whether the record has one of the source's addresses. Undefined if the source has none. */
  readonly agrees: boolean | undefined;
}

interface Identities {
  readonly identities: readonly Identity[];
  /** Of the devices that are held or no longer listed. */
  readonly kept: readonly Binding[];
  readonly notes: readonly SourceNote[];
}

export function identifyDevices(input: IdentityInput): Identities {
  const { devices, records, foreign, resolved } = input;
  const byId = new Map(records.map((record) => [record.id, record]));
  const byName = new Map(records.filter(({ state }) => state !== "removed").map((record) => [record.name, record]));
  const recordOf = (binding: Binding): DeviceRecord | undefined => {
    const bound = binding.device === undefined ? byName.get(binding.name) : byId.get(binding.device);
    return bound?.state === "removed" ? (byName.get(bound.name) ?? bound) : bound;
  };
  const bindings = followingChassis(input, recordOf);
  const bound = new Map(bindings.map((binding) => [binding.id, binding]));
  const ids = new Set(devices.map(({ id }) => id));
  // An object that was deleted and created again continues its binding.
  const vanished = new Map(
    bindings.flatMap((binding) => {
      const record = recordOf(binding);
      return record === undefined || ids.has(binding.id) ? [] : [[record.name, { binding, record }] as const];
    }),
  );
  const claims = devices.map((source): Identity => {
    const own = bound.get(source.id);
    const named = [source.name, ...(source.aliases ?? [])].flatMap((name) => byName.get(name) ?? []);
    const addresses = addressesOf(source);
    const hasAddress = ({ host }: DeviceRecord): boolean =>
      (resolved.get(host) ?? [host]).some((each) => isAt(addresses, each));
    const record =
      (own && recordOf(own)) ?? named.find(hasAddress) ?? byName.get(source.name) ?? vanished.get(source.name)?.record;
    const agrees = record && addresses.length > 0 ? hasAddress(record) : undefined;
    return { source, record, agrees, earlier: own ?? (record && vanished.get(record.name)?.binding) };
  });

  const [byRecord, namesakes] = [grouped(claims, claimedName), grouped(claims, ({ source }) => source.name)];
  const notes: SourceNote[] = [];
  const found = claims.filter((claim) => {
    const rivals = (claim.record === undefined ? namesakes : byRecord).get(claimedName(claim)) ?? [];
    const message = isBound(claim) ? undefined : refusal(claim, rivals, foreign);
    if (message !== undefined) notes.push({ device: claimedName(claim), kind: "skipped", message });
    return message === undefined;
  });
  const held = heldMatches(input, found);
  const identities = found.filter((claim) => !held.has(claim));
  const kept = [...held.keys()].flatMap(({ source }) => bound.get(source.id) ?? []);
  for (const claim of identities) vanished.delete(claimedName(claim));
  for (const [name, { binding, record }] of vanished) {
    const isAnother = binding.device !== record.id && isAt([binding.address ?? []].flat(), record.host) === false;
    if (record.state === "removed" || isAnother) continue;
    const message = "NetBox no longer lists it; nothing was changed. To remove it, use tenure device decommission";
    notes.push({ device: name, kind: "vanished", message });
    kept.push({ ...binding, device: record.id, isInactive: true });
  }
  return { identities, kept, notes: [...notes, ...held.values()] };
}

/** Undefined without evidence: Tenure uses a host name, or the source has no address. */
export function isAt(addresses: readonly string[], host: string): boolean | undefined {
  if (isIP(host) === 0 || addresses.length === 0) return undefined;
  return addresses.map(canonical).includes(canonical(host));
}

function canonical(address: string): string {
  return isIPv6(address) ? new SocketAddress({ address, family: "ipv6" }).address : address;
}

function addressesOf({ address, otherAddresses = [] }: SourceDevice): readonly string[] {
  return address === undefined ? otherAddresses : [address, ...otherAddresses];
}

function claimedName({ source, record }: Identity): string {
  return record?.name ?? (source.name || `#${String(source.id)}`);
}

function isBound({ source, record, earlier }: Identity): boolean {
  return record !== undefined && earlier?.id === source.id && earlier.device === record.id;
}

function described(source: SourceDevice): string {
  const addresses = addressesOf(source).join(", ") || "no address";
  return `NetBox device ${String(source.id)} (site ${source.labels["site"] ?? "unknown"}, ${addresses})`;
}

/** When the member that stood for a chassis leaves it, the device stays the chassis, unless the address left too. */
function followingChassis(
  { devices, bindings }: IdentityInput,
  recordOf: (binding: Binding) => DeviceRecord | undefined,
): readonly Binding[] {
  const bound = new Set(bindings.map(({ id }) => id));
  const byId = new Map(devices.map((device) => [device.id, device]));
  const heirs = new Map(devices.filter(({ id }) => !bound.has(id)).map((device) => [device.chassis, device]));
  return bindings.map((binding) => {
    const heir = binding.chassis === undefined ? undefined : heirs.get(binding.chassis);
    if (heir === undefined) return binding;
    const [former, host] = [byId.get(binding.id), recordOf(binding)?.host ?? ""];
    const hasLeft = former !== undefined && (isAt(addressesOf(former), host) ?? former.address !== undefined);
    return (isAt(addressesOf(heir), host) ?? !hasLeft) ? { ...binding, id: heir.id } : binding;
  });
}

/** `rivals` includes the claim. */
function refusal(claim: Identity, rivals: readonly Identity[], foreign: IdentityInput["foreign"]): string | undefined {
  const { source, record } = claim;
  if (record === undefined && !DEVICE_NAME.test(source.name))
    return "its name must have 1 to 63 letters, digits, dots, underscores and hyphens";
  const agreeing = rivals.filter(({ agrees }) => agrees);
  const winner = rivals.find(isBound) ?? (agreeing.length === 1 ? agreeing[0] : undefined);
  if (rivals.length > 1 && winner !== claim) {
    const reason =
      winner === undefined
        ? "another device in NetBox has this name, and no address decides"
        : `the name belongs to ${described(winner.source)}`;
    return `${described(source)} is skipped: ${reason}. Set the source's deviceName, such as "{site}-{name}", or narrow its filters`;
  }
  const other = record && foreign.get(record.id);
  return other === undefined ? undefined : `it belongs to source ${other}`;
}

/** Why a match needs an admin. */
function doubt(claim: Identity, resolved: Resolved): string | undefined {
  const { source, record, earlier, agrees } = claim;
  if (record === undefined || record.state === "removed" || isBound(claim) || agrees) return undefined;
  if (agrees === undefined) {
    const isSuccessor = earlier?.device === record.id && Math.abs(earlier.id) !== source.id;
    return isSuccessor ? "it was matched with another NetBox device before" : undefined;
  }
  const found = resolved.get(record.host)?.join(", ") ?? "not resolved by the server";
  return `its address in Tenure is ${record.host}${isIP(record.host) === 0 ? ` (${found})` : ""}`;
}

/** Each has its own code, so that a wrong match need not be accepted with the right ones. */
function heldMatches(
  { settings: { name, url }, confirm, resolved }: IdentityInput,
  claims: readonly Identity[],
): ReadonlyMap<Identity, SourceNote> {
  const codeOf = (some: readonly Identity[]): string =>
    confirmationCode(
      name,
      some.map(({ source, record }) => ({ url, source: described(source), device: record?.id, host: record?.host })),
    );
  const doubtful = claims.filter((claim) => doubt(claim, resolved));
  const held = confirm === codeOf(doubtful) ? [] : doubtful.filter((claim) => confirm !== codeOf([claim]));
  const all = held.length > 1 ? ` (for all ${String(held.length)} held matches: ${codeOf(held)})` : "";
  return new Map(
    held.map((claim) => {
      const message = `its match with ${described(claim.source)} is held, because ${doubt(claim, resolved) ?? ""}. If they are different devices, set the source's deviceName or narrow its filters. If they are the same, an admin runs: tenure source sync ${name} --confirm ${codeOf([claim])}${all}`;
      return [claim, { device: claimedName(claim), kind: "conflict", message }];
    }),
  );
}
