/** Who wrote the commits of a job that still need a review. */
import type { Checkout } from "../../../../contract/api/ci/commits.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { authorNames } from "../../../base/forges/repositories.ts";
import type { ForgeCommit, PullRequest } from "../../../base/forges/forge.ts";
import { userOf } from "../../../base/forges/settings.ts";
import { lacksApprovals } from "../../../delivery/transactions/fence.ts";
import { ancestorsAmong, applyJobs } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { planChain } from "../plan-chain.ts";

const MAX_NAMED = 20;
/** Each costs a request. The authors of further commits stay authors. */
const MAX_ASKED = 50;

type Authorship = Pick<CiJob, "authors" | "commitAuthors" | "unknownAuthors" | "notes">;

/**
 * `earlier` is the job of the newest unapplied commit that the checkout contains; it stands for all commits up to its own.
 * CI's word is enough for further authors: it cannot replace an approval by another person.
 */
export async function authorshipOf(
  context: CiContext,
  pull: PullRequest | undefined,
  checkout: Checkout,
  earlier: CiJob | undefined,
): Promise<Authorship> {
  const commits = pull === undefined ? [] : await context.forge.commits(pull.number);
  const people = commits.flatMap(({ author, committer }) => [author, committer]);
  const logins = new Map(people.flatMap(({ email, login }) => (login === undefined ? [] : [[email, login] as const])));
  const isMapped = (identity: string): boolean => userOf(context.settings, identity) !== undefined;
  const isUnlinked = (email: string): boolean => email !== "" && (isMapped(email) || !logins.has(email));
  const identitiesOf = (emails: readonly string[]): readonly string[] => [
    ...emails.flatMap((email) => logins.get(email) ?? []),
    ...emails.filter(isUnlinked),
  ];
  const addresses = [...commits.map(addressesOf), ...(await statedAddresses(context, checkout, earlier))];
  const opener = authorNames([context], [pull?.author ?? []].flat());
  const inherited = earlier === undefined ? [] : await unreviewedAuthors(context, earlier);
  const groups = [inherited, ...addresses.map((emails) => authorNames([context], identitiesOf(emails)))].map((names) =>
    [...new Set([...opener, ...names])].sort(),
  );
  const unknown = [...new Set(addresses.flat())].filter(
    (email) => isUnlinked(email) && !isMapped(email) && authorNames([context], [email]).includes(email),
  );
  const wrote = (email: string): boolean => commits.some(({ author }) => author.email === email);
  return {
    authors: [...new Set(groups.flat())].sort(),
    commitAuthors: [...new Map(groups.map((names) => [JSON.stringify(names), names])).values()],
    unknownAuthors: unknown.filter(wrote).slice(0, MAX_NAMED),
    notes: unknown.slice(0, MAX_NAMED).map((email) => `The commit address ${email} maps to no user in config.yaml.`),
  };
}

function addressesOf({ author, committer, coAuthors = [] }: ForgeCommit): readonly string[] {
  return [author.email, committer.email, ...coAuthors];
}

async function statedAddresses(
  context: CiContext,
  checkout: Checkout,
  earlier: CiJob | undefined,
): Promise<readonly (readonly string[])[]> {
  const { authors = [], commits = [] } = checkout;
  return [
    authors.filter((email) => !commits.some((each) => each.authors.includes(email))),
    ...(await commitsAfter(context, checkout, earlier)).map((each) => each.authors),
  ];
}

/** The unapplied commits of the checkout that the earlier job did not have. */
export async function commitsAfter(
  context: CiContext,
  { commits = [] }: Checkout,
  earlier: CiJob | undefined,
): Promise<NonNullable<Checkout["commits"]>> {
  const asked = commits.slice(-MAX_ASKED).map(({ id }) => id);
  const covered = earlier === undefined ? [] : await ancestorsAmong(context, earlier.commit.id, asked);
  return commits.filter(({ id }) => !covered.includes(id));
}

/** Any job of the commit can show that it was reviewed: a repeat may be too late to count the reviews. */
export async function unreviewedAuthors(context: CiContext, job: CiJob): Promise<readonly string[]> {
  const { store } = context;
  const attempts = applyJobs(context, job.directory)
    .filter(({ commit }) => commit.id === job.commit.id)
    .reverse();
  for (const attempt of attempts)
    for (const view of [...(await planChain(store, attempt))].reverse()) {
      if (view.state === PlanState.rejected) return job.authors;
      if (!lacksApprovals(view, await store.approvals(view.plan.plan))) return [];
    }
  return attempts.find(({ unreviewed }) => unreviewed !== undefined)?.unreviewed ?? job.authors;
}
