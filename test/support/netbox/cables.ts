/** The mock's cable paths. A panel has one position, and a cable one termination at each end. */
type Fields = Readonly<Record<string, unknown>>;

export interface End {
  readonly object_type: string;
  readonly object_id: unknown;
}

type All = (table: string) => readonly Fields[];

export const END_TABLES: Readonly<Record<string, string>> = {
  "dcim.interface": "dcim/interfaces",
  "dcim.frontport": "dcim/front-ports",
  "dcim.rearport": "dcim/rear-ports",
  "circuits.circuittermination": "circuits/circuit-terminations",
  "circuits.providernetwork": "circuits/provider-networks",
};

/** Undefined without a cable. `far` is undefined if the path is incomplete. */
export function trace(all: All, from: End): { near: End; far: End | undefined; isActive: boolean } | undefined {
  for (const cable of all("dcim/cables")) {
    const ends = [cable["a_terminations"], cable["b_terminations"]].flat() as End[];
    const at = ends.findIndex(({ object_id: id }) => id === from.object_id);
    if (at === -1) continue;
    const near = ends[1 - at]!;
    const isActive = (cable["status"] ?? "connected") === "connected";
    const next = through(all, near);
    if (next === near || next?.object_type === "circuits.providernetwork") return { near, far: next, isActive };
    const rest = next && trace(all, next);
    return { near, far: rest?.far, isActive: isActive && rest?.isActive === true };
  }
  return undefined;
}

function through(all: All, end: End): End | undefined {
  const rows = all(END_TABLES[end.object_type]!);
  const row = rows.find(({ id }) => id === end.object_id)!;
  const to = (type: string, id: unknown) => (id === undefined ? undefined : { object_type: type, object_id: id });
  if (end.object_type === "dcim.interface") return end;
  if (end.object_type === "dcim.frontport") return to("dcim.rearport", row["rear_port"]);
  if (end.object_type === "dcim.rearport")
    return to("dcim.frontport", all("dcim/front-ports").find((each) => each["rear_port"] === row["id"])?.["id"]);
  const other = rows.find((each) => each !== row && each["circuit"] === row["circuit"]);
  return to("circuits.providernetwork", other?.["provider_network"]) ?? to(end.object_type, other?.["id"]);
}
