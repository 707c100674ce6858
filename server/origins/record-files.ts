/** Keeps what the files of a put define, once desired state has them. */
import { PlanState } from "../../contract/plan-state.ts";
import type { Submission } from "../../contract/workflows.ts";
import type { OriginFiles } from "../../graph/access/origin-files-log.ts";
import type { AppliedCommit } from "../../graph/access/origin-log.ts";
import { canonicalJson, digestOf } from "../../graph/canonical-json.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import { isSubmitted, originFinder } from "../../services/documents/origins.ts";
import type { CacheContext } from "../caches.ts";
import { decryptedSubmission, storedSubmission } from "../changes/stored-submission.ts";
import { isDefect } from "../defect.ts";
import { inGroups } from "../in-groups.ts";
import { planSubject } from "../plans/plan-subject.ts";
import { planContents, unlessPruned } from "../plans/stored-plan.ts";
import { isBehind } from "../plans/unfinished-plans.ts";
import { readFiles } from "../services/read-files.ts";
import { filedService } from "./filed-service.ts";
import { definitionsAfter } from "./lost-files.ts";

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
    time = Date.now(),
  }: { readonly unsent?: Omit<Recorded[number], "commit"> | undefined; readonly time?: number } = {},
): Promise<void> {
  if (submission?.kind !== "put") return;
  const { store } = context;
  const { commit, document } = submission;
  const { directories } = (await unlessPruned(storedSubmission(store, document))) ?? {};
  const filed = (commit ?? directories) && (await readFiled(context, document));
  if (filed === undefined) return;
  const origins: OriginFiles[] = [];
  for (const { origin, commit: applied } of store.origins.table) {
    if (commit?.link.id !== applied || !commit.origins.includes(origin)) continue;
    const before = store.originFiles.table.origins.find((each) => each.origin === origin);
    // Single files say nothing about the others.
    const kept = isSubmitted({ directories }, origin) ? { services: [], definitions: [] } : before;
    if (kept === undefined) continue;
    const own = filed.services.filter(({ directory }) => isSubmitted({ directories: [origin] }, directory));
    // A single file has no directory within the origin, so its definitions stay in theirs.
    const homes = new Map(kept.definitions.map(({ name, directory }) => [name, directory]));
    const given = filed.definitions.map((each) => ({ ...each, directory: homes.get(each.name) ?? each.directory }));
    origins.push({
      origin,
      commit: commit.link,
      time: before?.commit.id === applied ? before.time : time,
      services: lastOfEachName([...kept.services, ...own]),
      definitions: lastOfEachName([...kept.definitions, ...given]),
      merged: commit.unmerged && (before?.merged ?? before),
      recorded: await stillUnsent(store, [
        ...(before?.recorded ?? []),
        ...(unsent ? [{ ...unsent, commit: commit.link }] : []),
      ]),
    });
  }
  const put = { directories, given: filed.definitions, stored: await store.definitions() };
  await store.originFiles.record((table) => {
    const definitions = definitionsAfter(table.definitions, put);
    const isSame = origins.length === 0 && canonicalJson(definitions) === canonicalJson(table.definitions);
    return isSame ? undefined : { origins, definitions };
  });
}

/** For a commit that an earlier release applied. Does nothing if its plan was pruned. */
export async function recoverFiles(context: CacheContext, { origin, commit: id }: AppliedCommit): Promise<void> {
  for (const { plan, latest } of await context.store.plans([PlanState.applied, PlanState.partial])) {
    const { commit } = await planSubject(context, plan);
    if (commit?.link.id !== id || !commit.origins.includes(origin)) continue;
    await recordFiles(context, (await planContents(context.store, plan)).submission, { time: Date.parse(latest.time) });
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

async function readFiled(
  { store, caches }: CacheContext,
  document: string,
): Promise<Pick<OriginFiles, "services" | "definitions"> | undefined> {
  // A missing key must not fail a revision whose devices are written. The origin is then reported as unknown.
  const submission = await decryptedSubmission(store, document).catch((error: unknown) => {
    if (isDefect(error)) throw error;
  });
  if (!submission) return undefined;
  const read = await readFiles(caches, submission.files);
  if (read.kind === "error") return undefined;
  const ids = new Map((await store.devices()).map(({ name, id }) => [name, id]));
  const placeOf = originFinder(submission, new Map((await store.services()).map((each) => [each.name, each])));
  const directories = new Map(submission.files.map(({ name, directory }) => [name, directory]));
  return {
    services: read.value.instances.map((each) => filedService(each, placeOf(each).origin ?? "", ids)),
    definitions: read.value.definitions.map(({ name, version, json, position }) => ({
      name,
      version,
      directory: directories.get(position.source) ?? "",
      document: digestOf(canonicalText(json as object)),
    })),
  };
}
