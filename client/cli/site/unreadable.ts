import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { type Session, reportError } from "../session.ts";

const UNREADABLE: ReadonlySet<string> = new Set([
  ...["unreadable", "not-utf8", "program-missing", "site-contract"],
  ...["yaml-syntax", "yaml-version", "yaml-empty", "yaml-limit"],
]);

/** Exits with 2 for unreadable input, so that a script can tell it from a refused model (1). */
export async function orUnreadable(session: Session, run: () => Promise<ExitCode>): Promise<ExitCode> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof CliError) || !isUnreadable(error)) throw error;
    reportError(error, session.terminal, session.form);
    return ExitCode.usage;
  }
}

function isUnreadable({ body }: CliError): boolean {
  return UNREADABLE.has(body.code) || (body.diagnostics ?? []).some(({ code }) => UNREADABLE.has(code));
}
