/** Reads the state tables of a device in an open session. */
import type { DeviceModel } from "../../../analysis/health/device-state.ts";
import { yangTableSource } from "../../../analysis/health/yang-tables.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import { type TableSource, collectTables } from "../../../plan/state/collect-tables.ts";
import { withPrefixLists } from "../../../plan/state/list-prefixes.ts";
import { type Routing, requiredTables, withRelevance } from "../../../plan/state/required-tables.ts";
import { titlesText } from "../../../plan/state/state-text.ts";
import { TABLES_FORMAT, type TablesDocument } from "../../../plan/state/state-report.ts";
import { type StateTable, TABLE_NAMES, withoutTimers } from "../../../plan/state/tables.ts";
import type { DeviceConnection } from "../../../providers/capability.ts";
import { tableRules } from "../../../plan/device/profile/cli-rules.ts";
import { ShowCommandError, canReadState, canReadTables } from "../../../providers/read-state.ts";
import { isProviderError } from "../../../providers/error.ts";
import { asRefusal } from "../write/step-error.ts";
import { checkRead } from "./state-of.ts";

const PROBLEM_CHARACTERS = 200;

export function sourceOf(connection: DeviceConnection, model: DeviceModel): TableSource {
  return canReadState(connection) ? checkRead(connection, model).tables : () => undefined;
}

/** If not, a login would be of no use. */
export function hasTables(model: DeviceModel): boolean {
  const { shell } = model.profile;
  if (shell !== undefined) return TABLE_NAMES.some((name) => tableRules(shell, name).length > 0);
  const source = yangTableSource(model, () => Promise.reject(new Error("no table is read")));
  return TABLE_NAMES.some((name) => source(name) !== undefined);
}

export interface TablesRequest {
  readonly describe: (error: unknown) => string;
  /** The read that the other checks of the round use. Default: a new one. */
  readonly tables?: TableSource | undefined;
  /** Those that the check names. */
  readonly prefixes?: readonly string[] | undefined;
  /** For a read that must be quick, such as the second one of a rollout that only reports. */
  readonly countsOnly?: boolean | undefined;
  /** The default check compares counts if the device refuses a list of prefixes, or prints an unknown line in it. */
  readonly isDefault?: boolean | undefined;
}

/** A table that cannot be read has a problem instead of rows. Only `describe` can make it throw. */
export async function readTables(
  connection: DeviceConnection,
  model: DeviceModel,
  request: TablesRequest,
): Promise<readonly StateTable[]> {
  const { prefixes: named = [], countsOnly = false } = request;
  const describe = (error: unknown): string => problemText(request.describe(error));
  const tables = await collectTables(request.tables ?? sourceOf(connection, model), describe);
  const source = canReadTables(connection) && !countsOnly ? connection.prefixSource?.() : undefined;
  const keepsCounts = (error: unknown): boolean => request.isDefault === true && error instanceof ShowCommandError;
  return source === undefined ? tables : withPrefixLists(tables, { source, named, describe, keepsCounts });
}

/** The same, but throws if the device rejects the login or stops answering, which says nothing about a table. */
export function readAnsweredTables(
  connection: DeviceConnection,
  model: DeviceModel,
  request: TablesRequest,
): Promise<readonly StateTable[]> {
  const describe = (error: unknown): string => request.describe(isProviderError(error) ? asRefusal(error) : error);
  return readTables(connection, model, { ...request, describe });
}

/**
 * The first read of the default check. Throws if the device refuses or fails the read of a required table.
 * A device that answers without the data may have none, so that table only has a problem.
 */
export async function readDefaultBaseline(
  connection: DeviceConnection,
  model: DeviceModel,
  request: TablesRequest,
  routing: Routing,
): Promise<readonly StateTable[]> {
  const failures = new Map<string | undefined, Error>();
  const describe = (error: unknown): string => {
    const text = request.describe(error);
    if (isProviderError(error) || error instanceof ShowCommandError) failures.set(problemText(text), error);
    return text;
  };
  const tables = await readTables(connection, model, { ...request, describe });
  const required = requiredTables(routing);
  const unread = tables.find(({ name, problem }) => required.includes(name) && failures.has(problem));
  if (unread === undefined) return withRelevance(tables, routing);
  const failure = failures.get(unread.problem);
  // The workflow retries a lost session.
  if (isProviderError(failure)) asRefusal(failure);
  const skip =
    model.profile.shell === undefined ? "" : `skip it with the provider option skipReads=state-${unread.name}, `;
  throw new Error(
    `could not read ${titlesText([unread.name])} for the default check (${unread.problem ?? ""}). Make this state readable, ${skip}or repeat the command with --no-check`,
  );
}

export function problemText(message: string): string {
  return cutText(message, PROBLEM_CHARACTERS);
}

export function tablesDocument({ id, name }: DeviceReference, tables: readonly StateTable[]): TablesDocument {
  return { format: TABLES_FORMAT, device: id, name, time: new Date().toISOString(), tables: withoutTimers(tables) };
}
