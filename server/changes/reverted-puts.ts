/**
 * A revert or rollback also takes a service's stored document back, but not its file. So the file is compared with the
 * document that was put last, which the history has. If that was pruned, the file counts as changed.
 */
import type { SubmissionDocument } from "../../contract/documents.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { RevisionFacts } from "../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../services/desired-state.ts";
import { isSubmitted } from "../../services/documents/origins.ts";
import { revisionFacts } from "../history/revision-facts.ts";
import { readHeader } from "../plans/plan-document.ts";
import { planContents } from "../plans/stored-plan.ts";
import type { DocumentSources } from "./put-documents.ts";

export interface RevertedPut {
  readonly decision: RevisionFacts;
  /** The service as it was last put, and a revision at which it was so. Undefined if it was last removed. */
  readonly last: ServiceState | undefined;
  readonly at: number;
}

/** These write a service without a new document. */
const REVERTS: readonly RevisionFacts["kind"][] = ["revert", "rollback"];
const NEUTRAL: readonly RevisionFacts["kind"][] = ["decommission", "rekey"];

type Finder = (name: string, former?: string) => Promise<RevertedPut | undefined>;

/** The rename from `former` may itself be what was reverted. */
export function revertFinder(sources: DocumentSources): Finder {
  const { history, store } = sources;
  const facts = new Map<number, Promise<RevisionFacts>>();
  const versions = new Map<number | undefined, Promise<ReadonlyMap<string, ServiceState>>>();
  const ends = new Map<number | undefined, Promise<ReadonlyMap<string, number>>>();
  const servicesAt = async (revision: number | undefined): Promise<ReadonlyMap<string, ServiceState>> =>
    new Map((await (revision ? history.services({ revision }) : store.services())).map((each) => [each.name, each]));
  const lastListed = lastListing(sources);
  const find: Finder = async (name) => {
    let decision: RevisionFacts | undefined;
    let origin: string | undefined;
    for (let at: number | undefined; ; ) {
      const revision = at;
      const last = revision === 0 ? undefined : (await getOrCreate(versions, at, () => servicesAt(revision))).get(name);
      const written =
        last?.revision ?? (await getOrCreate(ends, at, () => history.serviceEnds({ revision }))).get(name);
      const cause = written ? await getOrCreate(facts, written, () => revisionFacts(history, written)) : undefined;
      origin = last?.details?.origin ?? origin;
      if (cause === undefined || ![...REVERTS, ...NEUTRAL].includes(cause.kind))
        return decision && at && (await lastListed(name, origin, decision)) ? { decision, last, at } : undefined;
      if (REVERTS.includes(cause.kind)) decision ??= cause;
      at = cause.revision - 1;
      if (at < ((await history.prunedAt())?.revision ?? 0)) return undefined;
    }
  };
  return async (name, former) => (await find(name)) ?? (former === undefined ? undefined : find(former));
}

/** False once a put of the origin found that the file agrees with the revert. A later difference is a new request. */
function lastListing({
  history,
}: DocumentSources): (name: string, origin: string | undefined, revert: RevisionFacts) => Promise<boolean> {
  const read = (digest: string): Promise<string> => history.documents.getText(digest);
  const listed = async (origin: string | undefined, since: string): Promise<ReadonlySet<string> | undefined> => {
    const plans = (await history.plans([PlanState.applied, PlanState.partial])).filter(({ opened }) => opened > since);
    for (const { plan } of plans.sort((a, b) => b.opened.localeCompare(a.opened))) {
      const { submission } = await planContents(history, plan);
      const put = submission?.kind === "put" ? submission.document : undefined;
      if (!put || !isSubmitted(await readFormat<SubmissionDocument>(read, put, "tenure-submission/1"), origin))
        continue;
      const { notCorrected = [] } = await readHeader(history, plan.digest);
      return new Set(notCorrected.flatMap(({ service, reason }) => (reason === "revert" ? service : [])));
    }
    return undefined;
  };
  const known = new Map<string, ReturnType<typeof listed>>();
  return async (name, origin, { time = "" }) =>
    (await getOrCreate(known, `${time} ${origin ?? ""}`, () => listed(origin, time)))?.has(name) ?? true;
}
