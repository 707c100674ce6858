/** What each repository's branch has beyond the commits of its origins. Kept in memory, so that `status` never waits for a forge. */
import { posix } from "node:path";
import { type CommitLink, shortCommit } from "../../../contract/commit.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import type { Repository } from "../../base/forges/repositories.ts";
import { isDefect } from "../../base/defect.ts";
import { isForgeError } from "../../base/forges/forge-error.ts";
import type { Forge, TitledCommit } from "../../base/forges/forge.ts";
import { type KnownOrigin, baseCommit, earlyPull, mergedJobs } from "./known-origins.ts";
import { isOpen } from "../../../plan/lifecycle/change.ts";

export interface BranchReading {
  readonly head: string;
  readonly time: string;
  /** The branch has the base, or its pull request was merged. */
  readonly hasBase: boolean;
  /** Those after the base that change the directory, oldest first. A merge with a job stands for its pull request's commits. */
  readonly commits: readonly TitledCommit[];
  /** Of the commits with a job or a plan. A force-push can remove them. */
  readonly onBranch: ReadonlyMap<string, boolean>;
  /** The newest job that was known. */
  readonly job: string | undefined;
}

/** After a failure, the last reading stays: its commits are still not applied. */
export interface BranchKnowledge {
  readonly reading?: BranchReading | undefined;
  readonly error?: string;
}

export interface TriedOrigin extends KnownOrigin {
  readonly tried: readonly CommitLink[];
}

const MAX_MERGES = 20;

export class BranchReadings {
  /** By origin and base. */
  readonly #known = new Map<string, Map<string, BranchKnowledge>>();

  of(known: KnownOrigin): BranchKnowledge {
    return this.#known.get(known.origin)?.get(baseCommit(known) ?? "") ?? {};
  }

  /** One request while nothing changes. Calls for one repository must not overlap. Rejects if the head cannot be read. */
  async read(repository: Repository, origins: readonly TriedOrigin[]): Promise<void> {
    const time = new Date().toISOString();
    const forge = askingOnce(repository.forge);
    let branchHead: Promise<string> | undefined;
    for (const known of origins) {
      const bases = basesOf(known);
      // Each result is visible at once, because the held commits can take many requests more.
      const next = getOrCreate(this.#known, known.origin, () => new Map<string, BranchKnowledge>());
      for (const base of bases) {
        const { reading: last } = next.get(base) ?? {};
        try {
          const head = await (branchHead ??= repository.forge.branchHead(repository.settings.branch));
          const job = known.jobs.at(-1)?.id;
          // A forge may move the branch before it marks the pull request as merged.
          const isSame =
            last?.head === head &&
            last.job === job &&
            (last.hasBase || last.commits.length === 0 || earlyPull(known, base) === undefined);
          const compared = isSame ? last : await compare(forge, repository.settings.name, known, { base, head });
          const onBranch = new Map(last?.head === head ? last.onBranch : []);
          for (const { id } of known.tried.slice(-MAX_MERGES))
            if (!onBranch.has(id)) onBranch.set(id, await includes(forge, head, id));
          next.set(base, { reading: { ...compared, head, time, job, onBranch } });
        } catch (error) {
          if (isDefect(error)) throw error;
          const hint = isForgeError(error, "not-found")
            ? `; check that the branch and commit ${shortCommit(base)} are pushed`
            : "";
          next.set(base, { reading: last, error: errorMessage(error) + hint });
        }
      }
      for (const base of next.keys()) if (!bases.has(base)) next.delete(base);
    }
    await branchHead;
  }
}

/**
 * The reading's commits. Between a merge and its job, it lists the pull request's own commits too. Once that job is
 * known, those without a job are left out until the next reading has told them from other commits.
 */
export function listedCommits(known: KnownOrigin, reading: BranchReading | undefined): readonly TitledCommit[] {
  if (reading === undefined) return [];
  const merge = known.jobs.findIndex(({ commit }) => commit.id === reading.head && commit.pullRequest !== undefined);
  if (merge <= known.jobs.findIndex(({ id }) => id === reading.job)) return reading.commits;
  return reading.commits.filter((each) => known.jobs.some(({ commit }) => commit.id === each.commit));
}

/** Also the commits that may be applied next, so that the answer is there when their plans end. */
function basesOf(known: KnownOrigin): ReadonlySet<string> {
  const planned = known.plans.filter(({ view }) => isOpen(view)).map(({ commit }) => commit.link.id);
  const started = known.jobs.filter(({ result }, index, all) => result === undefined || index === all.length - 1);
  return new Set([baseCommit(known) ?? [], started.map(({ commit }) => commit.id), planned].flat());
}

type History = Pick<Forge, "descendsFrom" | "commits" | "commitsSince" | "pullRequest">;

/** The bases of one reading ask the same about the other commits. Repeated, these requests grow with the square of the held commits. */
function askingOnce(forge: Forge): History {
  const descents = new Map<string, Promise<boolean>>();
  const commits = new Map<number, ReturnType<Forge["commits"]>>();
  return {
    descendsFrom: (commit, ancestor) =>
      getOrCreate(descents, `${commit} ${ancestor}`, () => forge.descendsFrom(commit, ancestor)),
    commits: (number) => getOrCreate(commits, number, () => forge.commits(number)),
    commitsSince: (base, head, directory) => forge.commitsSince(base, head, directory),
    pullRequest: (number) => forge.pullRequest(number),
  };
}

async function includes(forge: History, head: string, commit: string): Promise<boolean> {
  try {
    return head === commit || (await forge.descendsFrom(head, commit));
  } catch (error) {
    if (isForgeError(error, "not-found")) return false;
    throw error;
  }
}

async function compare(
  forge: History,
  repository: string,
  known: KnownOrigin,
  { base, head }: { readonly base: string; readonly head: string },
): Promise<Pick<BranchReading, "hasBase" | "commits">> {
  if (base === head) return { hasBase: true, commits: [] };
  const directory = posix.relative(repository, known.origin) || ".";
  let commits = await forge.commitsSince(base, head, directory);
  const number = earlyPull(known, base);
  const isOnBranch = await forge.descendsFrom(head, base);
  const pull = number === undefined ? undefined : await forge.pullRequest(number);
  const merge = pull?.state === "merged" && pull.headCommit === base ? pull.mergeCommit : undefined;
  if (merge !== undefined) {
    // A rebase gives the applied commits new hashes, and keeps their titles.
    const titles = new Set((await forge.commitsSince(merge, base, directory)).map(({ title }) => title));
    const copies = (await forge.commitsSince(base, merge, directory)).filter(({ title }) => titles.has(title));
    commits = commits.filter(({ commit }) => commit !== merge && !copies.some((each) => each.commit === commit));
  }
  const jobs = commits.length === 0 ? [] : mergedJobs(known);
  const later = jobs.slice(jobs.findIndex(({ commit }) => commit.id === base) + 1).slice(-MAX_MERGES);
  for (const [id, pullRequest] of new Map(later.map(({ commit }) => [commit.id, commit.pullRequest]))) {
    if (pullRequest === undefined || id === base) continue;
    const parts = new Set((await forge.commits(pullRequest.number)).map(({ commit }) => commit));
    commits = commits.map((each) => (parts.has(each.commit) ? { ...each, commit: id } : each));
  }
  return { hasBase: isOnBranch || merge !== undefined, commits };
}
