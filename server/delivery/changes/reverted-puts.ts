/**
 * A revert or rollback also takes a service's stored document back, but not its file. So the file is compared with the
 * document that was put last, which the history has.
 */
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { RevisionFacts } from "../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import type { RevertFinder } from "../../../services/put/present-state.ts";
import { revisionFacts } from "../../intent/history/revision-facts.ts";
import { readHeader } from "../../base/stored/plan-document.ts";
import { committedRevision, planContents, revisionBody } from "../../base/stored/stored-plan.ts";
import type { DocumentSources } from "../../inventory/compile-context.ts";
import { storedSubmission, submittedServices } from "../../base/stored/stored-submission.ts";
import { writtenPlansAbout } from "./written-puts.ts";
import type { CacheContext } from "../../base/caches.ts";
import { isAfter, openedAt } from "../../../graph/plans/plan-view.ts";

/** These write a service without a new document. */
const REVERTS: readonly RevisionFacts["kind"][] = ["revert", "rollback"];
const NEUTRAL: readonly RevisionFacts["kind"][] = ["decommission", "rekey"];

interface KnownRevert {
  readonly decision: RevisionFacts;
  /** It removed the service, so a directory that lacks the file agrees with it. */
  readonly isRemoval: boolean;
}

export function revertFinder({ history, store, caches }: DocumentSources): RevertFinder {
  const facts = new Map<number, Promise<RevisionFacts>>();
  const versions = new Map<number | undefined, Promise<ReadonlyMap<string, ServiceState>>>();
  const ends = new Map<number | undefined, Promise<ReadonlyMap<string, number>>>();
  const servicesAt = async (revision: number | undefined): Promise<ReadonlyMap<string, ServiceState>> =>
    new Map((await (revision ? history.services({ revision }) : store.services())).map((each) => [each.name, each]));
  const standing = standingReverts({ store: history, caches });
  return async (name, origin) => {
    const first = (await history.prunedAt())?.revision ?? 0;
    let known: KnownRevert | undefined;
    for (let at: number | undefined; at === undefined || at >= first;) {
      const revision = at;
      const last = revision === 0 ? undefined : (await getOrCreate(versions, at, () => servicesAt(revision))).get(name);
      const written =
        last?.revision ?? (await getOrCreate(ends, at, () => history.serviceEnds({ revision }))).get(name);
      const cause = written ? await getOrCreate(facts, written, () => revisionFacts(history, written)) : undefined;
      origin = last?.details?.origin ?? origin;
      if (cause === undefined && known === undefined && first > 0) break;
      // A refresh does not end a revert. Without one, there may be many refreshes to go through.
      const isNeutral = cause?.kind === "refresh" ? !known && (await standing(name, origin)) : false;
      if (cause === undefined || !(isNeutral || [...REVERTS, ...NEUTRAL].includes(cause.kind))) {
        if (!known || !at || !(await standing(name, origin, known))) return undefined;
        return { decision: known.decision, service: last ? { ...last, at } : "removed" };
      }
      if (REVERTS.includes(cause.kind)) known ??= { decision: cause, isRemoval: last === undefined };
      at = cause.revision - 1;
    }
    const decision = await standing(name, origin, known);
    return decision && { decision, service: "unknown" };
  };
}

/**
 * Asks the applied plans, newest first, which revert of a service stands. None does once a put of the origin found that
 * the file agrees with it: a later difference is a new request.
 */
function standingReverts(
  context: CacheContext,
): (name: string, origin: string | undefined, known?: KnownRevert) => Promise<RevisionFacts | undefined> {
  const { store: history } = context;
  const plans = new Map<PlanView, Promise<AppliedPlan | undefined>>();
  return async (name, origin, known) => {
    if (origin === undefined) return known?.decision;
    const revert = known && (await history.revision(known.decision.revision));
    for await (const view of writtenPlansAbout(context, origin, name)) {
      if (revert !== undefined && !isAfter(openedAt(view), revert)) break;
      const plan = await getOrCreate(plans, view, () => appliedPlan(history, view));
      if (plan?.reverts.has(name)) return known?.decision ?? plan.reverts.get(name);
      if (!plan?.covers(origin)) continue;
      if (known === undefined || known.isRemoval || (await plan.hasSeen(name))) return undefined;
    }
    return known?.decision;
  };
}

interface AppliedPlan {
  /** The services that it reverted, or left as they were although their documents differ. */
  readonly reverts: ReadonlyMap<string, RevisionFacts | undefined>;
  readonly covers: (origin: string) => boolean;
  /** Without `prune`, a put does not look at a stored service whose file is deleted. */
  readonly hasSeen: (service: string) => Promise<boolean>;
}

async function appliedPlan(history: GraphStore, view: PlanView): Promise<AppliedPlan | undefined> {
  const { submission, notes } = await planContents(history, view.plan);
  if (submission?.kind !== "put") {
    const revision =
      submission && REVERTS.some((kind) => kind === submission.kind) && (await committedRevision(history, view));
    if (!revision) return undefined;
    const [body, decision] = [await revisionBody(history, view.plan.body), await revisionFacts(history, revision)];
    const reverts = new Map(body?.services.map(({ name }) => [name, decision]));
    return { reverts, covers: () => false, hasSeen: () => Promise.resolve(false) };
  }
  const { directories, prune } = await storedSubmission(history, submission.document);
  const { notCorrected = [] } = notes ?? (await readHeader(history, view.plan.digest));
  // A difference with a remedy is a newer put.
  const listed = notCorrected.filter(
    ({ reason, required }) => (reason === "revert" && required === undefined) || reason === "paused",
  );
  let defined: Promise<ReadonlySet<string>> | undefined;
  // Read again when needed, because the submissions of many plans may not fit in memory.
  const names = async (): Promise<ReadonlySet<string>> =>
    new Set(await submittedServices(await storedSubmission(history, submission.document)));
  return {
    reverts: new Map(listed.map(({ service, decision }) => [service, decision])),
    covers: (origin) => isSubmitted({ directories }, origin),
    hasSeen: async (service) => prune === true || (await (defined ??= names())).has(service),
  };
}
