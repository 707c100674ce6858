/** Adds to a command's error the plan that it created, and the releases of the CLI and the server if they differ. */
import { errorMessage } from "../../runtime/error-message.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { CliError } from "../cli-error.ts";
import type { ExitCode } from "./exit-code.ts";
import { type Session, reportError } from "./session.ts";

export function reportFailure(session: Session, error: unknown): ExitCode {
  const { terminal, form, seen } = session;
  const cli = packageVersion();
  const server = seen.version;
  const versions = server === undefined || server === cli ? undefined : { cli, server };
  const unreadable = { code: "internal", message: `cannot use the server's reply: ${errorMessage(error)}` };
  const reported = versions === undefined || error instanceof CliError ? error : new CliError(unreadable);
  const code = reportError(reported, terminal, form, { createdPlan: seen.createdPlan, versions });
  if (seen.createdPlan !== undefined)
    session.remark(`Plan ${seen.createdPlan} was created. To see it: tenure plan show ${seen.createdPlan}`);
  if (versions !== undefined && !(error instanceof CliError && error.body.code === "cli-outdated"))
    session.remark(
      `This CLI is Tenure ${cli} and the server is ${versions.server}, which may be the cause. Use the same release for both.`,
    );
  return code;
}
