/** Compiles the put of a commit without the held and missed commits that it neither touches nor needs. */
import { type PutCommit, type SeparateCommit, commitText } from "../../../../contract/commit.ts";
import type { Submission } from "../../../../contract/workflows.ts";
import { documentLabel } from "../../../../plan/review/services/document-label.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { heldFor } from "../../calendars/schedule-views.ts";
import { asNotices } from "../../../base/stored/notices.ts";
import { decryptedSubmission, readableSubmission } from "../../../base/stored/stored-submission.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { instanceChanges } from "../../plans/planning/instance-changes.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { descendsFrom, separateCommit } from "../../../base/stored/origins.ts";
import { changedByAncestors } from "./ancestor-changes.ts";
import { documentDigests, keepsDocuments } from "./document-digests.ts";
import { type Footprint, areIndependent, footprintOf } from "./footprint.ts";
import type { HeldCommit } from "./held-commits.ts";
import { leftOutNotice } from "./left-out-notice.ts";
import { passableCommits } from "./missed-commits.ts";
import { type JudgedSubmission, needsHeld } from "./needs-held.ts";
import {
  type DocumentScope,
  bothDocuments,
  onlyDocuments,
  separateCommits,
  withoutDocuments,
} from "./separate-commits.ts";

type Compile = (scope?: DocumentScope) => Promise<JudgedSubmission>;

export async function compileSeparately(
  context: ServerContext,
  submission: Submission,
  compile: Compile,
): Promise<JudgedSubmission> {
  const { store } = context;
  if (submission.kind !== "put" || submission.commit === undefined) return compile();
  const { commit, document } = submission;
  const own = separateCommit(store, commit);
  if (own !== undefined) {
    const left = separateCommits(store).filter((each) => own.leftOut.includes(each.commit.link.id));
    const reverted = await changedByAncestors(context, { commit, document }, withoutDocuments([own, ...left]));
    return withLeftOut(await compile(onlyDocuments(bothDocuments(own, reverted))), left, []);
  }
  // The files must be valid with the held changes too.
  const whole = await compile();
  const held = await passableCommits(context, commit.origins);
  const { included, parallel } = await byAncestry(context, commit, held);
  const untouched = await keptBy(context, document, included);
  const alone = await compileWithout(context, untouched, { whole, compile });
  const compiled = alone?.compiled ?? whole;
  const left = [...(alone?.left ?? []), ...independentOf(compiled, parallel)];
  const notices = await Promise.all(left.map((each) => noticeOf(context, each)));
  return withLeftOut(
    compiled,
    left.map(({ separate }) => separate),
    notices,
  );
}

/** The files have the changes of `included`. `parallel` are pull requests that were approved before their merge. */
async function byAncestry(
  { store }: ServerContext,
  commit: PutCommit,
  held: readonly HeldCommit[],
): Promise<Record<"included" | "parallel", readonly HeldCommit[]>> {
  const included: HeldCommit[] = [];
  const parallel: HeldCommit[] = [];
  for (const each of held) {
    const other = each.separate.commit;
    const isAncestor = await descendsFrom(store, commit, other);
    if (other.unmerged !== true && isAncestor) included.push(each);
    if (other.unmerged === true && !isAncestor && other.link.id !== commit.link.id) parallel.push(each);
  }
  return { included, parallel };
}

/** Those whose documents the submission has unchanged. */
async function keptBy(
  { store }: ServerContext,
  document: string,
  held: readonly HeldCommit[],
): Promise<readonly HeldCommit[]> {
  if (held.length === 0) return [];
  const later = await documentDigests((await decryptedSubmission(store, document)).files);
  const kept: HeldCommit[] = [];
  for (const each of held) {
    const earlier = await readableSubmission(store, each.document);
    if (earlier && keepsDocuments(await documentDigests(earlier.files), later, each.separate)) kept.push(each);
  }
  return kept;
}

/** Undefined if none can be left out. A commit that shares a definition with the change is put with it. */
async function compileWithout(
  context: ServerContext,
  held: readonly HeldCommit[],
  { whole, compile }: { readonly whole: JudgedSubmission; readonly compile: Compile },
): Promise<{ readonly compiled: JudgedSubmission; readonly left: readonly HeldCommit[] } | undefined> {
  if (held.length === 0) return undefined;
  const compiled = await compile(withoutDocuments(held.map(({ separate }) => separate))).catch((error: unknown) => {
    if (error instanceof RefusedError) return undefined;
    throw error;
  });
  if (compiled === undefined) return undefined;
  const left = independentOf(compiled, held);
  if (left.length < held.length) return compileWithout(context, left, { whole, compile });
  return (await needsHeld(context, whole, compiled)) ? undefined : { compiled, left };
}

function independentOf({ proposal: { body }, state }: JudgedSubmission, held: readonly HeldCommit[]): HeldCommit[] {
  if (held.length === 0) return [];
  const own: Footprint = footprintOf(instanceChanges(body, state.services, new Map()), body);
  return held.filter(({ footprint }) => areIndependent(own, footprint));
}

async function noticeOf(context: ServerContext, { view, separate, isMissed }: HeldCommit): Promise<string> {
  const { commit, services, definitions } = separate;
  const { devices } = await planSubject(context, view.plan);
  const documents = namesText([
    ...services.map((name) => `service ${name}`),
    ...definitions.map((name) => documentLabel(name)),
  ]);
  return leftOutNotice({
    commit: commitText(commit.link),
    plan: view.plan.plan,
    state: view.state,
    window: isMissed ? undefined : await heldFor(context, view),
    change: devices.length === 0 ? documents : `${documents} on ${namesText(devices)}`,
  });
}

function withLeftOut(
  compiled: JudgedSubmission,
  leftOut: readonly SeparateCommit[],
  added: readonly string[],
): JudgedSubmission {
  if (leftOut.length === 0) return compiled;
  const notices = [...asNotices("left-out-commit", added), ...(compiled.terms?.notices ?? [])];
  return { ...compiled, terms: { ...compiled.terms, leftOut, ...(notices.length > 0 && { notices }) } };
}
