/** Reviews by plan digest, so that a page of a large plan costs no more than a small plan. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import type { ReviewQuery } from "../../../contract/api/plans/requests.ts";
import type { PlanReviewPage } from "../../../contract/api/plans/views.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { grouped } from "../../../model/grouped.ts";
import { type ListOrders, type PlanListOrders, listOrders } from "../../../plan/review/list-orders.ts";
import { type ReviewRow, findRows, parentsOf, reviewRows } from "../../../plan/review/review-rows.ts";
import { approvalTerms } from "../../../plan/review/header-review.ts";
import type { PlanReview } from "../../../plan/review/review.ts";
import { pageOf } from "../../base/page.ts";
import { findPlan } from "./find-plan.ts";
import { checkedSection, readHeader } from "../../base/stored/plan-document.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { CacheKind } from "../../base/caches.ts";
import { briefReview } from "../../../plan/review/brief/brief-review.ts";
import { runJob } from "../../base/stored/large/run-job.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { PlanHeader, PlanSection } from "../../../plan/documents/plan-document.ts";
import { pulledOverrides } from "../../../plan/review/brief/pulled-overrides.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { putOrigins } from "../commits/put-origins.ts";
import { previewDigests } from "../../../plan/procedure/steps.ts";
import { asRevertOf } from "../../../plan/review/shown-cause.ts";
import { putDirectories } from "../../base/stored/put-directories.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";

interface Form extends Pick<PlanReview, "terms" | "blocks" | "foldedWarnings"> {
  readonly rows: readonly ReviewRow[];
  readonly onlyOverrides?: true;
}

interface PreparedReview extends PlanReview {
  readonly forms: Readonly<Record<ReviewQuery["form"], Form>>;
  readonly orders: PlanListOrders;
  readonly approvalTerms: readonly string[];
}

const MAX_WARNINGS = 20;
const MAX_DETAILS = 200;

const REVIEWS: CacheKind<PreparedReview> = {
  name: "reviews",
  bytes: ({ forms }) => 5000 + 300 * forms.full.rows.length,
};

export async function reviewPage(context: ServerContext, plan: string, query: ReviewQuery): Promise<PlanReviewPage> {
  const record = (await findPlan(context.store, plan)).plan;
  const { reverts } = await planSubject(context, record);
  return headerReviewPage(context, { digest: record.digest, reverts }, query);
}

/** It needs only the plan's documents, which a preview has too. */
export async function headerReviewPage(
  context: ServerContext,
  { digest, reverts }: { readonly digest: string; readonly reverts?: string | undefined },
  query: ReviewQuery,
): Promise<PlanReviewPage> {
  const { forms, warnings, breaks, totals, summary, ...review } = await reviewOf(context, digest, reverts);
  const form = forms[query.form];
  const rows = query.find === "" ? form.rows : findRows(forms.full.blocks, query.find);
  const foldedWarnings = form.foldedWarnings.map(({ text, findings, details }) => ({
    text,
    ...(findings && { findings }),
    details: details.slice(0, MAX_DETAILS),
    moreDetails: Math.max(0, details.length - MAX_DETAILS),
  }));
  const page = { ...pageOf(rows, query), digest, above: parentsOf(rows, query.offset) };
  return {
    terms: form.terms,
    approvalTerms: review.approvalTerms,
    warnings: warnings.slice(-MAX_WARNINGS),
    moreWarnings: Math.max(0, warnings.length - MAX_WARNINGS),
    isCounted: query.form === "brief" ? review.blocks.some(({ brief }) => brief !== undefined) : undefined,
    breaks,
    onlyOverrides: form.onlyOverrides,
    foldedWarnings,
    compliance: review.compliance,
    totals,
    summary,
    ...page,
  };
}

export async function planListOrders(context: ServerContext, plan: string): Promise<PlanListOrders> {
  return (await reviewOf(context, (await findPlan(context.store, plan)).plan.digest)).orders;
}

/** `reverts` is the plan that this one reverts, which its documents do not name. */
export function reviewOf(context: ServerContext, digest: string, reverts?: string): Promise<PreparedReview> {
  return context.caches.load(REVIEWS, digest + (reverts ?? ""), () => prepare(context, digest, reverts));
}

/** The review of such a plan is prepared before anybody opens it. */
export function isLarge({ operations }: PlanRecord): boolean {
  return operations >= 5000;
}

interface SectionLists {
  readonly moduleSet: string;
  readonly lists: readonly string[];
}

async function ordersOf(context: ServerContext, sections: readonly SectionLists[]): Promise<PlanListOrders> {
  const orders: Record<string, ListOrders> = {};
  for (const [moduleSet, group] of grouped(sections, (section) => section.moduleSet)) {
    const lists = new Set(group.flatMap((section) => section.lists));
    if (lists.size === 0) continue;
    const schema = await context.schemaOf(moduleSet);
    orders[moduleSet] = listOrders(schema, lists, dialectOf(schema)?.root);
  }
  return orders;
}

async function prepare(context: ServerContext, digest: string, reverts: string | undefined): Promise<PreparedReview> {
  const header = await readHeader(context.store, digest);
  const previews = new Map<string, PlanHeader>();
  for (const each of header.procedure ? previewDigests(header.procedure) : [])
    previews.set(each, await readHeader(context.store, each));
  const sections = new Map<string, Uint8Array>();
  const used: SectionLists[] = [];
  const serviceLines: Pick<PlanSection, "services">[] = [];
  for (const each of [header, ...previews.values()].flatMap((own) => Object.values(own.sections))) {
    const bytes = await context.store.documents.get(each);
    const { section, lists } = await checkedSection({ digest: each, bytes });
    sections.set(each, bytes);
    used.push({ moduleSet: section.moduleSet, lists });
    serviceLines.push({ services: section.services });
    await breathe();
  }
  const orders = await ordersOf(context, used);
  const size = [...sections.values()].reduce((sum, { length }) => sum + length, 0);
  const located = { ...header, ...(await putDirectories(context.store, header)) };
  const stored = await runJob("reviewSections", { header: located, previews, sections, orders }, size);
  const review = { ...stored, blocks: asRevertOf(reverts, stored.blocks) };
  const full = formOf(review);
  await breathe();
  const isManual = header.procedure === undefined && (header.instances ?? []).length === 0;
  const origins = isManual && review.breaks.length > 0 ? await putOrigins(context.store) : [];
  const overridden = pulledOverrides({ header, sections: serviceLines }, origins);
  const brief = withOverrideTerm(formOf(briefReview(review)), review.breaks, overridden);
  return { ...review, orders, approvalTerms: approvalTerms(header), forms: { full, brief } };
}

/** The first warning names the broken services. */
function withOverrideTerm(form: Form, breaks: readonly string[], overridden: readonly string[]): Form {
  if (breaks.length === 0 || !breaks.every((service) => overridden.includes(service))) return form;
  const term = `Overrides the values of service${breaks.length === 1 ? "" : "s"} ${namesText(breaks)}.`;
  return { ...form, terms: [...form.terms, term], foldedWarnings: form.foldedWarnings.slice(1), onlyOverrides: true };
}

function formOf(review: PlanReview): Form {
  const notes = review.warnings.slice(0, -MAX_WARNINGS);
  const blocks = review.blocks.concat(
    notes.length === 0 ? [] : { title: "More warnings", devices: [], lines: [], notes },
  );
  return { terms: review.terms, blocks, foldedWarnings: review.foldedWarnings, rows: reviewRows(blocks) };
}
