/** The fields of the port form as text, and the changes that they ask for. */
import type { PortEditRequest, PortSettings } from "../../../contract/api/ports/routes.ts";
import { listText } from "./port-text.ts";

type Changes = PortEditRequest["changes"];

/** A field in which the ports differ starts empty. */
export interface PortDraft {
  readonly description: string;
  /** For ports with different descriptions, where an empty field means no change. */
  readonly deletesDescriptions: boolean;
  readonly state: "" | "enabled" | "shutdown";
  readonly mode: "" | NonNullable<Changes["mode"]>;
  readonly accessVlan: string;
  readonly vlanAction: NonNullable<Changes["trunkVlans"]>["action"];
  readonly trunkVlans: string;
  readonly nativeVlan: string;
  readonly addresses: string;
}

/** The fields that the user has set, and the values that the form showed then. */
export interface Touched {
  readonly fields: Partial<PortDraft>;
  readonly over: PortDraft;
}

/** Without a field that somebody else has changed since. A list of VLANs would otherwise delete their VLAN. */
export function keptFields({ fields, over }: Touched, present: PortDraft): Partial<PortDraft> {
  const names = Object.keys(fields) as (keyof PortDraft)[];
  return Object.fromEntries(names.filter((name) => over[name] === present[name]).map((name) => [name, fields[name]]));
}

export const DEFAULT_VLAN = "default";

export function draftOf(ports: readonly PortSettings[]): PortDraft {
  const common = <T extends string>(read: (port: PortSettings) => T): T | "" => {
    const [first = "", ...others] = new Set(ports.map(read));
    return others.length === 0 ? first : "";
  };
  const only = ports.length === 1 ? ports[0] : undefined;
  return {
    description: common(({ description = "" }) => description),
    deletesDescriptions: false,
    state: common(({ enabled }) => (enabled === undefined ? "" : enabled ? "enabled" : "shutdown")),
    mode: common(({ mode }) => mode ?? ""),
    accessVlan: common(({ accessVlan }) => String(accessVlan ?? "")),
    vlanAction: only === undefined ? "add" : "replace",
    trunkVlans: listText(only?.trunkVlans ?? ""),
    nativeVlan: common(({ nativeVlan = 1 }) => (nativeVlan === 1 ? DEFAULT_VLAN : String(nativeVlan))),
    addresses: only?.addresses.join(", ") ?? "",
  };
}

/** Only of the fields that differ from `initial`, and that the form shows for the mode. */
export function changesOf(initial: PortDraft, draft: PortDraft): Changes {
  const changed = (field: keyof PortDraft): boolean => draft[field] !== initial[field];
  const given = (field: keyof PortDraft): boolean => changed(field) && draft[field] !== "";
  const { mode, vlanAction: action, trunkVlans: vlans, nativeVlan } = draft;
  const isTrunk = mode === "trunk";
  const hasAddresses = mode === "" || mode === "routed";
  return {
    ...(changed("description") && { description: draft.description.trim() }),
    ...(draft.deletesDescriptions && { description: "" }),
    ...(given("state") && { enabled: draft.state === "enabled" }),
    ...(changed("mode") && mode !== "" && { mode }),
    ...(mode === "access" && given("accessVlan") && { accessVlan: Number(draft.accessVlan) }),
    ...(isTrunk && given("trunkVlans") && { trunkVlans: { action, vlans } }),
    ...(isTrunk && given("nativeVlan") && { nativeVlan: nativeVlan === DEFAULT_VLAN ? null : Number(nativeVlan) }),
    ...(hasAddresses && changed("addresses") && { addresses: draft.addresses.split(/[\s,]+/u).filter(Boolean) }),
  };
}
