/**
 * A hold ends once a commit is applied that restores every document which the held commit changed.
 * Operations cannot show that: a later plan also lacks them if it has no `--prune`, or if the service is paused.
 */
import { type PutCommit, homeOrigins } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { plannedPut } from "../../changes/newer-puts/last-files.ts";
import { coversAllFiles, putsSameFiles } from "../../commits/covered-files.ts";
import { descendsFrom } from "../../../base/stored/origins.ts";
import { hasFiledDocument } from "../../commits/filed-service.ts";
import { readFiled } from "../../commits/record-files.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { revisionBody } from "../../../base/stored/stored-plan.ts";

export async function isRevertedInGit(context: CacheContext, held: PlanView): Promise<boolean> {
  const { store } = context;
  const { commit } = await planSubject(context, held.plan);
  const body = commit && (await revisionBody(store, held.plan.body));
  if (commit === undefined || body === undefined) return false;
  for (const { plan } of (await store.planIndex()).classes.since(PlanState.applied, held)) {
    if (!(await putsDescendant(context, plan, commit))) continue;
    if (!(await coversDocuments(context, plan, { plan: held.plan, commit, body }))) continue;
    if ((await compareFiles(context, plan, body)) !== "as-before") continue;
    // If the held commit changed no document, its operations come from the inventory or a secret.
    return (await compareFiles(context, held.plan, body)) === "changed";
  }
  return false;
}

async function putsDescendant(context: CacheContext, plan: PlanRecord, held: PutCommit): Promise<boolean> {
  const { commit } = await planSubject(context, plan);
  return commit !== undefined && commit.unmerged !== true && descendsFrom(context.store, commit, held);
}

interface HeldCommit {
  readonly plan: PlanRecord;
  readonly commit: PutCommit;
  readonly body: RevisionBody;
}

/** Whether a held document that the plan's files lack was deleted, and not just left out. */
async function coversDocuments(context: CacheContext, plan: PlanRecord, held: HeldCommit): Promise<boolean> {
  const { origins: covered = [] } = (await planSubject(context, plan)).commit ?? {};
  // Single files show no deletion.
  if (covered.length === 0) return !createsDocument(held.body) && putsSameFiles(context.store, plan, held.plan);
  const origins = homeOrigins(held.commit);
  if (origins.length === 0) return coversAllFiles(context, covered, held.plan);
  return origins.every((origin) => covered.includes(origin));
}

function createsDocument({ services, definitions, basis }: RevisionBody): boolean {
  const revisions = new Map(basis.services.map(({ name, revision }) => [name, revision]));
  const texts = new Map(basis.definitions.map(({ name, document }) => [name, document]));
  return (
    services.some(({ name }) => revisions.get(name) === undefined) ||
    definitions.some(({ name }) => texts.get(name) === undefined)
  );
}

/** Compares the plan's files with the documents that the held revision would replace. */
async function compareFiles(
  context: CacheContext,
  plan: PlanRecord,
  { services, definitions, basis }: RevisionBody,
): Promise<"as-before" | "changed" | "unknown"> {
  const { store } = context;
  const put = await plannedPut(store, plan);
  const filed = put && (await readFiled(context, put.document));
  if (filed === undefined) return "unknown";
  const texts = new Map(filed.definitions.map(({ name, document }) => [name, document]));
  const earlierTexts = new Map(basis.definitions.map(({ name, document }) => [name, document]));
  if (definitions.some(({ name }) => texts.get(name) !== earlierTexts.get(name))) return "changed";

  const files = new Map(filed.services.map((each) => [each.name, each]));
  const revisions = new Map(basis.services.map(({ name, revision }) => [name, revision]));
  const devices = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const oldest = (await store.prunedAt())?.revision ?? 0;
  for (const { name } of services) {
    const file = files.get(name);
    const revision = revisions.get(name);
    if (file === undefined && revision === undefined) continue;
    if (file === undefined || revision === undefined) return "changed";
    const before = await store.service(name, { revision: Math.max(revision, oldest) });
    if (before?.revision !== revision) return "unknown";
    if (!hasFiledDocument(before, file, devices)) return "changed";
  }
  return "as-before";
}
