/** `ci apply`: opens the plan of a merged commit. The forge, not CI, says which pull request it is. */
import type { CiApplyRequest } from "../../contract/api/ci/requests.ts";
import { shortCommit } from "../../contract/commit.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import { appliedTo } from "../commits/origins.ts";
import { authorNames } from "../commits/repositories.ts";
import { isForgeError } from "../forges/forge-error.ts";
import type { PullRequest } from "../forges/forge.ts";
import { userOf } from "../forges/settings.ts";
import type { CiContext } from "./ci-context.ts";
import { type CiJob, pullRecord } from "./ci-log.ts";
import { planChain } from "./plan-chain.ts";
import { commitLink, newJob, originOf, submitJob } from "./submit-job.ts";

const MAX_UNAPPLIED = 20;
const MAX_NAMED = 20;

export async function startApply(context: CiContext, request: CiApplyRequest, actor: string): Promise<CiJob> {
  const { forge, settings, store, log } = context;
  const { checkout, directory, content, allowDiverged } = request;
  const { id } = checkout;
  const pull = await forge.mergedPullRequest(id);
  const job = newJob(context, "apply", directory, commitLink(context, id, pull));
  const jobs = log.table.jobs.filter(
    (each) => each.kind === "apply" && each.repository === settings.name && each.directory === directory,
  );
  const earlier = [...jobs]
    .reverse()
    .find((each) => each.commit.id === id && each.submission !== undefined && each.result?.kind !== "refused");
  const chain = earlier === undefined ? [] : await planChain(store, earlier);
  if (earlier !== undefined && isUnderWay(context, earlier, chain)) return earlier;

  const applied = appliedTo(store, [originOf(context, directory)]).map(({ commit }) => commit);
  const lastApplied = jobs.map((each) => applied.includes(each.commit.id)).lastIndexOf(true);
  const unapplied = jobs.slice(lastApplied + 1).slice(-MAX_UNAPPLIED);
  const ancestors = await ancestorsAmong(context, id, [
    ...store.origins.table.map(({ commit }) => commit).filter((each) => checkout.ancestors.includes(each)),
    ...applied,
    ...unapplied.map(({ commit }) => commit.id),
  ]);
  const isMerged = await forge.descendsFrom(await forge.branchHead(settings.branch), id);
  const people = await authorsOf(context, pull, checkout.authors ?? []);
  const inherited = unapplied.flatMap((each) => (ancestors.includes(each.commit.id) ? each.authors : []));
  const authors = [...new Set([...people.authors, ...inherited])].sort();
  const last = chain.at(-1);
  const wasApplied = last?.state === PlanState.applied;
  // The job outlives its plan's record, which may have been pruned.
  const isRepeat = wasApplied || earlier?.reported?.state === PlanState.applied || earlier?.isRepeat;
  const obstacle =
    (isMerged ? undefined : `commit ${shortCommit(id)} is not on the branch ${settings.branch}`) ??
    (pull ? undefined : `commit ${shortCommit(id)} is not the merge of a pull request into ${settings.branch}`) ??
    (applied.every((each) => ancestors.includes(each)) ? undefined : "the commit replaces a newer or diverged one") ??
    (isRepeat === true || applied.includes(id) ? `commit ${shortCommit(id)} was applied before` : undefined) ??
    rejection(chain);
  const started: CiJob = {
    ...job,
    authors,
    unknownAuthors: people.unknownAuthors,
    notes: obstacle === undefined ? people.notes : [`No review counts: ${obstacle}.`],
    needsManualApproval: obstacle !== undefined || undefined,
    isRepeat,
    isOffBranch: !isMerged || (!applied.every((each) => ancestors.includes(each)) && !allowDiverged) || undefined,
  };
  return submitJob(context, started, {
    content,
    actor,
    follows: last === undefined || wasApplied ? undefined : { kind: "refresh", plan: last.plan.plan },
    commit: () => ({ link: job.commit, ancestors, authors, allowDiverged, unmerged: !isMerged || undefined }),
  });
}

/** Such a job is joined. A new plan would lose its approvals, or find no change and hide that it was partial. */
function isUnderWay({ log }: CiContext, job: CiJob, chain: readonly PlanView[]): boolean {
  const last = chain.at(-1);
  if (job.result === undefined) return true;
  if (last === undefined || last.state === PlanState.applied) return false;
  if (last.state === PlanState.waiting && pullRecord(log, job).usedBy === last.plan.plan) return true;
  return chain.some(
    ({ state }) => state === PlanState.held || state === PlanState.applying || state === PlanState.partial,
  );
}

function rejection(chain: readonly PlanView[]): string | undefined {
  const rejected = chain.find(({ state }) => state === PlanState.rejected || state === PlanState.cancelled);
  return rejected && `plan ${rejected.plan.plan} of this commit was ${rejected.state}`;
}

async function ancestorsAmong({ forge }: CiContext, commit: string, candidates: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const candidate of new Set(candidates)) {
    // A commit that was put from a local clone may never have been pushed.
    const descends = await forge.descendsFrom(commit, candidate).catch((error: unknown) => {
      if (isForgeError(error, "not-found")) return false;
      throw error;
    });
    if (descends) found.push(candidate);
  }
  return found;
}

/** CI's word is enough for further authors, such as those of earlier commits: it cannot replace an approval by another person. */
async function authorsOf(
  context: CiContext,
  pull: PullRequest | undefined,
  stated: readonly string[],
): Promise<Pick<CiJob, "authors" | "unknownAuthors" | "notes">> {
  const commits = pull === undefined ? [] : await context.forge.commits(pull.number);
  const people = commits.flatMap(({ author, committer }) => [author, committer]);
  const logins = new Map(people.flatMap(({ email, login }) => (login === undefined ? [] : [[email, login] as const])));
  const addresses = [
    ...people.map(({ email }) => email),
    ...commits.flatMap(({ coAuthors = [] }) => coAuthors),
    ...stated,
  ];
  const isMapped = (identity: string): boolean => userOf(context.settings, identity) !== undefined;
  const unlinked = [...new Set(addresses)].filter((email) => email !== "" && (isMapped(email) || !logins.has(email)));
  const identities = [pull?.author ?? [], people.flatMap(({ login }) => login ?? []), unlinked].flat();
  const unknown = unlinked.filter((email) => !isMapped(email) && authorNames([context], [email]).includes(email));
  const wrote = (email: string): boolean => commits.some(({ author }) => author.email === email);
  return {
    authors: authorNames([context], identities),
    unknownAuthors: unknown.filter(wrote).slice(0, MAX_NAMED),
    notes: unknown.slice(0, MAX_NAMED).map((email) => `The commit address ${email} maps to no user in config.yaml.`),
  };
}
