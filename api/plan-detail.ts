import type { PlanDetail } from "../contract/api.ts";
import { PlanState } from "../contract/plan-state.ts";
import type { PlanRecord } from "../graph/journal/plan-record.ts";
import { assertedBody, movedBasis } from "../graph/moved-basis.ts";
import { pausedReasons } from "../graph/paused-writes.ts";
import type { PlanView } from "../graph/reads.ts";
import type { GraphStore } from "../graph/store.ts";
import { type SectionCounts, countSection, planRemarks } from "../plan/text/plan-remarks.ts";
import { readHeader, readSection } from "./plan-document.ts";
import { planApproval, planOutcomes, planSummary } from "./views.ts";

export async function planDetail(store: GraphStore, view: PlanView): Promise<PlanDetail> {
  const { plan, digest } = view.plan;
  const { sections } = await readHeader(store, digest);
  return {
    ...(await planSummary(store, view)),
    remarks: UNDECIDED.has(view.state)
      ? [...(await staleRemarks(store, view.plan)), ...(await remarksOn(store, Object.values(sections)))]
      : [],
    sections,
    approvals: (await store.approvals(plan)).map(planApproval),
    outcomes: await planOutcomes(store, await store.outcomes(plan)),
  };
}

/** States in which somebody can still do something about it. */
const UNDECIDED: ReadonlySet<PlanState> = new Set([PlanState.waiting, PlanState.held]);

const MOST_REASONS = 3;

/** What would be refused once it is applied need not be read and approved first. What moved on devices shows only then. */
async function staleRemarks(store: GraphStore, plan: PlanRecord): Promise<readonly string[]> {
  const body = plan.body ?? (await assertedBody(store, plan));
  if (body === undefined) return [];
  const revision = String(await store.currentRevision());
  const reasons = await remembered(movedReasons, `${body} ${revision}`, () => movedBasis(store, body));
  if (reasons.length === 0) return [];
  const more = reasons.length - MOST_REASONS;
  const shown = [...reasons.slice(0, MOST_REASONS), ...(more > 0 ? [`and ${String(more)} more`] : [])];
  return [`it is stale and will be refused, make it again: ${shown.join("; ")}`];
}

async function remarksOn(store: GraphStore, digests: readonly string[]): Promise<readonly string[]> {
  const sections: SectionCounts[] = [];
  // One after another: together they may be larger than what there is room for.
  for (const digest of digests)
    sections.push(await remembered(sectionCounts, digest, async () => countSection(await readSection(store, digest))));
  const written = sections.flatMap(({ device, operations }, index) =>
    operations === 0 ? [] : [{ device, section: digests[index] ?? "" }],
  );
  return [...planRemarks(sections), ...(await pausedReasons(store, written))];
}

/** By digest, under which nothing ever changes. */
const sectionCounts = new Map<string, SectionCounts>();
/** By the digest of the body, and the revision that it was judged at. */
const movedReasons = new Map<string, readonly string[]>();
const MOST_KNOWN = 10_000;

/** Who waits for a plan asks again and again. */
async function remembered<T>(known: Map<string, T>, key: string, ask: () => Promise<T>): Promise<T> {
  const before = known.get(key);
  if (before !== undefined) return before;
  const answer = await ask();
  if (known.size >= MOST_KNOWN) known.clear();
  known.set(key, answer);
  return answer;
}
