/**
 * A revert or rollback also takes a service's stored document back, but not its file. So the file is compared with the
 * document that was put last, which the history has. If that was pruned, the file counts as changed.
 */
import type { SubmissionDocument } from "../../contract/documents.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { RevisionFacts } from "../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../services/desired-state.ts";
import { type SubmittedFiles, isSubmitted } from "../../services/documents/origins.ts";
import { revisionFacts } from "../history/revision-facts.ts";
import { readHeader } from "../plans/plan-document.ts";
import { planContents } from "../plans/stored-plan.ts";
import { readFiles } from "../services/read-files.ts";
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
      if (cause === undefined || ![...REVERTS, ...NEUTRAL].includes(cause.kind)) {
        const revert = decision && at ? { decision, last, at } : undefined;
        return revert && (await lastListed(name, origin, revert)) ? revert : undefined;
      }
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
}: DocumentSources): (name: string, origin: string | undefined, revert: RevertedPut) => Promise<boolean> {
  let applied: Promise<readonly PlanView[]> | undefined;
  const puts = new Map<string, Promise<LaterPut | undefined>>();
  return async (name, origin, { decision: { time = "" }, last }) => {
    applied ??= history
      .plans([PlanState.applied, PlanState.partial])
      .then((plans) => [...plans].sort((a, b) => b.opened.localeCompare(a.opened)));
    for (const { plan, opened } of await applied) {
      if (opened <= time) break;
      const put = await getOrCreate(puts, plan.plan, () => laterPut(history, plan));
      // Without `prune`, a put does not look at a service whose file is still deleted.
      if (put && isSubmitted(put.files, origin) && (last ?? put.hasSeen(name))) return put.listed.has(name);
    }
    return true;
  };
}

interface LaterPut {
  readonly files: SubmittedFiles;
  readonly hasSeen: (service: string) => boolean;
  /** The services that it left as they were, although their documents differ. */
  readonly listed: ReadonlySet<string>;
}

async function laterPut(history: GraphStore, plan: PlanView["plan"]): Promise<LaterPut | undefined> {
  const { submission } = await planContents(history, plan);
  if (submission?.kind !== "put") return undefined;
  const read = (digest: string): Promise<string> => history.documents.getText(digest);
  const files = await readFormat<SubmissionDocument>(read, submission.document, "tenure-submission/1");
  const { notCorrected = [] } = await readHeader(history, plan.digest);
  let defined: ReadonlySet<string> | undefined;
  const names = (): ReadonlySet<string> => {
    const parsed = readFiles(files.files);
    return new Set(parsed.kind === "ok" ? parsed.value.instances.map(({ name }) => name) : []);
  };
  return {
    files,
    hasSeen: (service) => files.prune === true || (defined ??= names()).has(service),
    listed: new Set(
      notCorrected.flatMap(({ service, reason }) => (["revert", "paused"].includes(reason) ? service : [])),
    ),
  };
}
