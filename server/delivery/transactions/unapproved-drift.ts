/**
 * A save makes the whole running configuration permanent, so each node must be as desired, or as an approved plan
 * expected it. An approval may be given to an earlier plan that had less drift; it covers only that drift.
 */
import type { SaveQuestion } from "../../../contract/activities/transaction.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { approverOfPlan, factOf } from "../../../graph/plans/plan-facts.ts";
import { plansWithFact } from "../../../graph/plans/write-facts.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { changesSince, verifyExpected } from "../../../plan/apply/verify-change.ts";
import { isCausedBy, unmanagedChanges } from "../../../plan/device/scope/unmanaged-changes.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { type Finding, findingPaths, isKeptDrift, isUndecided } from "../../../plan/finding.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { reviewedDigest, storedHeader } from "../../base/stored/stored-procedure.ts";
import { compareWithAccepted, readFingerprints } from "../../inventory/devices/accepted-unmanaged.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { MAX_UNSENT, unsentRevisions } from "../changes/own-changes.ts";
import { GRAPH_PATIENCE_MS } from "./fence.ts";
import { loadBeside, meets, overlap, placeOf, placesOf, sectionFor } from "./section-read.ts";

/** Why the device must not be saved with this running configuration. Undefined if it may be. */
export async function saveRefusal(context: ServerContext, question: SaveQuestion): Promise<string | undefined> {
  const { store } = context;
  const { observation } = question;
  await store.graph.requireWithin(GRAPH_PATIENCE_MS);
  const read = await readObservation(context.read, observation);
  const uncovered: (readonly string[])[] = [];
  for (const plan of new Set([question.plan ?? [], await plansWithFact(store, "Unsaved", read.device)].flat())) {
    const paths = await unlessPruned(uncoveredPaths(context, plan, read));
    // The usual case needs no comparison with desired state.
    if (paths?.length === 0) return undefined;
    if (paths !== undefined) uncovered.push(paths);
  }
  const unapproved = (paths: readonly string[]): readonly string[] => uncovered.reduce(overlap, paths);
  const { name } = await context.device(read.device);
  const compared = await compareStoredRead(context, observation, await store.currentRevision());
  if (compared === undefined)
    return `${name} cannot be compared with its desired configuration. Run: tenure import ${name}, then tenure device save ${name}`;
  const { changes, isKnown } = await compareWithAccepted(context, read);
  const unmanaged = unapproved(changes.map(({ path }) => path));
  if (unmanaged.length > 0 && !isKnown)
    return `the unmanaged nodes of ${name} have not been checked for drift yet. Run: tenure drift ${name}, then tenure device save ${name}`;
  const drift = [
    ...unmanaged,
    ...unapproved(compared.findings.filter(isUndecided).flatMap(findingPaths)),
    ...(await withoutUnsent(context, read.device, observation, unapproved(compared.operations.map(placeOf)))),
  ];
  if (drift.length === 0) return undefined;
  return `${name} has drift that nobody approved. To review it, run: tenure drift ${name}. Overwrite it, or accept it and then run: tenure device save ${name}`;
}

/** Leaves out the paths at which the device is as desired before a revision that Tenure has not sent to it. */
async function withoutUnsent(
  context: ServerContext,
  device: string,
  observation: string,
  paths: readonly string[],
): Promise<readonly string[]> {
  const differencesAt = async (revision: number): Promise<((path: string) => boolean) | undefined> => {
    const compared = await unlessPruned(compareStoredRead(context, observation, revision));
    return compared && meets(compared.operations.map(placeOf));
  };
  let left = paths;
  for (const revision of (await unsentRevisions(context.store, device)).slice(0, MAX_UNSENT)) {
    if (left.length === 0) break;
    const before = await differencesAt(revision - 1);
    const after = await differencesAt(revision);
    if (before !== undefined && after !== undefined) left = left.filter((path) => before(path) || !after(path));
  }
  return left;
}

/** Where the read is not what the plan's approvers expected. Undefined if the plan says nothing about this read. */
async function uncoveredPaths(
  context: ServerContext,
  plan: string,
  read: ObservationDocument,
): Promise<readonly string[] | undefined> {
  const own = await sectionFor(context.store, plan, read.device);
  const loaded = own && (await loadBeside(context, own.section, read));
  if (own === undefined || loaded === undefined) return undefined;
  const { section, options } = own;
  const { base, live } = loaded;
  const written = new Set(section.operations.map(({ path }) => path));
  const unmanaged = unmanagedChanges(
    await readFingerprints(context.read, base.plannedScope),
    await readFingerprints(context.read, read.scopeReport),
  );
  const unexpected = verifyExpected(base, live).mismatches.map(placeOf);
  // A device test also saves the state that it restores.
  const isTest = options.test !== undefined;
  return [
    ...(isTest ? overlap(unexpected, changesSince(base, base.planned, live).map(placeOf)) : unexpected),
    ...unmanaged.filter((change) => !isCausedBy(written, change)).map(({ path }) => path),
    ...(await unreviewedDrift(context, plan, section)).flatMap(placesOf),
  ];
}

/** The drift that the section keeps, and that one of the plan's approvers has not seen. */
async function unreviewedDrift(
  context: ServerContext,
  plan: string,
  section: PlanSection,
): Promise<readonly Finding[]> {
  const kept = await keptDrift(context, section);
  if (kept.size === 0) return [];
  const reviews: (ReadonlyMap<string, Finding> | undefined)[] = [];
  for (const approval of await context.store.approvals(plan))
    if (approval.kind === "approval")
      reviews.push(await unlessPruned(reviewedDrift(context, plan, approval.approver, section.name)));
  return [...kept].flatMap(([key, finding]) => (reviews.every((each) => each?.has(key) === true) ? [] : finding));
}

async function reviewedDrift(
  context: ServerContext,
  plan: string,
  approver: string,
  name: string,
): Promise<ReadonlyMap<string, Finding> | undefined> {
  const { store } = context;
  const header = await reviewedHeader(store, plan, approver);
  const section = header === undefined ? undefined : (await storedHeader(store, header)).sections[name];
  return section === undefined ? undefined : keptDrift(context, await storedSection(store, section));
}

/** The digest of what this person saw when giving the plan's approval. */
async function reviewedHeader(store: GraphStore, plan: string, approver: string): Promise<string | undefined> {
  const record = (await store.plan(plan))?.plan;
  const [earlier] = (await store.approvals(plan)).flatMap((each) =>
    each.kind === "approval" && each.approver === approver ? (each.carriedFrom ?? []) : [],
  );
  if (earlier === undefined)
    return (await factOf(store, approverOfPlan(plan, approver), "ReviewedAs")) ?? record?.digest;
  const header = await reviewedHeader(store, earlier, approver);
  if (header === undefined || record?.step === undefined) return header;
  const { procedure } = await storedHeader(store, header);
  return procedure && reviewedDigest(procedure, record.step);
}

/** By a key that has its content. The content of an unmanaged node is the fingerprint in the section's read. */
async function keptDrift({ read }: ServerContext, section: PlanSection): Promise<ReadonlyMap<string, Finding>> {
  const kept = section.findings.filter(isKeptDrift);
  const hasUnmanaged = kept.some(({ kind }) => kind === "unmanaged");
  const scope = hasUnmanaged ? (await readObservation(read, section.observation)).scopeReport : undefined;
  const fingerprints = new Map((await readFingerprints(read, scope)).map((each) => [each.path, each.fingerprint]));
  const contentOf = (finding: Finding): unknown => {
    if (finding.kind === "unmanaged") return fingerprints.get(finding.path);
    return "found" in finding ? finding.found : undefined;
  };
  return new Map(kept.map((each) => [JSON.stringify([each.kind, findingPaths(each), contentOf(each)]), each]));
}
