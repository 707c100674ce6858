/**
 * A save makes the whole running configuration permanent, so each node must be as desired, or as an approved plan
 * expected it. A plan's approvals may be carried over from one that had less drift; they cover only that drift.
 */
import type { SaveQuestion } from "../../../contract/activities/transaction.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import { loadTree } from "../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { factOf } from "../../../graph/plans/plan-facts.ts";
import { writeFacts } from "../../../graph/plans/write-facts.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isWithin, listPathText } from "../../../model/path.ts";
import { changesSince, verifyExpected } from "../../../plan/apply/verify-change.ts";
import { isCausedBy, unmanagedChanges } from "../../../plan/device/scope/unmanaged-changes.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import { type Finding, findingPaths, isKeptDrift, isUndecided } from "../../../plan/finding.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import { planContents, unlessPruned } from "../../base/stored/stored-plan.ts";
import { reviewedDigest, storedHeader } from "../../base/stored/stored-procedure.ts";
import { compareWithAccepted, readFingerprints } from "../../inventory/devices/accepted-unmanaged.ts";
import { compareStoredRead } from "../../inventory/devices/comparable-goal.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { loadSectionBase } from "../../inventory/transactions/section-base.ts";
import { GRAPH_PATIENCE_MS } from "./fence.ts";

/** Why the device must not be saved with this running configuration. Undefined if it may be. */
export async function saveRefusal(context: ServerContext, question: SaveQuestion): Promise<string | undefined> {
  const { store } = context;
  await store.graph.requireWithin(GRAPH_PATIENCE_MS);
  const read = await readObservation(context.read, question.observation);
  const { name } = await context.device(read.device);
  const compared = await compareStoredRead(context, question.observation, await store.currentRevision());
  if (compared === undefined)
    return `${name} cannot be compared with its desired configuration. Run: tenure import ${name}, then tenure device save ${name}`;
  const unmanaged = await compareWithAccepted(context, read);
  let drift: readonly string[] = [
    ...compared.operations.map(placeOf),
    ...compared.findings.filter(isUndecided).flatMap(findingPaths),
    ...(unmanaged.isKnown ? unmanaged.changes.map(({ path }) => path) : []),
  ];
  const unsaved = (await writeFacts(store, "Unsaved")).filter(({ device }) => device === read.device);
  for (const plan of new Set([question.plan ?? [], unsaved.map((each) => each.plan)].flat())) {
    if (drift.length === 0) break;
    const uncovered = await unlessPruned(uncoveredPaths(context, plan, read));
    if (uncovered !== undefined) drift = overlap(drift, uncovered);
  }
  if (drift.length === 0) return undefined;
  return `${name} has drift that nobody approved. To review it, run: tenure drift ${name}. Overwrite it, or accept it and then run: tenure device save ${name}`;
}

/** Where the read is not what the plan's approvers expected. Undefined if the plan says nothing about this read. */
async function uncoveredPaths(
  context: ServerContext,
  plan: string,
  read: ObservationDocument,
): Promise<readonly string[] | undefined> {
  const { store } = context;
  const view = await store.plan(plan);
  const contents = view && (await planContents(store, view.plan));
  const own = contents?.sections.find(({ device }) => device === read.device);
  const section = own && (await storedSection(store, own.section));
  if (section?.moduleSet !== read.moduleSet) return undefined;
  const base = await loadSectionBase(context.read, await context.schemaOf(read.moduleSet), section);
  const tree = await loadTree(context.read, base.schema, read.content, base.expected);
  const written = new Set(section.operations.map(({ path }) => path));
  const unmanaged = unmanagedChanges(
    await readFingerprints(context.read, base.plannedScope),
    await readFingerprints(context.read, read.scopeReport),
  );
  const reviewed = new Set((await unlessPruned(reviewedDrift(store, plan, section)))?.map(driftKey));
  const unreviewed = section.findings.filter((each) => isKeptDrift(each) && !reviewed.has(driftKey(each)));
  const live = { tree, basicMode: read.basicMode };
  const unexpected = verifyExpected(base, live).mismatches.map(placeOf);
  // A device test also saves the state that it restores.
  const isTest = contents?.options.test !== undefined;
  return [
    ...(isTest ? overlap(unexpected, changesSince(base, base.planned, live).map(placeOf)) : unexpected),
    ...unmanaged.filter((change) => !isCausedBy(written, change)).map(({ path }) => path),
    ...unreviewed.flatMap((each) =>
      each.kind === "drift" && each.op === "move" ? listPathText(each.path) : findingPaths(each),
    ),
  ];
}

async function reviewedDrift(store: GraphStore, plan: string, { name }: PlanSection): Promise<readonly Finding[]> {
  const header = await reviewedHeader(store, plan);
  const section = header === undefined ? undefined : (await storedHeader(store, header)).sections[name];
  return section === undefined ? [] : (await storedSection(store, section)).findings.filter(isKeptDrift);
}

/** The digest of what people saw when they gave the plan's approvals. */
async function reviewedHeader(store: GraphStore, plan: string): Promise<string | undefined> {
  const record = (await store.plan(plan))?.plan;
  const [earlier] = (await store.approvals(plan)).flatMap((each) =>
    each.kind === "approval" ? (each.carriedFrom ?? []) : [],
  );
  if (earlier === undefined) return (await factOf(store, plan, "ReviewedAs")) ?? record?.digest;
  const header = await reviewedHeader(store, earlier);
  if (header === undefined || record?.step === undefined) return header;
  const { procedure } = await storedHeader(store, header);
  return procedure && reviewedDigest(procedure, record.step);
}

function driftKey(finding: Finding): string {
  return JSON.stringify([finding.kind, findingPaths(finding), "found" in finding ? finding.found : undefined]);
}

/** One order can be reached by moving different entries, so a move stands for its list. */
function placeOf(operation: Operation): string {
  return operation.op === "move" ? listPathText(operationPath(operation)) : operationPath(operation);
}

/** The paths of each list that are at or below one of the other. */
function overlap(some: readonly string[], others: readonly string[]): readonly string[] {
  const [first, second] = [new Set(some), new Set(others)];
  return [...some.filter((path) => isWithin(path, second)), ...others.filter((path) => isWithin(path, first))];
}
