/** Sends the command of `tenure exec` to one device. */
import { type Answer, answerOf } from "../../analysis/exec/answer.ts";
import { type ExecCommand, execProblem, parseExecCommand, readOnlyCommand } from "../../analysis/exec/exec-command.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { FailureType } from "../../contract/failure.ts";
import type { AnswerDocument } from "../../contract/workflows/state.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { CliRules } from "../../plan/device/profile/cli-rules.ts";
import type { DeviceConnection } from "../../providers/capability.ts";
import { isProviderError } from "../../providers/error.ts";
import { ShowCommandError } from "../../providers/read-state.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import { outputOf, ping } from "./command-output.ts";
import type { DeviceDocuments } from "./device-documents.ts";
import { type SessionServices, withDevice } from "./device-session.ts";

const MAX_OUTPUT_MIB = 8;

/** Returns the digest of an AnswerDocument. The text itself never passes through Temporal. */
export async function runCommand(
  services: SessionServices & { readonly documents: DeviceDocuments },
  device: DeviceReference,
  typed: string,
): Promise<string> {
  const { profile } = await services.documents.knowledgeOf(device);
  // The server has checked the command, but a workflow can be started without it.
  const command = accepted(parseExecCommand(typed));
  const problem = execProblem(profile.shell, command);
  if (problem !== undefined) throw new RefusedError(problem, []);
  const session = { ...services, device, profile, maxMessageBytes: MAX_OUTPUT_MIB * 2 ** 20 };
  const answer = await withDevice(session, (connection) => ask(connection, profile, command).catch(withoutRetry));
  const document: AnswerDocument = { format: "tenure-answer/1", ...answer };
  return services.documents.put(JSON.stringify(document));
}

async function ask(
  connection: DeviceConnection,
  profile: CliRules,
  command: ExecCommand,
): Promise<Answer & Pick<AnswerDocument, "noReply">> {
  if ("ping" in command) {
    const { output, replies = 0 } = await ping(connection, profile, command.ping);
    return { ...answerOf(output, profile, command.filters), ...(replies === 0 && { noReply: true }) };
  }
  const sent = accepted(readOnlyCommand(profile.shell ?? {}, command.words));
  return answerOf(await outputOf(connection, profile, sent), profile, command.filters);
}

/** A command that was refused, too long or too slow would only load the device again. */
function withoutRetry(error: unknown): never {
  if (isProviderError(error) && error.code === "LimitExceeded") {
    const message = `the output exceeds ${String(MAX_OUTPUT_MIB)} MiB; ask for a part, such as one prefix or interface`;
    throw new RefusedError(message, [], FailureType.limitExceeded);
  }
  throw isProviderError(error) || error instanceof ShowCommandError ? new RefusedError(error.message, []) : error;
}

function accepted<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw new RefusedError(result.diagnostics[0]?.message ?? "invalid command", []);
}
