/** What a CI job runs for. Gitea Actions sets GitHub's variables. */
import type { Terminal } from "../output/terminal.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { readOptionalText } from "../../text-file.ts";

export interface JobEvent {
  readonly number?: string | undefined;
  readonly head?: string | undefined;
  readonly isClosed?: boolean | undefined;
  /** The ref of the commit in a merge queue or merge train. */
  readonly mergeGroup?: string | undefined;
  readonly pipeline?: number | undefined;
  /** Of a push: the branch's head before it. */
  readonly before?: string | undefined;
}

interface ActionsEvent {
  readonly pull_request?: {
    readonly number?: number;
    readonly state?: string;
    readonly head?: { readonly sha?: string };
  };
  readonly merge_group?: { readonly head_ref?: string };
  readonly before?: string;
}

export async function jobEvent(environment: Terminal["environment"]): Promise<JobEvent> {
  // GitLab sets variables that do not apply to an empty string.
  const variable = (name: string): string | undefined => (environment[name] === "" ? undefined : environment[name]);
  const pipeline = Number(variable("CI_PIPELINE_ID")) || undefined;
  const number = variable("CI_MERGE_REQUEST_IID");
  if (number !== undefined)
    return variable("CI_MERGE_REQUEST_EVENT_TYPE") === "merge_train"
      ? { number, pipeline, mergeGroup: `refs/merge-requests/${number}/train` }
      : { number, pipeline, head: variable("CI_MERGE_REQUEST_SOURCE_BRANCH_SHA") ?? variable("CI_COMMIT_SHA") };
  const path = variable("GITHUB_EVENT_PATH");
  if (path === undefined) return { pipeline, before: variable("CI_COMMIT_BEFORE_SHA") };
  const event = await readOptionalText(path, INPUT_LIMITS.ciEvent);
  try {
    const { pull_request: pull, merge_group: group, before } = JSON.parse(event ?? "") as ActionsEvent;
    if (group) return { number: /\/pr-(\d+)-\w+$/u.exec(group.head_ref ?? "")?.[1], mergeGroup: group.head_ref };
    return pull
      ? { number: pull.number?.toString(), head: pull.head?.sha, isClosed: pull.state === "closed" }
      : { before };
  } catch {
    return {};
  }
}
