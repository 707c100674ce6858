/** `tenure exec`. It is a read of state whose outcomes are the digests of answers, so equal answers are one document. */
import { execProblem, parseExecCommand } from "../../../analysis/exec/exec-command.ts";
import type { StartedRun } from "../../../contract/api/common.ts";
import type { ExecRequest } from "../../../contract/api/devices/requests.ts";
import type { AnswerView, RunResult } from "../../../contract/api/devices/run-results.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { AnswerDocument, ReadStateResult } from "../../../contract/workflows/state.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { grouped } from "../../../model/grouped.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { newRunId } from "../../base/new-id.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { badRequest, notFound } from "../../base/request-error.ts";
import { findDocument } from "../../base/stored/find-document.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

/** Refuses a command that none of the devices may get. Otherwise, each of the others fails by itself. */
export async function startExec(context: RequestContext, request: ExecRequest): Promise<StartedRun> {
  const { store, temporal } = context;
  const command = parseExecCommand(request.command);
  if (command.kind === "error") throw badRequest(`${command.diagnostics[0]?.message ?? ""}. Nothing was sent`);
  const devices = await findDevices(store, request.devices);
  const problems = devices.map((device) => {
    try {
      return execProblem(context.profileOf(device).shell, command.value);
    } catch (error) {
      if (error instanceof UnknownProfileError) return error.message;
      throw error;
    }
  });
  if (!problems.includes(undefined)) throw badRequest(`nothing was sent to ${devices[0]?.name}: ${problems[0]}`);
  const submission = newRunId("state");
  const run = workflowId.exec(submission);
  const ids = devices.map(({ id }) => id);
  const input = { submission, query: { command: request.command }, devices: await storeList(store, ids) };
  await temporal.start({ workflow: "readState", id: run, input, reuse: "once" });
  return { run };
}

/** The most common answer comes first. */
export async function execResult(store: GraphStore, { outcomes }: ReadStateResult): Promise<RunResult<"exec">> {
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const named = (await loadList(store, outcomes))
    .map((each) => ({ ...each, name: names.get(each.device) ?? each.device }))
    .sort((a, b) => compareNames(a.name, b.name));
  const answered = named.filter((each) => each.kind === "read");
  const answers = [...grouped(answered, ({ state }) => state)]
    .map(([answer, same]) => ({ answer, devices: same.map(({ name }) => name) }))
    .sort((a, b) => b.devices.length - a.devices.length);
  const failures = named
    .filter((each) => each.kind === "failed")
    .map(({ device, name, code, message }) => ({ device, name, code, message }));
  return { answers, failures };
}

export async function getAnswer(store: GraphStore, digest: string): Promise<AnswerView> {
  const document = (await findDocument(store, "tenure-answer/1", digest)) as AnswerDocument | undefined;
  if (document === undefined)
    throw notFound("unknown-document", `there is no answer ${digest}, or it is no longer kept`);
  const { format: _, ...answer } = document;
  return answer;
}
