/** On GitLab a status is a job of a pipeline. One that matches none gets its own, which can replace a merge request's. */
import { setTimeout as pause } from "node:timers/promises";
import { z } from "zod";
import type { ForgeDriver } from "./driver.ts";
import { type ForgeApi, commitField } from "./forge-api.ts";
import { forgeError, isForgeError, isLasting, unlessMissing } from "./forge-error.ts";
import type { StatusPlace } from "./forge.ts";

const BUSY = { attempts: 3, pauseMs: 250 };

const pipelineSchema = z.object({
  id: z.int(),
  project_id: z.int().optional(),
  sha: commitField,
  ref: z.string(),
  source: z.string().optional(),
});
type Pipeline = z.infer<typeof pipelineSchema>;

const requestSchema = z.object({
  project_id: z.int().optional(),
  state: z.string(),
  sha: commitField,
  head_pipeline: pipelineSchema.nullish(),
});
const statusSchema = z.object({ status: z.string(), description: z.string().nullish() });

/** Setting a status must not depend on the right to read pipelines. */
function unreadable(error: unknown): undefined {
  if (!isLasting(error)) throw error;
}

export function gitlabPipelines(api: ForgeApi, repo: string): Pick<ForgeDriver, "setStatus" | "queuedCommit"> {
  const read = async (id: number | undefined): Promise<Pipeline | undefined> =>
    id === undefined ? undefined : api.get(`${repo}/pipelines/${String(id)}`, pipelineSchema);

  async function pipelineFor(commit: string, { pipeline, pullRequest }: StatusPlace): Promise<Pipeline | undefined> {
    const number = String(pullRequest);
    // A child pipeline takes no statuses.
    const fits = ({ sha, ref, source }: Pipeline): boolean =>
      source !== "parent_pipeline" && (sha === commit || ref === `refs/merge-requests/${number}/merge`);
    const own = await read(pipeline).catch(unreadable);
    const named = own && fits(own) ? own : undefined;
    if (pullRequest === undefined) return named;
    const { head_pipeline: head, ...request } = await api.get(`${repo}/merge_requests/${number}`, requestSchema);
    if (!head || request.state === "merged" || request.sha !== commit || !fits(head)) return named;
    const isInFork = new Set([head.project_id, request.project_id].filter(Boolean)).size > 1;
    // Only the newest pipeline gates the merge, and GitLab names it with a delay.
    if (named !== undefined && (isInFork || named.id > head.id)) return named;
    if (!isInFork) return head;
    const remedy = "as a member of the parent project, select Run pipeline in the merge request";
    throw forgeError("refused", `the pipeline of merge request ${number} runs in a fork`, remedy);
  }

  async function post(sha: string, body: object, attempt = 1): Promise<void> {
    try {
      await api.send("POST", `${repo}/statuses/${sha}`, body, z.object({ id: z.int() }));
    } catch (error) {
      // Another status of the commit is being written.
      if (!isForgeError(error, "refused", /HTTP 409/u) || attempt === BUSY.attempts) throw error;
      await pause(BUSY.pauseMs);
      await post(sha, body, attempt + 1);
    }
  }

  return {
    async queuedCommit(number, { pipeline }) {
      const found = await unlessMissing(read(pipeline));
      return found?.ref === `refs/merge-requests/${String(number)}/train` ? found.sha : undefined;
    },
    async setStatus(commit, { state, context: name, description, url }, place = {}) {
      const { id, sha = commit, ref = place.branch } = (await pipelineFor(commit, place)) ?? {};
      const body = {
        state: state === "failure" ? "failed" : state,
        name,
        description,
        target_url: url,
        pipeline_id: id,
        ref,
      };
      try {
        await post(sha, body);
      } catch (error) {
        if (!isForgeError(error, "refused", /Cannot transition status via :enqueue/u)) throw error;
        const query = new URLSearchParams({ name, ...(id !== undefined && { pipeline_id: String(id) }) });
        const shown = await api
          .list(`${repo}/repository/commits/${sha}/statuses?${query.toString()}`, statusSchema)
          .catch(unreadable);
        if (!shown?.some((each) => each.status === "pending" && each.description !== description)) return;
        // The text changes only with the state. A cancelled job does not allow the merge meanwhile.
        await post(sha, { ...body, state: "canceled" });
        await post(sha, body);
      }
    },
  };
}
