/** Adds to a command's error the plan that it created, and the releases of the CLI and the server if they differ. */
import { compareNatural } from "../../model/natural-order.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { CliError } from "../cli-error.ts";
import type { ExitCode } from "./exit-code.ts";
import { type Session, reportError } from "./session.ts";

/** These releases send no version header. */
const UNNAMED_RELEASE = "0.6.0 or earlier";

export async function reportFailure(session: Session, error: unknown): Promise<ExitCode> {
  const { terminal, form, seen } = session;
  const cli = packageVersion();
  const server = await serverVersion(session, error);
  const versions = server === undefined || server === cli ? undefined : { cli, server };
  const unreadable = { code: "internal", message: `cannot use the server's reply: ${errorMessage(error)}` };
  const reported = versions === undefined || error instanceof CliError ? error : new CliError(unreadable);
  const code = reportError(reported, terminal, form, { createdPlan: seen.createdPlan, versions });
  if (seen.createdPlan !== undefined)
    session.remark(`Plan ${seen.createdPlan} was created. To see it: tenure plan show ${seen.createdPlan}`);
  if (versions !== undefined) {
    const older = compareNatural(cli, versions.server) < 0 ? "CLI" : "server";
    session.remark(
      `This CLI is Tenure ${cli} and the server is ${versions.server}, which may be the cause. Upgrade the ${older}.`,
    );
  }
  return code;
}

/** Undefined if no Tenure server has replied. */
async function serverVersion({ api, seen: { reply } }: Session, error: unknown): Promise<string | undefined> {
  if (reply === undefined || reply.version !== undefined) return reply?.version;
  const code = error instanceof CliError ? error.body.code : undefined;
  if (code === "not-running" || code === "bad-answer") return undefined;
  // A second request would be a second failed sign-in.
  if (code === "unauthorized") return UNNAMED_RELEASE;
  return api
    .call("GET /v1/health")
    .then(({ version }) => version)
    .catch(() => UNNAMED_RELEASE);
}
