/** Snapshots of state tables. A snapshot is the result of its run, or one stored read of a plan's outcome. */
import { workflowId } from "../../../contract/workflows.ts";
import type { ReadStateResult, StateOutcome } from "../../../contract/workflows/state.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import type { StateSnapshot } from "../../../plan/state/snapshots.ts";
import { TABLES_FORMAT, type TablesDocument } from "../../../plan/state/state-report.ts";
import { type DeviceTables, listedPrefixes, unreadTables, withoutLists } from "../../../plan/state/tables.ts";
import { askUntil } from "../../base/long-poll.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, conflict, failureBody, notFound } from "../../base/request-error.ts";

/** So that `state diff` can read the snapshot as a file. Further devices keep only their counts. */
const MOST_PREFIXES = 1_000_000;

export async function getSnapshot(
  context: RequestContext,
  snapshot: string,
  waitSeconds: number,
): Promise<StateSnapshot> {
  const { store, temporal, closing } = context;
  if (/^[0-9a-f]{64}$/u.test(snapshot)) return { snapshot, devices: [await deviceTables(store, snapshot, snapshot)] };
  const run = await askUntil(() => temporal.state(workflowId.readState(snapshot)), {
    done: (now) => now?.kind !== "running",
    waitSeconds,
    signal: closing,
  });
  if (run === undefined) throw unknownSnapshot(snapshot);
  if (run.kind === "failed") throw new RequestError(409, failureBody(run.failure));
  if (run.kind !== "completed") throw conflict("wrong-state", `snapshot ${snapshot} is still being read`, "ask again");
  const { query, outcomes } = run.result as ReadStateResult;
  if (query.tables !== true) throw unknownSnapshot(snapshot);
  const devices: DeviceTables[] = [];
  let prefixes = 0;
  for (const outcome of await loadList(store, outcomes)) {
    const read = await tablesOf(store, snapshot, outcome);
    prefixes += listedPrefixes(read.tables);
    devices.push(prefixes > MOST_PREFIXES ? { ...read, tables: withoutLists(read.tables) } : read);
  }
  return { snapshot, devices: devices.sort((a, b) => compareNames(a.name, b.name)) };
}

async function tablesOf(store: GraphStore, snapshot: string, outcome: StateOutcome): Promise<DeviceTables> {
  if (outcome.kind === "read") return deviceTables(store, snapshot, outcome.state);
  const { device, message } = outcome;
  return { device, name: (await store.device(device))?.name ?? device, tables: unreadTables(message) };
}

/** Only a document of state tables is given out. */
async function deviceTables(store: GraphStore, snapshot: string, digest: string): Promise<DeviceTables> {
  const text = (await store.documents.has(digest)) ? await store.documents.getText(digest) : "";
  if (!text.startsWith(`{"format":"${TABLES_FORMAT}"`)) throw unknownSnapshot(snapshot);
  const { device, name, time, tables } = JSON.parse(text) as TablesDocument;
  return { device, name, time, tables };
}

function unknownSnapshot(snapshot: string): RequestError {
  return notFound(
    "unknown-snapshot",
    `there is no snapshot ${snapshot}, or it is no longer kept`,
    "take one: tenure state snapshot SELECTOR",
  );
}
