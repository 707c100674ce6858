/** The state tables of a device with YANG models. */
import type { ReadTree } from "../../codec/data-scope.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { PathPattern } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataNode, type DataTree, entryKeys } from "../../model/tree.ts";
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import type { TableSource } from "../../plan/state/collect-tables.ts";
import { type StateRow, type TableName, isUp, stateRow } from "../../plan/state/tables.ts";
import { existingPaths, select } from "../../resources/mapping/local-names.ts";
import { type StatusSubject, peerSubject } from "../../resources/status.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import { type DeviceModel, DeviceState, statusReader, unreadableAt } from "./device-state.ts";
import { TABLE_SOURCES, type YangSource, holdTimeSource } from "./table-sources.ts";

export type ReadPath = (path: PathPattern) => Promise<ReadTree>;

/** Tables share paths, so `read` should come from `onceEach`. */
export function yangTableSource(model: DeviceModel, read: ReadPath): TableSource {
  const state = new DeviceState(model, whole(read));
  const family = familyFor(model.schema, model.profile)?.name ?? "";
  return (table, use) => {
    const kind = table === "bgp" ? "BGPPeer" : "Interface";
    if (use === "named") return statusReader(model, kind) && (() => statusRows(new DeviceState(model, read), kind));
    const sources = (TABLE_SOURCES[family]?.[table] ?? []).filter((each) => pathOf(model.schema, each) !== undefined);
    if (table === "interfaces") return statusReader(model, "Interface") && (() => statusRows(state, "Interface"));
    if (table === "bgp")
      return statusReader(model, "BGPPeer") && (() => sessionRows(state, { table, family, sources }));
    if (table === "bgp-received") {
      const paths = statusReader(model, "BGPPeer")?.prefixes?.paths(model.schema) ?? [];
      return paths.length === 0 ? undefined : () => receivedRows(state);
    }
    return sources.length === 0 ? undefined : () => sourceRows(state, { table, family, sources });
  };
}

export function onceEach(read: ReadPath): ReadPath {
  const replies = new Map<string, Promise<ReadTree>>();
  return (path) => getOrCreate(replies, formatInstancePath(path), () => read(path));
}

/** Throws if the reply has a node at the path that does not fit the modules: its row would be missing. */
export function whole(read: ReadPath): ReadPath {
  return async (path) => {
    const reply = await read(path);
    const [problem] = unreadableAt(reply, path);
    if (problem !== undefined) throw new Error(problem);
    return reply;
  };
}

async function statusRows(state: DeviceState, kind: MonitoredKind): Promise<readonly StateRow[]> {
  return [...(await state.statuses(kind))].map(([key, status]) => ({ key, value: status.state }));
}

/** A session whose type cannot be read counts as external, for which the state check is stricter. */
async function sessionRows(state: DeviceState, typeSources: TableSources): Promise<readonly StateRow[]> {
  const sessions = await statusRows(state, "BGPPeer");
  if (sessions.length === 0) return sessions;
  const types = await sourceRows(state, typeSources).catch(() => []);
  const internal = new Set(types.filter(({ value }) => value === "internal" || value === "ibgp").map(({ key }) => key));
  const holds = await holdTimes(state, typeSources);
  return sessions.map((row) => ({
    ...row,
    ...(internal.has(row.key) && { internal: true }),
    ...(holds.has(row.key) && isUp(row.value) && { hold: holds.get(row.key) }),
  }));
}

async function holdTimes(state: DeviceState, { table, family }: TableSources): Promise<ReadonlyMap<string, number>> {
  const source = holdTimeSource(family);
  if (source === undefined || pathOf(state.model.schema, source) === undefined) return new Map();
  const rows = await sourceRows(state, { table, family, sources: [source] }).catch(() => []);
  return new Map(rows.map(({ key, value }) => [key, Number(value)]));
}

async function receivedRows(state: DeviceState): Promise<readonly StateRow[]> {
  return [...(await state.prefixCounts())].flatMap(([name, families]) =>
    [...families].map(([detail, value]) => stateRow("bgp-received", { name, detail, value })),
  );
}

/** Undefined if the device's modules lack it. */
function pathOf(schema: Schema, { rows, read }: YangSource): string | undefined {
  return existingPaths(schema, [read === undefined ? rows : `${rows}/${read}`])[0];
}

interface TableSources {
  readonly table: TableName;
  readonly family: string;
  readonly sources: readonly YangSource[];
}

async function sourceRows(state: DeviceState, { table, family, sources }: TableSources): Promise<readonly StateRow[]> {
  const rows: StateRow[] = [];
  for (const source of sources) {
    const tree = await state.tree(pathOf(state.model.schema, source) ?? "");
    for (const { node, keys } of nodesAt(tree, source.rows.split("/"), new Map())) {
      const { name = "", vrf, ...rest } = source.fields(node, (each) => keys.get(each));
      const subject = reportedPeer(family, name, vrf);
      const spelled = table.startsWith("bgp") ? subject.name : name;
      if (!Number.isNaN(rest.value)) rows.push(stateRow(table, { ...rest, name: spelled, vrf: subject.vrf }));
    }
  }
  // A device with an address has at least a connected route.
  if (table === "routes" && rows.length === 0) throw new Error("the device reports no route counts");
  return rows;
}

/** Older releases of Junos call the default instance `master`. */
export function reportedPeer(family: string, address: string, vrf: string | undefined): StatusSubject {
  return peerSubject(address, family === "junos" && vrf === "master" ? undefined : vrf);
}

interface Located {
  readonly node: DataNode;
  /** Of the list entries down to the node, by `LIST/KEY`. */
  readonly keys: ReadonlyMap<string, string>;
}

function nodesAt(
  from: DataTree | DataNode,
  [step = "", ...rest]: readonly string[],
  above: Located["keys"],
): Located[] {
  return select(from, step).flatMap((node) => {
    const keys = new Map(above);
    if (node.kind === "entry")
      for (const { name, value } of entryKeys(node)) keys.set(`${node.schema.name}/${name}`, value);
    return rest.length === 0 ? { node, keys } : nodesAt(node, rest, keys);
  });
}
