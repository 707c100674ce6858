/** `compliance --fix`. */
import type { Option } from "commander";
import { CliError, usageError } from "../../cli-error.ts";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "../changes/change.ts";
import { ExitCode } from "../exit-code.ts";
import { findingLine } from "../offline/findings.ts";
import type { Session } from "../session.ts";

export type FixFlags = Omit<ChangeFlags, "as">;

interface FixScope {
  readonly rule: string;
  readonly selector: string | undefined;
  readonly running: false | undefined;
}

/** The report has `--as` and `--at` too, and a fix corrects no other drift. */
export const fixFlags = (): readonly Option[] =>
  changeFlags().filter(({ long }) => long !== "--as" && long !== "--at" && long !== "--include-drift");

export function refuseFixFlags(flags: FixFlags): void {
  const values = new Map<string, unknown>(Object.entries(flags));
  // `--check` and `--no-check` share their value.
  const given = fixFlags().find((each) => {
    const value = values.get(each.attributeName());
    return each.negate ? value === false : value !== undefined && value !== false;
  });
  if (given !== undefined) throw usageError(`${given.long ?? given.flags} needs --fix RULE`);
}

export async function planFix(session: Session, { rule, ...scope }: FixScope, flags: FixFlags): Promise<ExitCode> {
  const { includeDrift: _drift, ...options } = await changeOptions(flags);
  try {
    const body = { ...options, ...scope };
    const started = await session.api.call("POST /v1/compliance/:rule/fix", { params: { rule }, body });
    const { warnings = [] } = started;
    // The JSON of a plan has no place for them.
    if (session.form === "json" && warnings.length > 0) session.terminal.err(`${JSON.stringify({ warnings })}\n`);
    for (const each of warnings) session.remark(findingLine(each));
    return await followChange(session, started, flags, { isLoad: true });
  } catch (error) {
    if (!(error instanceof CliError && error.body.code === "no-violation")) throw error;
    session.result({ rule, violations: 0 }, () => [`Nothing to fix: ${error.body.message}.`]);
    return ExitCode.ok;
  }
}
