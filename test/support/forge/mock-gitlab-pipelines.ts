/** GitLab's commit statuses, with the rules of `Ci::CreateCommitStatusService`. */
import type { StubReply } from "../http-stub.ts";
import { refusal } from "./mock-access.ts";
import type { MockPull, MockRepository } from "./mock-repository.ts";

export const PROJECT_ID = 1;

export interface MockPipeline {
  readonly id: number;
  readonly project_id: number;
  readonly sha: string;
  readonly ref: string;
  readonly source: string;
  /** The latest status of each name. */
  readonly jobs: Record<string, { readonly status: string; readonly description: string }>;
}

export function addPipeline(
  { pipelines }: MockRepository,
  fields: Pick<MockPipeline, "sha" | "ref"> & Partial<MockPipeline>,
): MockPipeline {
  const source = fields.ref.startsWith("refs/") ? "merge_request_event" : "push";
  const pipeline = { id: pipelines.length + 1, project_id: PROJECT_ID, source, jobs: {}, ...fields };
  pipelines.unshift(pipeline);
  return pipeline;
}

export function headPipeline({ pipelines }: MockRepository, { number, branch }: MockPull): MockPipeline | undefined {
  return pipelines.find(
    ({ ref, source }) =>
      source !== "parent_pipeline" && (ref === branch || ref.startsWith(`refs/merge-requests/${String(number)}/`)),
  );
}

export function pipelinesOf({ pipelines }: MockRepository, sha: string, id?: string | null): MockPipeline[] {
  return pipelines.filter(
    (each) =>
      each.project_id === PROJECT_ID &&
      each.source !== "parent_pipeline" &&
      each.sha === sha &&
      each.id === Number(id ?? each.id),
  );
}

export function createStatus(
  repository: MockRepository,
  sha: string,
  sent: Readonly<Record<string, string>>,
): StubReply {
  const { state = "", name = "default", description = "", pipeline_id: id } = sent;
  if (!["pending", "running", "success", "failed", "canceled"].includes(state))
    return { status: 400, body: { error: "state does not have a valid value" } };
  if (!repository.commits.has(sha)) return refusal(404, "404 Commit Not Found");
  const found = pipelinesOf(repository, sha, id).find((each) => each.ref === (sent["ref"] ?? each.ref));
  const branches = [...repository.branches].filter(
    ([branch, head]) => !branch.startsWith("fork/") && repository.mergeBase(head, sha) === sha,
  );
  const ref = sent["ref"] ?? found?.ref ?? branches.map(([branch]) => branch).sort()[0];
  if (ref === undefined) return refusal(404, "404 References for commit Not Found");
  if (id !== undefined && !found) return refusal(404, "404 Pipeline for pipeline_id, sha and ref Not Found");
  const { jobs } = found ?? addPipeline(repository, { sha, ref, source: "external" });
  if (ref === "main" && repository.access.role !== "maintainer") return refusal(403, "403 Forbidden");
  const from = jobs[name]?.status;
  if ((state === "pending" && (from === "pending" || from === "running")) || (state === "running" && from === state))
    return refusal(400, `Cannot transition status via :${state === "pending" ? "enqueue" : "run"} from :${from}`);
  jobs[name] = { status: state, description };
  repository.statuses.set(sha + name, {
    commit: sha,
    context: name,
    state: state.replace("failed", "failure"),
    description,
  });
  return { status: 201, body: { id: 1, sha, status: state, name } };
}
