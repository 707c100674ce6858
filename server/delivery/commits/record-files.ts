/** Keeps what the files of a put define, once desired state has them. */
import type { Submission } from "../../../contract/workflows.ts";
import type { FiledDefinition, FiledService, OriginFiles } from "../../../graph/access/origin-files-log.ts";
import type { AppliedCommit } from "../../../graph/access/origin-log.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isSubmitted, originFinder } from "../../../services/documents/origins.ts";
import type { CacheContext } from "../../base/caches.ts";
import { readableSubmission, storedSubmission } from "../../base/stored/stored-submission.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";
import { isBehind } from "../../inventory/transactions/unfinished-plans.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { filedService } from "./filed-service.ts";
import { putsAfter } from "./put-origins.ts";
import { definitionsAfter } from "./lost-files.ts";
import { type OriginPath, originPaths } from "./file-homes.ts";
import { plansBy } from "../../base/stored/groups/plans-by.ts";
import { WRITTEN_BY_COMMIT } from "../../base/stored/groups/groupings.ts";
import type { DocumentNames, PutCommit, SeparateCommit } from "../../../contract/commit.ts";
import { isOvertaken, separateCommit } from "../../base/stored/origins.ts";
import { type DocumentScope, onlyDocuments, withoutDocuments } from "./separate/separate-commits.ts";

type Recorded = OriginFiles["recorded"];

/** Undefined if they are not known. */
export function filesOf(store: GraphStore, { origin, commit }: AppliedCommit): OriginFiles | undefined {
  const last = store.originFiles.table.origins.find((each) => each.origin === origin);
  return [last, last?.merged].find((each) => each?.commit.id === commit);
}

/** Call it after the put's commit was recorded as applied. Safe to repeat. */
export async function recordFiles(
  context: CacheContext,
  submission: Submission | undefined,
  {
    unsent,
    leftOut = [],
    time = Date.now(),
    after = context.store.journal.last.n,
  }: {
    readonly unsent?: Omit<Recorded[number], "commit"> | undefined;
    readonly leftOut?: readonly SeparateCommit[];
    readonly time?: number;
    readonly after?: number;
  } = {},
): Promise<void> {
  if (submission?.kind !== "put") return;
  const { store } = context;
  const { commit, document } = submission;
  const stored = await unlessPruned(storedSubmission(store, document));
  const directories = stored?.directories;
  const names = new Set(stored?.format === "tenure-submission/2" ? stored.services : []);
  const isTracked = store.originFiles.table.services?.some(({ name }) => names.has(name)) === true;
  if (commit === undefined && directories === undefined && !isTracked) return;
  const filed = await readFiled(context, document);
  const scope = await appliedScope(store, commit, leftOut);
  if (filed === undefined || scope === undefined) return;
  const origins: OriginFiles[] = [];
  for (const { origin, commit: applied } of store.origins.table) {
    if (commit?.origins.includes(origin) !== true) continue;
    const before = store.originFiles.table.origins.find((each) => each.origin === origin);
    // A separate commit adds its documents to those of the descendant that was applied before it.
    const link = [commit.link, before?.commit].find((each) => each?.id === applied);
    if (link === undefined || (link !== commit.link && separateCommit(store, commit) === undefined)) continue;
    // Plans of releases up to 0.12 have origins for single files too. These say nothing about the other files.
    const kept = isSubmitted({ directories }, origin) ? { services: [], definitions: [] } : before;
    if (kept === undefined) continue;
    const own = filed.services.filter(({ directory }) => isSubmitted({ directories: [origin] }, directory));
    // A single file has no directory within the origin, so its definitions stay in theirs.
    const homes = new Map(kept.definitions.map(({ name, directory }) => [name, directory]));
    const given = filed.definitions.map((each) => ({ ...each, directory: homes.get(each.name) ?? each.directory }));
    origins.push({
      origin,
      anyFile: filed.namedOrigins.find((each) => each.origin === origin)?.anyFile ?? before?.anyFile,
      commit: link,
      time: before?.commit.id === applied ? before.time : time,
      after: before?.commit.id === applied ? before.after : after,
      services: lastOfEachName([...kept.services, ...withinScope(scope, "services", own, before?.services)]),
      definitions: lastOfEachName([
        ...kept.definitions,
        ...withinScope(scope, "definitions", given, before?.definitions),
      ]),
      merged: commit.unmerged && (before?.merged ?? before),
      recorded: await stillUnsent(store, [
        ...(before?.recorded ?? []),
        ...(unsent ? [{ ...unsent, commit: commit.link }] : []),
      ]),
    });
  }
  const present = await store.definitions();
  const revision = await store.currentRevision();
  const isPut = ({ directory }: FiledService | FiledDefinition): boolean => isSubmitted({ directories }, directory);
  await store.originFiles.record((table) => {
    const lastDefinitions = table.definitions.filter((each) => isPut(each) && !each.isGone);
    const given = withinScope(scope, "definitions", filed.definitions, lastDefinitions);
    const definitions = definitionsAfter(table.definitions, { directories, given, stored: present });
    const inPlace = withinScope(scope, "services", filed.inPlace, table.services?.filter(isPut));
    const known = table.services ?? [];
    const services = dated(servicesAfter(known, directories, inPlace), known, revision);
    const puts = putsAfter(table.puts ?? [], directories ?? [], revision);
    const recorded = canonicalJson([table.definitions, known, table.puts ?? []]);
    const isSame = canonicalJson([definitions, services, puts]) === recorded;
    return isSame && origins.length === 0 ? undefined : { origins, definitions, services, puts };
  });
}

/** The documents that desired state took from the put. Undefined if they were recorded, and another commit is applied too. */
async function appliedScope(
  store: GraphStore,
  commit: PutCommit | undefined,
  leftOut: readonly SeparateCommit[],
): Promise<DocumentScope | undefined> {
  if (commit === undefined || !(await isOvertaken(store, commit))) return withoutDocuments(leftOut);
  const own = separateCommit(store, commit);
  return own && onlyDocuments(own);
}

/** A document outside the scope keeps its last record, or has none. */
function withinScope<Row extends { readonly name: string }>(
  scope: DocumentScope,
  kind: keyof DocumentNames,
  given: readonly Row[],
  last: readonly Row[] = [],
): readonly Row[] {
  return [...given.filter(({ name }) => scope(kind, name)), ...last.filter(({ name }) => !scope(kind, name))];
}

/** A file that is put alone counts only if it is the very file that its directory was put with. */
function servicesAfter(
  known: readonly FiledService[],
  directories: readonly string[] | undefined,
  given: readonly FiledService[],
): readonly FiledService[] {
  const isPut = ({ directory }: FiledService): boolean => isSubmitted({ directories }, directory);
  const placeOf = ({ name, directory, file }: FiledService): string => JSON.stringify([name, directory, file]);
  const files = new Map(given.map((each) => [placeOf(each), each]));
  const others = known.filter((each) => !isPut(each)).map((each) => files.get(placeOf(each)) ?? each);
  return [...others, ...given.filter(isPut)];
}

function dated(
  rows: readonly FiledService[],
  known: readonly FiledService[],
  revision: number,
): readonly FiledService[] {
  const keyOf = (row: FiledService): string => JSON.stringify([row.name, row.directory]);
  const earlier = new Map(known.map((row) => [keyOf(row), row]));
  return rows.map((row) => {
    const old = earlier.get(keyOf(row));
    const isSame = old === row || (old && canonicalJson({ ...row, since: old.since }) === canonicalJson(old));
    return old !== undefined && isSame ? old : { ...row, since: revision };
  });
}

/** For a commit that an earlier release applied. Does nothing if its plan was pruned. */
export async function recoverFiles(context: CacheContext, { origin, commit: id }: AppliedCommit): Promise<void> {
  for (const { plan, latest, changed } of (await plansBy(context, WRITTEN_BY_COMMIT)).of([id])) {
    const { commit } = await planSubject(context, plan);
    if (!commit?.origins.includes(origin)) continue;
    await recordFiles(context, (await planContents(context.store, plan)).submission, {
      time: Date.parse(latest.time),
      after: changed,
    });
  }
}

export async function stillUnsent(store: GraphStore, recorded: Recorded): Promise<Recorded> {
  const all = await inGroups(recorded, async (each) => {
    const behind = await inGroups(each.devices, (id) => isBehind(store, id, each.revision));
    return { ...each, devices: each.devices.filter((_, index) => behind[index]) };
  });
  return all.filter(({ devices }) => devices.length > 0);
}

function lastOfEachName<Row extends { readonly name: string }>(rows: readonly Row[]): readonly Row[] {
  return [...new Map(rows.map((row) => [row.name, row])).values()];
}

interface Filed extends Pick<OriginFiles, "services" | "definitions"> {
  /** The services with the directories of their files. A single file need not be in its service's origin. */
  readonly inPlace: readonly FiledService[];
  readonly namedOrigins: readonly OriginPath[];
}

export async function readFiled({ store, caches }: CacheContext, document: string): Promise<Filed | undefined> {
  // A missing key must not fail a revision whose devices are written. The origin is then reported as unknown.
  const submission = await readableSubmission(store, document);
  if (!submission) return undefined;
  const read = await readFiles(caches, submission.files);
  if (read.kind === "error") return undefined;
  const ids = new Map((await store.devices()).map(({ name, id }) => [name, id]));
  const placeOf = originFinder(submission, new Map((await store.services()).map((each) => [each.name, each])));
  const directories = new Map(submission.files.map(({ name, directory }) => [name, directory]));
  const services: FiledService[] = [];
  const inPlace: FiledService[] = [];
  for (const instance of read.value.instances) {
    const filed = filedService(instance, placeOf(instance).origin ?? "", ids);
    services.push(filed);
    inPlace.push({ ...filed, directory: directories.get(instance.position.source) ?? "" });
  }
  return {
    services,
    inPlace,
    namedOrigins: originPaths(submission).filter(({ origin }) => !origin.startsWith("/")),
    definitions: read.value.definitions.map(({ name, version, json, position }) => ({
      name,
      version,
      directory: directories.get(position.source) ?? "",
      document: digestOf(canonicalText(json as object)),
    })),
  };
}
