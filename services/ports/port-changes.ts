/** What a user asks of one or several ports, and the spec that each of them then has. */
import { type Result, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { clipped, counted } from "../../plan/text/value-text.ts";
import { ipv4Prefix, ipv6Prefix } from "../../resources/kinds/fields.ts";
import { ALL_VLANS, type InterfaceSpec, type Switchport, type Trunk } from "../../resources/kinds/interface.ts";
import { parseVlans } from "../../resources/kinds/notation.ts";
import { trunkOf } from "../../resources/mapping/trunk-vlans.ts";
import type { Port } from "./read-ports.ts";

/** A field that is absent stays as it is on each port. */
export interface PortChanges {
  /** Empty: none. */
  readonly description?: string | undefined;
  readonly enabled?: boolean | undefined;
  readonly mode?: "access" | "trunk" | "routed" | undefined;
  readonly accessVlan?: number | undefined;
  readonly trunkVlans?: { readonly action: "replace" | "add" | "remove"; readonly vlans: string } | undefined;
  /** Null: the device's default. */
  readonly nativeVlan?: number | null | undefined;
  readonly addresses?: readonly string[] | undefined;
}

export type PortDiagnosticCode = "port-edit";

export function portRefusal(message: string, remedy?: string): Result<never> {
  const code = "port-edit" satisfies PortDiagnosticCode;
  return failure([{ code, severity: "error", message, places: [], ...(remedy !== undefined && { remedy }) }]);
}

export function wantedSpec(port: Port, present: InterfaceSpec, changes: PortChanges): Result<InterfaceSpec> {
  const { description = present.description, enabled = present.enabled, mode, accessVlan, trunkVlans } = changes;
  const named = { ...present, description: description === "" ? undefined : description, enabled };
  const setsVlans = [accessVlan, trunkVlans, changes.nativeVlan].some((each) => each !== undefined);
  const isSwitched = setsVlans || mode === "access" || mode === "trunk";
  if (isSwitched && (mode === "routed" || (changes.addresses ?? []).length > 0))
    return portRefusal(`${port.name} cannot have both VLANs and addresses`);
  if (!isSwitched) return withAddresses(port, named, changes);
  return mapOk(wantedSwitchport(port, present.switchport, changes), (switchport) => ({
    ...named,
    switchport,
    ipv4: [],
    ipv6: [],
    vrf: undefined,
  }));
}

function withAddresses({ name, unreadFields }: Port, spec: InterfaceSpec, changes: PortChanges): Result<InterfaceSpec> {
  const { mode, addresses } = changes;
  if (spec.switchport !== undefined && mode === "routed" && (addresses ?? []).length === 0)
    return portRefusal(`${name} needs an address to become a routed port`);
  if (addresses === undefined) return ok(spec);
  if (spec.switchport !== undefined && mode !== "routed")
    return portRefusal(`${name} is a switchport, so it has no address`, "set its mode to routed");
  const unread = unreadFields["ipv4"] ?? unreadFields["ipv6"];
  if (unread !== undefined) return portRefusal(`the addresses of ${name} are not all known: ${unread}`);
  const ipv4 = addresses.flatMap((each) => ipv4Prefix.safeParse(each).data ?? []);
  const ipv6 = addresses.flatMap((each) => ipv6Prefix.safeParse(each).data ?? []);
  const invalid = addresses.find((each) => !ipv4Prefix.safeParse(each).success && !ipv6Prefix.safeParse(each).success);
  if (invalid !== undefined)
    return portRefusal(`invalid address: ${invalid}`, "give an address with its prefix length, such as 192.0.2.1/24");
  return ok({ ...spec, switchport: undefined, ipv4, ipv6 });
}

function wantedSwitchport(port: Port, present: Switchport | undefined, changes: PortChanges): Result<Switchport> {
  const { name, followsLag } = port;
  const { mode = present?.mode, accessVlan, trunkVlans, nativeVlan } = changes;
  if (followsLag) return portRefusal(`${name} has the VLANs of its LAG`, "edit the LAG");
  if (mode !== "trunk" && (trunkVlans !== undefined || nativeVlan !== undefined))
    return portRefusal(`${name} is not a trunk`, "set the mode to trunk, or leave this port out");
  if (mode !== "access" && accessVlan !== undefined)
    return portRefusal(`${name} is not an access port`, "set the mode to access, or leave this port out");
  if (mode === "trunk") return wantedTrunk(port, present?.mode === "trunk" ? present : undefined, changes);
  if (present?.mode === "access") return ok({ mode: "access", vlan: accessVlan ?? present.vlan });
  if (accessVlan === undefined) return portRefusal(`${name} needs a VLAN to become an access port`);
  return ok({ mode: "access", vlan: accessVlan });
}

function wantedTrunk({ name, unreadFields }: Port, present: Trunk | undefined, changes: PortChanges): Result<Trunk> {
  const { trunkVlans, nativeVlan = present?.nativeVlan } = changes;
  const trunk = { mode: "trunk", vlans: present?.vlans, nativeVlan: nativeVlan ?? undefined } as const;
  if (present === undefined && (trunkVlans === undefined || trunkVlans.action === "remove"))
    return portRefusal(`${name} needs VLANs to become a trunk`);
  if (trunkVlans === undefined) return ok(trunk);
  const unread = present && unreadFields["switchport"];
  if (unread !== undefined) return portRefusal(`the VLANs of ${name} are not all known: ${unread}`);
  const given = trunkVlans.vlans.trim().toLowerCase() === "all" ? ALL_VLANS : parseVlans(trunkVlans.vlans);
  if (given === undefined)
    return portRefusal(`invalid VLANs: ${trunkVlans.vlans}`, "give all, or IDs from 1 to 4094 such as 10, 20-29");
  const ids = new Set(trunkVlans.action === "replace" ? [] : vlanIds(present));
  for (const id of given)
    if (trunkVlans.action === "remove") ids.delete(id);
    else ids.add(id);
  if (ids.size === 0) return portRefusal(`${name} would carry no VLAN`, "keep one, or shut the port down");
  return ok({ ...trunk, vlans: ids.size === ALL_VLANS.length ? "all" : [...ids].sort((a, b) => a - b) });
}

export function vlanIds(trunk: Trunk | undefined): readonly number[] {
  return trunk?.vlans === "all" ? ALL_VLANS : (trunk?.vlans ?? []);
}

const FIELDS = [
  "description",
  "enabled",
  "mtu",
  "ipv4",
  "ipv6",
  "vrf",
  "vlan",
  "switchport",
  "anycastGateway",
] as const;
export type PortField = (typeof FIELDS)[number];

export function isPortField(key: string): key is PortField {
  return FIELDS.some((field) => field === key);
}

export function differingFields(a: InterfaceSpec, b: InterfaceSpec): readonly PortField[] {
  return FIELDS.filter((field) => fieldKey(a, field) !== fieldKey(b, field));
}

/** Some families report VLAN 1 for a port that states none, and list addresses in an order of their own. */
function fieldKey(spec: InterfaceSpec, field: PortField): string | undefined {
  if (field === "ipv6") return [...spec.ipv6].sort().join();
  if (field !== "switchport" || spec.switchport === undefined) return JSON.stringify(spec[field]);
  if (spec.switchport.mode === "access") return `access ${String(spec.switchport.vlan ?? 1)}`;
  return `trunk ${String(spec.switchport.nativeVlan ?? 1)} ${vlanIds(trunkOf(spec)).join()}`;
}

const TITLE_LENGTH = 120;
const VLAN_VERBS = { replace: "trunk", add: "add", remove: "remove" } as const;

/** Such as `sw1 Ethernet5: access VLAN 40`. */
export function editTitle(device: string, ports: readonly string[], changes: PortChanges): string {
  const { description, enabled, mode, accessVlan, trunkVlans, nativeVlan, addresses } = changes;
  const parts = [
    enabled !== undefined && (enabled ? "enable" : "shut down"),
    mode !== undefined && `mode ${mode}`,
    accessVlan !== undefined && `access VLAN ${String(accessVlan)}`,
    trunkVlans !== undefined && `${VLAN_VERBS[trunkVlans.action]} VLANs ${trunkVlans.vlans}`,
    nativeVlan !== undefined && `native VLAN ${String(nativeVlan ?? "default")}`,
    addresses !== undefined && `address ${addresses.join(", ") || "none"}`,
    description !== undefined && (description === "" ? "no description" : `description "${description}"`),
  ];
  const subject = ports.length > 2 ? `${device}, ${counted(ports.length, "port")}` : `${device} ${ports.join(", ")}`;
  return clipped(`${subject}: ${parts.filter(Boolean).join(", ")}`, TITLE_LENGTH);
}
