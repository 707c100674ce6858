/** Decides what a snapshot does to each device. It contacts and writes nothing. */
import { BlockList, isIP, isIPv6 } from "node:net";
import type { InventoryDevice } from "../../../contract/api/devices/requests.ts";
import type { SourceNote } from "../../../contract/api/sources/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DeviceMetadata, MetadataChange } from "../../../model/device-metadata.ts";
import { differs } from "../../inventory/devices/inventory/device-changes.ts";
import { type HeldLabel, holdLabels } from "./held-labels.ts";
import { type IdentityInput, identifyDevices } from "./identify-devices.ts";
import type { SourceDevice } from "./snapshot.ts";
import type { Binding, MetadataNames } from "../../intent/sources/source-files.ts";

export interface MatchInput extends IdentityInput {
  /** An admin started the sync. */
  readonly isAttended: boolean;
  /** The labels whose changes are held, each with what uses it. */
  readonly protectedLabels: ReadonlyMap<string, string>;
}

export interface Match {
  readonly source: SourceDevice;
  /** Undefined for a new device. */
  readonly record: DeviceRecord | undefined;
  /** As it is once the metadata is stored, but before any contact. */
  readonly binding: Binding;
  readonly metadata: MetadataChange;
  readonly held?: readonly HeldLabel[];
  /** The settings of a new device, or a new address. */
  readonly contact?: Omit<InventoryDevice, "name"> | undefined;
}

export interface Matches {
  readonly matches: readonly Match[];
  /** Of the devices that the sync does not touch. */
  readonly kept: readonly Binding[];
  readonly notes: readonly SourceNote[];
}

type GivenMetadata = Pick<SourceDevice, "labels" | "variables">;
type Note = (kind: SourceNote["kind"], message: string) => void;

const NONE: MetadataNames = { labels: [], variables: [] };

export function matchDevices(input: MatchInput): Matches {
  const found = identifyDevices(input);
  const [matches, kept, notes]: [Match[], Binding[], SourceNote[]] = [[], [...found.kept], []];
  for (const { source, record, earlier } of found.identities) {
    const { id, name, status, problem } = source;
    const chassis = problem === undefined ? source.chassis : earlier?.chassis;
    const note: Note = (kind, message) => notes.push({ device: record?.name ?? name, kind, message });
    const isInactive = !input.settings.statuses.includes(status) || undefined;
    const binding = { owned: NONE, dropped: NONE, ...earlier, id, name, chassis, device: record?.id, isInactive };
    if (record?.state === "removed") {
      note("skipped", "it was removed from Tenure. To manage it again, use tenure device add");
      kept.push(binding);
    } else if (problem !== undefined && !isInactive) {
      note("failed", `not ${record === undefined ? "added" : "updated"}: ${problem}`);
      if (earlier !== undefined) kept.push(binding);
    } else if (record === undefined) matches.push(...added(input, source, binding, note));
    else matches.push(updated(input, { source, record, binding }, note));
  }
  return { matches, kept, notes: [...notes, ...found.notes] };
}

function added(input: MatchInput, source: SourceDevice, binding: Binding, note: Note): readonly Match[] {
  const { newDevices } = input.settings;
  const refusal = settingsRefusal(input) ?? contactRefusal(input, source) ?? protectedRefusal(input);
  if (binding.isInactive) note("inactive", `not added: its status is ${source.status}`);
  else if (refusal !== undefined) note("not-added", `not added: ${refusal}`);
  if (binding.isInactive || refusal !== undefined || newDevices === undefined) return [];
  const { port, acceptNewHostKey, ...settings } = newDevices;
  const contact = {
    ...settings,
    address: addressOf(source, port),
    hostKey: acceptNewHostKey ? ({ kind: "accept-new" } as const) : undefined,
  };
  const match = {
    source,
    record: undefined,
    ...merged(source, {}, { ...binding, isAdded: true, address: source.address }, note),
  };
  if (!binding.rejectedLogin || input.isAttended) return [{ ...match, contact }];
  // Repeating a wrong password on a schedule would lock the account.
  note("not-added", "not added: it rejected the credentials; an admin's tenure source sync tries again");
  return [match];
}

function updated(
  input: MatchInput,
  { source, record, binding }: Pick<Match, "source" | "binding"> & { readonly record: DeviceRecord },
  note: Note,
): Match {
  const matchOf = (given: GivenMetadata, bound: Binding): Match => {
    const { labels, held } = holdLabels(input.protectedLabels, given.labels, record, binding.owned.labels);
    return { source, record, held, ...merged({ ...given, labels }, record, bound, note) };
  };
  if (source.name !== record.name && !source.aliases?.includes(record.name))
    note("renamed", `its name in NetBox is ${JSON.stringify(source.name)}. To follow, use tenure device rename`);
  if (binding.isInactive) {
    note("inactive", `its status is ${source.status}; only its label status is updated`);
    const labels = Object.entries({ ...record.labels, status: source.labels["status"] ?? "" });
    const frozen = {
      labels: Object.fromEntries(labels.filter(([key]) => key === "status" || binding.owned.labels.includes(key))),
      variables: Object.fromEntries(
        Object.entries(record.variables ?? {}).filter(([key]) => binding.owned.variables.includes(key)),
      ),
    };
    return matchOf(frozen, binding);
  }
  const isSame = source.address === record.host;
  const match = matchOf(source, isSame ? { ...binding, address: source.address } : binding);
  // A host name, or an address that somebody set in Tenure, is not replaced.
  if (source.address === undefined || isSame || isIP(record.host) === 0) return match;
  const refusal =
    binding.address === record.host
      ? (moveRefusal(input, record, binding) ?? contactRefusal(input, source))
      : "the present address is not from NetBox";
  if (refusal === undefined) return { ...match, contact: { address: addressOf(source, record.port) } };
  const command = `tenure device set ${record.name} --address ${addressOf(source, record.port)}`;
  note("address", `keeps address ${record.host}: ${refusal}. To use NetBox's: ${command}`);
  return match;
}

/** A new device has no pinned key, so whatever answers at its address gets the credentials. */
function settingsRefusal({ settings: { newDevices, networks } }: MatchInput): string | undefined {
  if (newDevices === undefined) return "the source has no newDevices setting";
  return networks === undefined
    ? "the source has no networks setting. List your management prefixes there, and restart Tenure"
    : undefined;
}

/** A new device may be a known one at another address, with labels that need less approval. */
function protectedRefusal({ isAttended, protectedLabels }: MatchInput): string | undefined {
  const [user] = protectedLabels.values();
  return isAttended || user === undefined
    ? undefined
    : `only an admin's tenure source sync adds devices, because ${user} selects by labels`;
}

/** The pin is checked before credentials are sent, so another machine at the new address gets none. */
function moveRefusal(
  { isAttended }: MatchInput,
  { hostKey, tls, state }: DeviceRecord,
  { rejectedLogin }: Binding,
): string | undefined {
  if (state === "paused") return "it is paused";
  if (rejectedLogin && !isAttended) return "it rejected the credentials at its new address";
  const isPinned =
    tls === undefined ? hostKey.kind === "pinned" : tls.pin !== undefined && (tls.mode ?? "verify") === "verify";
  return isPinned ? undefined : "it has no pinned host key or certificate to be recognised by";
}

/** Whoever can edit NetBox chooses the address, and with it who receives the credentials. */
function contactRefusal({ settings, isAttended }: MatchInput, { address }: SourceDevice): string | undefined {
  if (address === undefined) return `it has no ${settings.address} in NetBox`;
  if (settings.networks === undefined)
    return isAttended
      ? undefined
      : `without the setting networks, only an admin's tenure source sync contacts ${address}`;
  const allowed = new BlockList();
  const familyOf = (host: string): "ipv4" | "ipv6" => (isIPv6(host) ? "ipv6" : "ipv4");
  for (const [network = "", length] of settings.networks.map((prefix) => prefix.split("/")))
    allowed.addSubnet(network, Number(length), familyOf(network));
  return allowed.check(address, familyOf(address)) ? undefined : `${address} is outside the networks of the source`;
}

function addressOf({ address = "" }: SourceDevice, port: number | undefined): string {
  return `${isIPv6(address) ? `[${address}]` : address}${port === undefined ? "" : `:${String(port)}`}`;
}

/** The source takes a name that is free or has its value already, and changes or removes only the names that it took. */
function merged(
  given: GivenMetadata,
  present: DeviceMetadata,
  binding: Binding,
  note: Note,
): Pick<Match, "binding" | "metadata"> {
  function merge<T>(kind: keyof MetadataNames, values: Readonly<Record<string, T>>) {
    const now = new Map<string, unknown>(Object.entries(present[kind] ?? {}));
    const owned = binding.owned[kind];
    const set = Object.entries(values).filter(([name, value]) => {
      if (!now.has(name) || owned.includes(name) || !differs(now.get(name), value)) return true;
      const [noun, option] = kind === "labels" ? ["label", "--remove-label"] : ["variable", "--remove-var"];
      note(
        "conflict",
        `${noun} ${name} keeps the value set in Tenure. To use NetBox's: tenure device set DEVICE ${option} ${name}`,
      );
      return false;
    });
    const removed = owned.filter((name) => !Object.hasOwn(values, name));
    const dropped = [
      ...binding.dropped[kind].filter((name) => !now.has(name) && !Object.hasOwn(values, name)),
      ...removed,
    ];
    return { set: Object.fromEntries(set), owned: set.map(([name]) => name), removed, dropped };
  }
  const [labels, variables] = [merge("labels", given.labels), merge("variables", given.variables)];
  return {
    metadata: {
      labels: labels.set,
      variables: variables.set,
      removeLabels: labels.removed,
      removeVariables: variables.removed,
    },
    binding: {
      ...binding,
      owned: { labels: labels.owned, variables: variables.owned },
      dropped: { labels: labels.dropped, variables: variables.dropped },
    },
  };
}
