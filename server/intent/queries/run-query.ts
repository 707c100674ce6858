/** The whole result of a query. It is complete before its first page, so that limits and errors come first. */
import type { FleetQuery } from "../../../contract/api/queries/requests.ts";
import type { DeviceNote, DeviceRead } from "../../../contract/api/queries/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { StateValue } from "../../../services/compile/condition.ts";
import { readsOf } from "../../../services/documents/rules/rule-expression.ts";
import { conditionMistake } from "../../../analysis/query/check-condition.ts";
import { QUERY_LIMITS, QueryLimitError, type QueryLimits } from "../../../analysis/query/limits.ts";
import { type Group, type Match, Matches } from "../../../analysis/query/matches.ts";
import { KINDS } from "../../../resources/families.ts";
import { kindNamed } from "../../../analysis/query/resource-reader.ts";
import type { Subject } from "../../../analysis/query/subject.ts";
import { eitherShape } from "../../../analysis/query/value-shape.ts";
import { type Where, readWhere } from "../../../analysis/query/where.ts";
import { deviceViews } from "../../inventory/devices/device-views.ts";
import { RequestError, badRequest } from "../../base/request-error.ts";
import { type Fleet, fleetAt } from "./fleet-at.ts";
import { deviceReads, runningFleet } from "./running-fleet.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type Readers, readersOf, scanFleet } from "./scan-fleet.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

export interface QueryResult {
  readonly revision: number;
  readonly devices: number;
  readonly answered: number;
  readonly reads: readonly DeviceRead[] | undefined;
  readonly removed: readonly string[];
  readonly rows: readonly Match[];
  readonly groups: readonly Group[] | undefined;
  readonly notes: readonly DeviceNote[];
  /** Characters of its paths and values. */
  readonly size: number;
}

export interface RunOptions {
  /** The revision of an earlier page. */
  readonly pinned?: number | undefined;
  readonly limits?: QueryLimits | undefined;
}

export async function runQuery(
  context: ServerContext,
  query: FleetQuery,
  { pinned, limits = QUERY_LIMITS }: RunOptions = {},
): Promise<QueryResult> {
  try {
    return await collect(context, query, pinned, limits);
  } catch (error) {
    if (!(error instanceof QueryLimitError)) throw error;
    const remedy = "select fewer devices, give a longer path or a simpler condition, or group by value";
    throw new RequestError(400, { code: "query-limit", message: error.message, remedy });
  }
}

async function collect(
  context: ServerContext,
  query: FleetQuery,
  pinned: number | undefined,
  limits: QueryLimits,
): Promise<QueryResult> {
  const deadline = performance.now() + limits.seconds * 1000;
  const checkTime = (): void => {
    if (performance.now() > deadline) throw new QueryLimitError(`the query took more than ${String(limits.seconds)} s`);
  };
  const subject = subjectOf(query);
  const where = query.where === undefined ? undefined : whereOf(query.where, limits);
  const isPast = query.revision !== undefined || query.at !== undefined;
  const fleet =
    query.running === "true"
      ? await runningFleet(context, query.selector, query)
      : await fleetAt(context, query.selector, query, { pinned, isPast });
  const readers = readersOf(fleet, subject);
  refuseUnreadable(subject, readers);
  const shapes = [...readers.values()].flatMap((reader) => ("read" in reader ? [reader.shape] : []));
  const mistake = shapes.length > 0 && query.where !== undefined && conditionMistake(query.where, eitherShape(shapes));
  if (typeof mistake === "string") throw badCondition(mistake);

  const isGrouped = query.groupBy !== undefined;
  const matches = new Matches({ where, isGrouped, limits });
  const drift = await driftNotes(context.store, fleet);
  const notes: DeviceNote[] = [];
  const mayMatch = where && filterOf(where);
  let answered = 0;
  for await (const answer of scanFleet(context.store, fleet, subject, { readers, afterPause: checkTime, mayMatch })) {
    checkTime();
    const { record } = answer.device;
    const failures = await inTurns(matches.add(record, answer), checkTime);
    for (const gap of [...answer.gaps, ...failures]) notes.push({ device: record.name, ...gap });
    if (!answer.isRead) continue;
    answered += 1;
    const message = drift.get(record.id);
    if (message !== undefined) notes.push({ device: record.name, reason: "drifted", message });
  }
  if (matches.failure !== undefined && where?.hasDecided === false)
    throw badCondition(`it failed on every node, such as ${matches.failure}`);
  return {
    revision: fleet.revision,
    devices: fleet.devices.length,
    answered,
    reads: deviceReads(fleet),
    removed: fleet.devices.flatMap(({ record }) => (record.state === "removed" ? [record.name] : [])),
    rows: matches.rows,
    groups: isGrouped ? matches.groups() : undefined,
    notes,
    size: matches.size,
  };
}

const FILTER_MS = 5;

/**
 * The store calls the filter for all distinct values of a column without a pause. After a few milliseconds of that it
 * accepts the rest, which `Matches` then tests in steps.
 */
function filterOf(where: Where): (value: StateValue) => boolean {
  let began: number | undefined;
  return (value) => {
    if (began === undefined) {
      began = performance.now();
      setImmediate(() => (began = undefined));
    }
    return performance.now() - began > FILTER_MS || where.test(value) !== false;
  };
}

function subjectOf({ path, kind, where }: FleetQuery): Subject {
  if (path !== undefined && kind === undefined) return { path, ...readsOf([where]) };
  if (path !== undefined || kind === undefined) throw badRequest("give either a path or a resource kind");
  const name = kindNamed(kind);
  if (name === undefined) throw badRequest(`unknown kind ${kind}; expected ${[...KINDS.keys()].join(", ")}`);
  return { kind: name };
}

function whereOf(expression: string, limits: QueryLimits): Where {
  const where = readWhere(expression, limits.conditionCost);
  if ("test" in where) return where;
  throw badCondition(where.expected === undefined ? where.message : `${where.message}; expected ${where.expected}`);
}

function badCondition(message: string): RequestError {
  return new RequestError(400, { code: "query-condition", message: `invalid condition: ${message}` });
}

/** A subject that is only unmanaged exists, so its devices are named in notes. */
function refuseUnreadable(subject: Subject, readers: Readers): void {
  const refusals = [...readers.values()].flatMap((each) =>
    "read" in each || each.reason === "unmanaged" ? [] : [each],
  );
  // The model in which the path gets furthest explains it best.
  const reach = ({ reason, diagnostics }: (typeof refusals)[number]): number =>
    reason === "not-evaluated" ? Number.MAX_SAFE_INTEGER : (diagnostics?.[0]?.offset ?? 0);
  const [best] = refusals.sort((a, b) => reach(b) - reach(a));
  if (best === undefined || refusals.length < readers.size) return;
  const name = "path" in subject ? `path ${subject.path}` : `kind ${subject.kind}`;
  const failure = best.reason === "not-in-model" ? `no selected device has the ${name}` : `cannot query the ${name}`;
  const expected = best.diagnostics?.[0]?.expected;
  const message = `${failure}: ${best.message}${expected === undefined ? "" : `; expected ${expected}`}`;
  const isValue = "path" in subject && !subject.path.startsWith("/") && best.reason === "not-in-model";
  const remedy = isValue ? "to find a value without its path: tenure search TEXT" : undefined;
  throw new RequestError(400, { code: "query-path", message, remedy });
}

/** By device id. Only the latest drift check is stored, whatever revision is queried. */
export async function driftNotes(
  store: GraphStore,
  { devices, revision, isRunning }: Fleet,
): Promise<ReadonlyMap<string, string>> {
  if (isRunning) return new Map();
  const present = devices.map(({ record }) => record).filter(({ state }) => state !== "removed");
  const notes = new Map<string, string>();
  for (const { id, sync } of await deviceViews(store, present)) {
    const check = sync.kind === "unchecked" ? sync.last : sync;
    if (check?.kind !== "drift") continue;
    const isOther = sync.kind === "unchecked" ? revision !== check.revision : revision < (await newestOf(store, id));
    const unknown = isOther ? `; drift at revision ${String(revision)} is not known` : "";
    notes.set(id, `the latest drift check found differences; rows show desired state${unknown}`);
  }
  return notes;
}

function newestOf(store: GraphStore, id: string): Promise<number> {
  return store.newestRevision({ kind: "device", id });
}
