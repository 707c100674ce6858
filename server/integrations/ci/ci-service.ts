/** Runs the CI jobs. They are stored, so their reports outlive the CI job and a restart. */
import type {
  CiApplyRequest,
  CiCheckRequest,
  CiMergesRequest,
  CiPlanRequest,
} from "../../../contract/api/ci/requests.ts";
import type { CiCheckView, CiJobView } from "../../../contract/api/ci/views.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { type Mutex, createMutex } from "../../../graph/mutex.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type Repository, repositoryAt } from "../../base/forges/repositories.ts";
import { askUntil } from "../../base/long-poll.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { conflict, errorAnswer, notFound } from "../../base/request-error.ts";
import { checkSetup } from "./check-setup.ts";
import type { CiContext } from "./ci-context.ts";
import { type CiJob, type JobResult, type CiLog, openCiLog, saveJob } from "./ci-log.ts";
import { earlierMerges } from "./earlier-merges.ts";
import { withResult } from "./job-result.ts";
import { reportJob } from "./report-job.ts";
import { startApply } from "./start-apply.ts";
import { startPreview } from "./start-preview.ts";
import type { BackgroundTask, TaskWork } from "../../base/background/background-task.ts";

/** How often the plan of a reported job is looked at: after an entry in the audit log, and without one. */
const WATCH_MS = { active: 1000, idle: 60_000 };
/** With a large inventory and many pull requests, one look at all of them is slow. */
const REST = { factor: 4, longestMs: 10_000 };

interface Wanted {
  readonly repository?: string | undefined;
  readonly checkout: { readonly remote?: string | undefined };
  readonly directory?: string;
}

export class CiService {
  readonly #context: RequestContext;
  readonly #turns = new Map<Repository, Mutex>();
  #log: Promise<CiLog> | undefined;
  #tasks: readonly BackgroundTask[] = [];

  constructor(context: RequestContext) {
    this.#context = context;
  }

  async start(): Promise<void> {
    const { repositories, tasks } = this.#context;
    if (repositories.length === 0) return;
    const log = await this.#openLog();
    this.#tasks = repositories.map((each) => tasks.start("ci-reports", this.#follow(each, log), each.settings.name));
  }

  async close(): Promise<void> {
    await Promise.all(this.#tasks.map((task) => task.stop()));
    await (await this.#log?.catch(() => undefined))?.close();
  }

  async plan(request: CiPlanRequest, actor: string): Promise<CiJobView> {
    return jobView(await this.#inTurn(this.#find(request), (context) => startPreview(context, request, actor)));
  }

  async apply(request: CiApplyRequest, actor: string): Promise<CiJobView> {
    return jobView(await this.#inTurn(this.#find(request), (context) => startApply(context, request, actor)));
  }

  async merges(request: CiMergesRequest): Promise<readonly CommitLink[]> {
    return this.#inTurn(this.#find({ ...request, checkout: request }), (context) => earlierMerges(context, request));
  }

  async check({ repository, pullRequest }: CiCheckRequest): Promise<CiCheckView> {
    return checkSetup(this.#find({ repository, checkout: {} }), pullRequest);
  }

  async job(id: string, waitSeconds: number): Promise<CiJobView> {
    const read = async (): Promise<CiJob> => {
      const job = (await this.#openLog()).table.jobs.find((each) => each.id === id);
      if (job === undefined) throw notFound("unknown-job", `there is no CI job ${id}`);
      return job;
    };
    const done = (job: CiJob): boolean => (job.reported ?? job.reportError ?? job.isDone) !== undefined;
    return jobView(await askUntil(read, { done, waitSeconds, signal: this.#context.closing }));
  }

  async jobs(): Promise<readonly CiJob[]> {
    return this.#context.repositories.length === 0 ? [] : (await this.#openLog()).table.jobs;
  }

  #openLog(): Promise<CiLog> {
    return (this.#log ??= openCiLog(this.#context.store));
  }

  #find({ repository: name, checkout, directory }: Wanted): Repository {
    const { repositories: all } = this.#context;
    const found =
      name === undefined
        ? (repositoryAt(all, checkout.remote) ?? (all.length === 1 ? all[0] : undefined))
        : all.find(({ settings }) => settings.name === name);
    if (found === undefined) {
      const names = all.map(({ settings }) => settings.name).join(", ");
      const remedy = names === "" ? "add it to repositories in config.yaml" : `give --repository with one of: ${names}`;
      const wanted = name ?? checkout.remote;
      throw notFound(
        "unknown-repository",
        wanted === undefined ? "no repository is selected" : `repository ${wanted} is not configured`,
        remedy,
      );
    }
    if (directory !== undefined && found.settings.directories?.includes(directory) === false)
      throw conflict(
        "ci-directory",
        `${directory} is not among the directories of repository ${found.settings.name} in config.yaml`,
      );
    return found;
  }

  async #inTurn<T>(repository: Repository, work: (context: CiContext) => Promise<T>): Promise<T> {
    const context = { ...this.#context, ...repository, log: await this.#openLog() };
    return getOrCreate(this.#turns, repository, createMutex).run(() => work(context));
  }

  #follow(repository: Repository, log: CiLog): TaskWork {
    const { store } = this.#context;
    let [watched, seen, seenBefore] = [-Infinity, -1, -1];
    let poll = { time: -Infinity, turn: 0 };
    return async ({ attempt }) => {
      const jobs = log.table.jobs.filter((job) => job.repository === repository.settings.name && job.isDone !== true);
      if (jobs.length === 0 || !store.graph.isAvailable()) return;
      const entry = await store.audit.catchUp().catch(() => seen);
      // Twice for each entry, because the graph gets a record after the audit log can.
      const watches = performance.now() - watched >= (entry === seenBefore ? WATCH_MS.idle : WATCH_MS.active);
      if (watches) [watched, seen, seenBefore] = [performance.now(), entry, seen];
      // One pull request at a time, so that many of them do not use up the forge's rate limit.
      const open = jobs.filter((job) => job.kind === "plan" || (job.isBeforeMerge && !job.isMerged));
      const polls = performance.now() - poll.time >= repository.settings.pollEvery * 1000;
      if (polls) poll = { time: performance.now(), turn: poll.turn + 1 };
      const polled = polls ? open[poll.turn % open.length]?.id : undefined;
      for (const { id, reported, reportError } of jobs) {
        // A running plan begins to wait for a window without an entry in the audit log.
        const mayWait = polls && reported?.state === PlanState.applying;
        const isDue = watches || mayWait || id === polled || reported === undefined || reportError !== undefined;
        if (isDue)
          await attempt(id, () => this.#inTurn(repository, (context) => this.#advance(context, id, id === polled)));
      }
      if (watches) watched += Math.min(REST.factor * (performance.now() - watched), REST.longestMs);
    };
  }

  async #advance(context: CiContext, id: string, polls: boolean): Promise<void> {
    const current = (): CiJob | undefined => context.log.table.jobs.find((each) => each.id === id);
    try {
      const job = current();
      if (job !== undefined) await reportJob(context, await withResult(context, job), polls);
    } catch (error) {
      if (context.closing.aborted) return;
      const reportError = errorAnswer(error)?.body ?? { code: "internal", message: "see the Tenure server's log" };
      const job = current();
      if (job !== undefined && job.reportError?.message !== reportError.message)
        await saveJob(context.log, { ...job, reportError }).catch(() => undefined);
      throw error;
    }
  }
}

/** The digest of a plan's contents is internal, and the comment has the warnings about routes. */
function shownResult(result: JobResult | undefined): JobResult | { readonly kind: "running" } {
  if (result?.kind !== "planned") return result ?? { kind: "running" };
  const { contents: _contents, routeWarnings: _routeWarnings, ...shown } = result;
  return shown;
}

function jobView(job: CiJob): CiJobView {
  const { id, kind, repository, directory, commit, notes, result, comment, reported, reportError } = job;
  const { kind: state, ...details } = shownResult(result);
  const view = { job: id, kind, state, repository, directory, commit, notes, ...details };
  const { warnings, blockers, blockedBy, outdated, outdatedReasons, review } = job;
  return {
    ...view,
    ...(blockers && { blockers, blockedBy }),
    warnings,
    late: job.late,
    unsent: job.unsent,
    pendingReason: job.pendingReason,
    incomplete: job.incomplete,
    sentBy: job.sentBy,
    awaitedWindow: job.awaitedWindow,
    procedure: job.procedure?.name,
    procedureNotes: job.procedureNotes,
    awaitedStep: job.awaitedStep,
    outdated,
    outdatedReasons: outdated && outdatedReasons,
    review,
    comment,
    reported: reported?.state,
    reportedPlan: reported?.plan,
    reportError,
  };
}
