/**
 * `tenure check`: does everything hold that must always hold? Three questions: does the graph keep its own rules, is it
 * what the journal makes of it, and is every document there that a record or an open plan names. It runs beside the
 * writers: what looks wrong while they write is looked at again while they wait, so that only the suspects cost waiting.
 */
import type { ConditionEntry } from "../journal/record.ts";
import type { PlanRecord } from "../journal/plan-record.ts";
import { FINAL_PLAN_STATES, type PlanState } from "../../contract/plan-state.ts";
import { confirmSuspects, findSuspects } from "./compare-rows.ts";
import { type CheckFinding, MAX_FINDINGS } from "./finding.ts";
import { INVARIANTS, type Invariant, type RevisionBounds } from "./invariants.ts";
import { type WatchedDocuments, watchDocuments } from "./watched-documents.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { type JournalImage, imageOfJournal, replayed } from "../history/journal-image.ts";
import type { Journal } from "../journal/journal.ts";
import type { Run } from "../database/ladybug.ts";
import type { Mutex } from "../mutex.ts";
import { CONDITIONS, CURRENT_REVISION, META, PLANS, SERVICES_AT } from "../statements/reads.ts";
import { isLostDocument } from "../store-error.ts";
import { loadText } from "../database/stored-text.ts";
import { shared } from "../../model/grouped.ts";
import type { ServiceForm } from "../apply/forms.ts";

export { type CheckCode, type CheckFinding, MAX_FINDINGS } from "./finding.ts";

export interface CheckOptions {
  readonly read: Run;
  readonly journal: Journal;
  readonly documents: DocumentStore;
  /** Runs work while nothing is written. */
  readonly exclusive: Mutex["run"];
}

/**
 * What must not be, up to `MAX_FINDINGS` of a kind; none: all is well. Reads everything once, changes nothing. Needs:
 * history is not pruned meanwhile. Errors: `journal-broken`.
 */
export async function checkStore({
  read,
  journal,
  documents,
  exclusive,
}: CheckOptions): Promise<readonly CheckFinding[]> {
  const watched = watchDocuments(documents);
  const source = { journal, documents: watched.documents };
  const until = journal.last.n;
  const expected = await imageOrNothing(() => imageOfJournal(source, until));
  if (expected === undefined) await proveBodies(journal, watched);
  const suspects = expected === undefined ? undefined : await findSuspects(read, expected.image);
  const broken = await brokenOf(INVARIANTS, read);

  const findings = await exclusive(async () => {
    const again = (
      await brokenOf(
        broken.map(({ invariant }) => invariant),
        read,
      )
    ).flatMap((each) => each.findings);
    return [
      ...again,
      ...(await graphBehind(read, journal)),
      ...(expected === undefined || suspects === undefined
        ? []
        : await confirmSuspects(
            read,
            (await replayed(source, expected, { after: until, until: journal.last.n })).image,
            suspects,
          )),
    ];
  });
  await proveOpenPlans(read, watched);
  await proveExportedGoals(read, watched);
  const heldTwice = await valuesHeldTwice(read, documents, (await boundsOf(read)).newest);
  return [...findings, ...heldTwice, ...watched.findings.slice(0, MAX_FINDINGS)];
}

/** A graph cannot be computed from a journal whose documents are gone; that is then the finding. */
async function imageOrNothing(replay: () => Promise<JournalImage>): Promise<JournalImage | undefined> {
  try {
    return await replay();
  } catch (error) {
    if (isLostDocument(error)) return undefined;
    throw error;
  }
}

/** The replay ended at the first body that is gone: looks at all of them. */
async function proveBodies(journal: Journal, watched: WatchedDocuments): Promise<void> {
  for await (const record of journal.read(1)) if (record.kind === "revision") await watched.prove(record.body.body);
}

async function brokenOf(
  invariants: readonly Invariant[],
  read: Run,
): Promise<readonly { readonly invariant: Invariant; readonly findings: readonly CheckFinding[] }[]> {
  const broken = [];
  for (const invariant of invariants) {
    const findings = await invariant.find(read, await boundsOf(read));
    if (findings.length > 0) broken.push({ invariant, findings });
  }
  return broken;
}

async function boundsOf(read: Run): Promise<RevisionBounds> {
  const [meta] = await read(META);
  const [current] = await read(CURRENT_REVISION);
  return { newest: Number(current?.["revision"] ?? 0), pruned: Number(meta?.["pruned"] ?? 0) };
}

async function graphBehind(read: Run, journal: Journal): Promise<readonly CheckFinding[]> {
  const [meta] = await read(META);
  return meta?.["record"] === journal.last.n ? [] : [{ code: "graph-behind", place: String(meta?.["record"]) }];
}

/** A plan that may still be approved or applied needs all that it was offered with. */
async function proveOpenPlans(read: Run, watched: WatchedDocuments): Promise<void> {
  for (const row of await read(PLANS)) {
    if (FINAL_PLAN_STATES.has(String(row["state"]) as PlanState)) continue;
    const plan = JSON.parse(await loadText(String(row["form"]), watched.documents)) as PlanRecord;
    for (const digest of [plan.digest, plan.proposal, plan.body]) if (digest !== undefined) await watched.prove(digest);
    const contents = await watched.prove(plan.contents);
    if (contents === undefined) continue;
    const { sections } = JSON.parse(Buffer.from(contents).toString("utf8")) as PlanContents;
    for (const { section } of sections) await watched.prove(section);
  }
}

/** A host may come for its goal file at any time. */
async function proveExportedGoals(read: Run, watched: WatchedDocuments): Promise<void> {
  for (const row of await read(CONDITIONS)) {
    if (!String(row["subject"]).startsWith("host/")) continue;
    const text = await loadText(String(row["form"]), watched.documents);
    // A row that says something else is a finding of its own.
    const { observation } = JSON.parse(text) as Partial<ConditionEntry>;
    if (observation !== undefined) await watched.prove(observation);
  }
}

/** The part of a plan's contents document that names documents. */
interface PlanContents {
  readonly sections: readonly { readonly section: string }[];
}

/** Values of pools that have several holders at this revision. */
async function valuesHeldTwice(
  read: Run,
  documents: DocumentStore,
  revision: number,
): Promise<readonly CheckFinding[]> {
  const held: { readonly value: string; readonly service: string }[] = [];
  for (const row of await read(SERVICES_AT, { revision })) {
    try {
      const form = JSON.parse(await loadText(String(row["form"]), documents)) as ServiceForm;
      for (const { pool, value } of form.details?.allocations ?? [])
        held.push({ value: `${pool} ${value}`, service: String(row["service"]) });
    } catch (error) {
      // A damaged row or document is a finding of its own.
      if (!(error instanceof SyntaxError) && !isLostDocument(error)) throw error;
    }
  }
  return shared(held, ({ value }) => value)
    .slice(0, MAX_FINDINGS)
    .map(([value, all]) => ({
      code: "held-twice",
      place: `${value}: ${all.map(({ service }) => service).join(", ")}`,
    }));
}
