/** `show --secrets`. */
import type { SecretExport, SecretExportRequest } from "../../../contract/api/history/secret-export.ts";
import { usageError } from "../../cli-error.ts";
import { type AtRevisionOptions, argument } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { printDocument } from "../output/terminal-text.ts";
import type { Session } from "../session.ts";

interface SecretsOptions extends AtRevisionOptions {
  readonly running?: true;
  readonly version?: number;
  readonly as?: string;
}

export function fetchSecrets(session: Session, device: string, body: SecretExportRequest): Promise<SecretExport> {
  return session.api.call("POST /v1/devices/:device/secret-export", { params: { device }, body });
}

export async function showSecrets(
  session: Session,
  args: readonly string[],
  { running, as = "cli", revision, version, at }: SecretsOptions,
): Promise<ExitCode> {
  if (args.length > 1) throw usageError("--secrets prints the whole configuration; give no path");
  if (as !== "cli") throw usageError("--secrets prints the device's own text, or XML if it has none; leave out --as");
  const exported = await fetchSecrets(session, argument(args, 0), {
    source: running ? "running" : "desired",
    revision,
    version,
    at,
  });
  session.remark("This output contains secrets. The audit log has recorded the export.");
  for (const line of exported.omitted) session.remark(`Not included: ${line}`);
  if (session.form === "json") session.result(exported, () => exported.text);
  else printDocument(session.terminal, exported.text);
  return ExitCode.ok;
}
