/** The state of a device before and after a plan, as its outcome keeps it. */
import type { Reach } from "../documents/health-check.ts";
import type { GainTerms } from "./compare-gains.ts";
import type { ExemptionTerms } from "./exemptions.ts";
import { type StateComparison, compareTables } from "./compare-tables.ts";
import type { Awaited } from "./evidence.ts";
import { type ExpectedState, NO_SUBJECTS, type Subjects, joinedSubjects } from "./expected-state.ts";
import { prefixName, readPrefixName } from "./prefix-names.ts";
import { StateRead } from "./state-read.ts";
import { keyParts } from "./totals.ts";
import type { StateChange } from "./state-change.ts";
import { countedSupplies, statedExceptions, statedOn } from "./stated-losses.ts";
import { type DeviceTables, type StateTable, hasReadTable, isSameRow, unreadTables } from "./tables.ts";

export const TABLES_FORMAT = "tenure-state-tables/1";

export interface TablesDocument extends DeviceTables {
  readonly format: typeof TABLES_FORMAT;
  /** Only in the read before a plan's write to this device. */
  readonly expected?: ExpectedState | undefined;
}

export const LISTED_FORMAT = "tenure-listed-prefixes/1";

/** The prefixes that a plan lists for all its devices. They grow with the plan, so each report has only their digest. */
export interface ListedPrefixes {
  readonly format: typeof LISTED_FORMAT;
  /** They may be lost. */
  readonly deleted: readonly string[];
  /** They may be newly advertised. */
  readonly announces: readonly string[];
}

export type LoadDocument = <Document extends TablesDocument | ListedPrefixes>(
  digest: string,
  format: Document["format"],
) => Promise<Document>;

/** Whose state is compared, and how. */
export interface StateSubject {
  readonly device: string;
  readonly name: string;
  /** The transaction does not write to it. */
  readonly witness?: true | undefined;
  /** A loss fails the plan. */
  readonly checked?: true | undefined;
  /** Nobody asked for the check by name. It starts without the tables that have no data, and ignores unrelated losses. */
  readonly isDefault?: true | undefined;
  readonly reach?: Reach | undefined;
  /** The transaction cannot reset a session or adjacency on any of its devices. */
  readonly keepsSessions?: true | undefined;
  /** The ports and sessions whose loss the plan lists. */
  readonly down?: Subjects | undefined;
  /** The ids of its managed neighbors, by their addresses. */
  readonly peers?: Readonly<Record<string, string>> | undefined;
  /** The names of the transaction's neighbors that are beyond its limit. One device has them all. */
  readonly unchecked?: readonly string[] | undefined;
  readonly except?: readonly string[] | undefined;
  /** The statements of the request. */
  readonly expectLoss?: readonly string[] | undefined;
  readonly expectGain?: readonly string[] | undefined;
  /** Digests of the first reads of the devices on which a stated peer or port supplies prefixes. */
  readonly suppliers?: readonly string[] | undefined;
  readonly deleted?: readonly string[] | undefined;
  /** Digest of a ListedPrefixes. */
  readonly listed?: string | undefined;
  readonly prefixes?: readonly string[] | undefined;
  readonly tolerance?: number | undefined;
  /** The plan undoes another, so an unreadable table does not stop it. */
  readonly isUndo?: true | undefined;
  /** Digest of the TablesDocument before the reverted plan. */
  readonly original?: string | undefined;
  /** Digest of a TablesDocument with at least one table. */
  readonly before?: string | undefined;
  /** The change has been undone, so no loss is exempt. */
  readonly undone?: true | undefined;
}

export interface StateReport extends StateSubject, StateComparison {
  /** Digest of a TablesDocument. */
  readonly after?: string | undefined;
  /** The number of further changes. */
  readonly omitted?: number | undefined;
  /** The number of the latest reads, in a row, that lacked a table which had rows before. */
  readonly failedReads?: number | undefined;
  /** The prefixes that earlier reads of this check have shown to be unrelated. */
  readonly excused?: readonly string[] | undefined;
  /** The sessions and adjacencies that have not yet shown that they work. */
  readonly awaited?: readonly Awaited[] | undefined;
  /** It is from the second comparison, after the wait of a rollout. */
  readonly repeated?: true | undefined;
}

export interface TablesRead {
  /** Absent if nothing was stored. */
  readonly digest?: string | undefined;
  readonly tables: readonly StateTable[];
}

export interface SecondRead extends TablesRead {
  /** Since the first read of the check. */
  readonly seconds?: number | undefined;
  /** The lost prefixes that are unrelated by the reads of all devices. */
  readonly excused?: readonly string[];
}

const KEPT_CHANGES = 20;
const KEPT_EXCUSES = 200;

/** A report that compares nothing. */
export function unreadReport(subject: StateSubject, reason: string): StateReport {
  return { ...subjectOf(subject), ...compareTables(unreadTables(reason), []) };
}

/** The report until the second read. A retry keeps the first attempt's read, since that attempt may have done harm. */
export function reportBefore(subject: StateSubject, read: TablesRead): StateReport {
  const before = subject.before ?? (hasReadTable(read.tables) ? read.digest : undefined);
  if (before === undefined) return { ...subjectOf(subject), ...compareTables(read.tables, read.tables) };
  return unreadReport({ ...subject, before }, "not read after the change");
}

export async function reportAfter(
  subject: StateSubject &
    Partial<Pick<StateReport, "changes" | "excused" | "failedReads">> & { readonly before: string },
  after: SecondRead,
  loadDocument: LoadDocument,
): Promise<StateReport> {
  const load = (digest: string): Promise<TablesDocument> => loadDocument(digest, TABLES_FORMAT);
  const terms = await withListed(subject, loadDocument);
  const { tolerance, reach } = subject;
  const { seconds } = after;
  const cleared = [...(subject.excused ?? []), ...clearedPrefixes(subject.changes ?? [], after)];
  const excused = [...cleared, ...(after.excused ?? [])];
  const first = await load(subject.before);
  const original = subject.original === undefined ? undefined : (await load(subject.original)).tables;
  const comparison = compareTables(first.tables, after.tables, {
    ...(subject.undone ? { except: subject.except } : await listedDifferences(terms, first, load)),
    tolerance,
    original,
    blame: subject.isDefault && reach && { reach, excused },
    gains: gainTerms(terms),
  });
  const omitted = comparison.changes.length - KEPT_CHANGES;
  return {
    ...subjectOf(subject),
    ...comparison,
    after: after.digest,
    changes: comparison.changes.slice(0, KEPT_CHANGES).map((change) => withSince(change, subject.changes, seconds)),
    ...(omitted > 0 && { omitted }),
    ...(comparison.notCompared.some(({ hadRows }) => hadRows) && oneMoreFailedRead(subject)),
    ...(subject.isDefault && cleared.length > 0 && { excused: cleared.slice(-KEPT_EXCUSES) }),
  };
}

async function withListed(subject: StateSubject, load: LoadDocument): Promise<StateSubject> {
  const { listed, reach, deleted: own = [] } = subject;
  if (listed === undefined || reach === undefined) return subject;
  const { deleted, announces } = await load<ListedPrefixes>(listed, LISTED_FORMAT);
  return { ...subject, deleted: [...new Set([...own, ...deleted])], reach: { ...reach, announces } };
}

export function oneMoreFailedRead({ failedReads = 0 }: Pick<StateReport, "failedReads">): { failedReads: number } {
  return { failedReads: failedReads + 1 };
}

/** The lost routes of the previous read that have come back or proved unrelated. If they go again, they flap by themselves. */
function clearedPrefixes(earlier: readonly StateChange[], { tables, excused = [] }: SecondRead): readonly string[] {
  const read = new StateRead(tables);
  return earlier
    .filter(({ table, verdict, prefix }) => table === "routes" && verdict === "loss" && prefix !== undefined)
    .map(({ key, prefix = "" }) => prefixName(prefix, keyParts(key).vrf))
    .filter((name) => excused.includes(name) || (read.pathsTo(readPrefixName(name))?.length ?? 0) > 0);
}

/** Under the default check, only the reads of all devices tell whether the change has caused that. */
export function hasLostPrefix({ isDefault, changes }: StateReport): boolean {
  return isDefault === true && changes.some(({ verdict, prefix }) => verdict === "loss" && prefix !== undefined);
}

function withSince(
  change: StateChange,
  earlier: readonly StateChange[] = [],
  seconds: number | undefined,
): StateChange {
  if (change.verdict !== "loss" || (change.prefix === undefined && typeof change.before !== "number")) return change;
  const since = earlier.find((each) => isSameRow(each, change))?.since ?? seconds;
  return since === undefined ? change : { ...change, since: Math.floor(since) };
}

async function listedDifferences(
  subject: StateSubject,
  { tables, expected: own }: TablesDocument,
  load: (digest: string) => Promise<TablesDocument>,
): Promise<ExemptionTerms> {
  const { name, expectLoss, deleted, reach, down = NO_SUBJECTS } = subject;
  const suppliers = await Promise.all((subject.suppliers ?? []).map(load));
  const others = suppliers.filter(({ device }) => device !== subject.device);
  return {
    expected: { up: own?.up ?? NO_SUBJECTS, down: joinedSubjects([own?.down ?? NO_SUBJECTS, down]) },
    except: [...(subject.except ?? []), ...statedExceptions(expectLoss, { name, tables }, suppliers)],
    statedElsewhere: others.flatMap((each) => countedSupplies(expectLoss ?? [], each)),
    deleted,
    reach,
  };
}

/** A way back restores what was advertised, and a check of an earlier release judges no gains. */
function gainTerms({ name, reach, isUndo, expectGain, peers = {}, except = [] }: StateSubject): GainTerms | undefined {
  if (reach === undefined || isUndo || except.includes("bgp-sent")) return undefined;
  return { reach, stated: statedOn(name, expectGain), managed: Object.keys(peers) };
}

function subjectOf(subject: StateSubject): StateSubject {
  const { device, name, witness, checked, except, deleted, prefixes, tolerance, isUndo, original, before } = subject;
  const { expectLoss, expectGain, suppliers, isDefault, reach, down, peers, undone, keepsSessions } = subject;
  const exempt = { except, expectLoss, expectGain, suppliers, deleted, isDefault, reach, down, peers };
  return {
    device,
    name,
    witness,
    checked,
    ...exempt,
    prefixes,
    tolerance,
    isUndo,
    original,
    before,
    undone,
    keepsSessions,
    listed: subject.listed,
    unchecked: subject.unchecked,
  };
}
