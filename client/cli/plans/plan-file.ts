/** A plan's documents, fetched by digest and verified, or saved to a file. */
import { createHash } from "node:crypto";
import type { ApiErrorBody } from "../../../contract/api/common.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { Result } from "../../../model/diagnostic.ts";
import type { PlanHeader, PlanSection } from "../../../plan/documents/plan-document.ts";
import { type ReadOptions, parseHeaderDocument, parseSectionDocument } from "../../../plan/documents/read-document.ts";
import { type PlanFile, parsePlanFile, planFileFormat, provenPart } from "../../../plan/documents/plan-file.ts";
import { type PlanListOrders, listsToOrder } from "../../../plan/review/list-orders.ts";
import { previewDigests } from "../../../plan/procedure/steps.ts";
import type { Previews, StepDocuments } from "../../../plan/review/procedure/step-documents.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile, writeTextFile } from "../../text-file.ts";
import type { Session } from "../session.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface PlanDocuments {
  readonly plan: string;
  /** Of the header. An approval names it. */
  readonly digest: string;
  readonly header: PlanHeader;
  readonly sections: readonly PlanSection[];
  /** Of a procedure: the documents of its steps and of their ways back. */
  readonly previews?: Previews;
  /** For display only. A plan file has none. */
  readonly orders?: PlanListOrders;
}

const PARALLEL_READS = 16;

type ReadText = (digest: string) => Promise<string>;

/** Verifies each digest locally, so the plan shown is the plan approved, whatever the server or the file holds. */
async function readDocuments(plan: string, digest: string, read: ReadText): Promise<PlanDocuments> {
  const own = await readChange(digest, read);
  const { procedure } = own.header;
  const previews = new Map<string, StepDocuments>();
  for (const unread = procedure ? [...previewDigests(procedure)] : []; unread.length > 0;) {
    const batch = unread.splice(0, PARALLEL_READS);
    await Promise.all(batch.map(async (each) => previews.set(each, await readChange(each, read))));
  }
  return { plan, digest, ...own, ...(procedure && { previews }) };
}

async function readChange(digest: string, read: ReadText): Promise<StepDocuments> {
  const header = verified(parseHeaderDocument, digest, await read(digest));
  const sections: PlanSection[] = [];
  for (const unread = Object.values(header.sections); unread.length > 0;) {
    const batch = unread.splice(0, PARALLEL_READS);
    sections.push(
      ...(await Promise.all(batch.map(async (each) => verified(parseSectionDocument, each, await read(each))))),
    );
  }
  return { header, sections };
}

/** With those of the steps of a procedure. */
export function allSections({ sections, previews }: PlanDocuments): readonly PlanSection[] {
  return [...sections, ...[...(previews?.values() ?? [])].flatMap((each) => each.sections)];
}

function verified<T>(parse: (text: string, check: ReadOptions) => Result<T>, digest: string, text: string): T {
  const parsed = parse(text, { expected: digest, actual: sha256(text) });
  if (parsed.kind === "ok") return parsed.value;
  const [first] = parsed.diagnostics;
  throw new CliError({
    code: first?.code ?? "document",
    message: first?.message ?? "the document cannot be read",
    diagnostics: parsed.diagnostics,
  });
}

export async function fetchPlan(session: Session, plan: string, digest: string): Promise<PlanDocuments> {
  return readDocuments(plan, digest, (each) =>
    session.api.text("GET /v1/documents/:digest", { params: { digest: each } }),
  );
}

export async function withListOrders(session: Session, documents: PlanDocuments): Promise<PlanDocuments> {
  if (allSections(documents).every((section) => listsToOrder(section).size === 0)) return documents;
  const orders = await session.api.call("GET /v1/plans/:plan/list-orders", { params: { plan: documents.plan } });
  return { ...documents, orders };
}

export async function fetchHeader(session: Session, digest: string): Promise<PlanHeader> {
  return verified(
    parseHeaderDocument,
    digest,
    await session.api.text("GET /v1/documents/:digest", { params: { digest } }),
  );
}

/** Writes the plan with all its documents, never over an existing file. */
export async function savePlan(session: Session, plan: PlanSummary, file: string): Promise<void> {
  const documents: Record<string, string> = {};
  await readDocuments(plan.plan, plan.digest, async (digest) => {
    documents[digest] = await session.api.text("GET /v1/documents/:digest", { params: { digest } });
    return documents[digest];
  });
  await writeTextFile(file, planFileText(plan, documents), "new");
  session.remark(`saved to ${file}`);
}

/** `documents` holds the header and the sections by digest. */
export function planFileText(
  { plan, digest, author, opened }: Pick<PlanSummary, "plan" | "digest" | "author" | "opened">,
  documents: PlanFile["documents"],
): string {
  const covered = { format: planFileFormat, plan, digest, author, opened, documents } as const;
  return `${JSON.stringify({ ...covered, sha256: sha256(provenPart(covered)) } satisfies PlanFile, undefined, 2)}\n`;
}

export interface SavedPlan extends PlanDocuments {
  readonly author: string;
  readonly opened: string;
}

export async function loadPlan(file: string): Promise<SavedPlan> {
  return readPlanFile((await readTextFile(file, INPUT_LIMITS.plan)).text, file);
}

/** Refuses any change to the file other than white space between its members. */
export async function readPlanFile(content: string, name: string): Promise<SavedPlan> {
  const refused = (error: ApiErrorBody): CliError =>
    new CliError({
      ...error,
      message: `${name}: ${error.message}`,
      remedy: "save the plan again: tenure plan show PLAN --out FILE",
    });
  const newer = (error: Omit<ApiErrorBody, "message">): CliError =>
    refused({ ...error, message: "invalid plan file, or one from a newer version" });
  const parsed = parsePlanFile(content);
  if (parsed.kind === "error") {
    const code = parsed.diagnostics[0]?.code ?? "document-form";
    // For another kind of file, the diagnostics would list every missing field.
    if (!content.includes('"tenure-plan-file/')) throw refused({ code, message: "not a plan file" });
    throw newer({ code, diagnostics: parsed.diagnostics });
  }
  const { plan, digest, author, opened, documents, sha256: own } = parsed.value;
  if (sha256(provenPart(parsed.value)) !== own)
    throw refused({ code: "document-digest", message: "the file was changed since it was saved" });
  const read: ReadText = (each) => {
    const text = documents[each];
    if (text !== undefined) return Promise.resolve(text);
    return Promise.reject(new CliError({ code: "document-missing", message: `it lacks document ${each}` }));
  };
  const loaded = await readDocuments(plan, digest, read).catch((error: unknown) => {
    if (!(error instanceof CliError)) throw error;
    throw error.body.code === "document-form" ? newer(error.body) : refused(error.body);
  });
  return { ...loaded, author, opened };
}

function sha256(text: string): string {
  return createHash("sha256").update(text, "utf8").digest("hex");
}
