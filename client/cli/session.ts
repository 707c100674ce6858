import { type Diagnostic, formatDiagnostic } from "../../model/diagnostic.ts";
import type { TextLine } from "../../plan/review/review-text.ts";
import { localActor } from "../../runtime/api/local-actor.ts";
import { defaultDataFolder } from "../../runtime/paths.ts";
import type { ApiClient } from "../../contract/api/client.ts";
import { type SeenReply, createApiClient } from "../api-client.ts";
import { CliError } from "../cli-error.ts";
import { ExitCode } from "./exit-code.ts";
import { type Progress, createProgress } from "./output/progress.ts";
import type { OutputForm, Terminal } from "./output/terminal.ts";
import { visibleText } from "../../model/visible-text.ts";
import { linesText, printLines, withNewline } from "./output/terminal-text.ts";
import { DEFAULT_ZONE } from "../../plan/text/time-text.ts";

/** One run of one verb: the API it asks, and where its results and its remarks go. */
export interface Session {
  readonly api: ApiClient;
  /** For the report of a failure. */
  readonly seen: SeenReply & { createdPlan?: string | undefined };
  /** The zone in which to show times. It is known after the server's first reply. */
  readonly zone: () => string;
  readonly actor: string;
  readonly dataFolder: string;
  readonly form: OutputForm;
  readonly terminal: Terminal;
  readonly progress: Progress;
  /** The result, on standard output: the exact object under `--json`, else escaped lines or a ready text. */
  result(value: object, text: () => string | readonly TextLine[]): void;
  /** One line for people, on standard error; nothing under `--json`. */
  remark(text: string): void;
  /** A remark that `--json` keeps in the `warningLines` of a later result. */
  warn(text: string): void;
}

export function createSession(terminal: Terminal, form: OutputForm): Session {
  const dataFolder = defaultDataFolder(terminal.environment);
  const actor = localActor(terminal.environment);
  const progress = createProgress(terminal, form);
  const seen: SeenReply = {};
  const warningLines: string[] = [];
  const remark = (text: string): void => {
    progress.clear();
    if (form === "text") terminal.err(linesText([text]));
  };
  return {
    seen,
    zone: () => seen.timeZone ?? DEFAULT_ZONE,
    api: createApiClient({ dataFolder, actor, seen, environment: terminal.environment }),
    actor,
    dataFolder,
    form,
    terminal,
    progress,
    result: (value, text) => {
      progress.clear();
      const result = form === "json" ? JSON.stringify(withWarnings(value, seen, warningLines)) : text();
      if (typeof result === "string") terminal.out(withNewline(result));
      else printLines(terminal, result);
    },
    remark,
    warn: (text) => {
      warningLines.push(text);
      remark(text);
    },
  };
}

function withWarnings(value: object, { timeDoubt }: SeenReply, warningLines: readonly string[]): object {
  const warnings = { ...(timeDoubt !== undefined && { timeDoubt }), ...(warningLines.length > 0 && { warningLines }) };
  return Array.isArray(value) ? (value as object) : { ...value, ...warnings };
}

/** Also under `--json`, because a result that is a list has no place for it. */
export function reportTimeDoubt({ seen: { timeDoubt }, form, terminal }: Session): void {
  if (timeDoubt === undefined) return;
  terminal.err(form === "json" ? `${JSON.stringify({ timeDoubt })}\n` : linesText([`Warning: ${timeDoubt}`]));
}

/** Says on standard error why the verb ended, one JSON object under `--json`, and gives the exit code for it. */
export function reportError(error: unknown, terminal: Terminal, form: OutputForm, jsonFields: object = {}): ExitCode {
  const body =
    error instanceof CliError
      ? error.body
      : { code: "internal", message: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  if (form === "json") {
    terminal.err(`${JSON.stringify({ ...body, ...jsonFields })}\n`);
  } else {
    // The message of an invalid request already states its first field.
    const diagnostics = (body.diagnostics ?? [])
      .filter(({ code, message }, index) => index > 0 || code !== "field" || !body.message.endsWith(`: ${message}`))
      .map(diagnosticText);
    // A stack trace and a usage message have line breaks of their own.
    const message = body.code === "internal" || body.code === "usage" ? body.message : visibleText(body.message);
    const isSaidBelow = body.diagnostics?.[0]?.message === body.message;
    const lines = isSaidBelow ? [`error: ${diagnostics.join("\n")}`] : [`error: ${message}`, ...diagnostics];
    if (body.omitted !== undefined && body.omitted > 0) lines.push(`and ${body.omitted} more`);
    if (body.remedy !== undefined && !body.message.includes(body.remedy))
      lines.push(`try: ${visibleText(body.remedy)}`);
    terminal.err(`${lines.join("\n")}\n`);
  }
  return exitCodeOf(body.code);
}

/** These messages name their node in words. Its instance path is for `--json`. */
const NAMING_CODES: ReadonlySet<string> = new Set(["adopt-changes-device"]);

function diagnosticText(diagnostic: Diagnostic): string {
  return formatDiagnostic(NAMING_CODES.has(diagnostic.code) ? { ...diagnostic, places: [] } : diagnostic);
}

function exitCodeOf(code: string): ExitCode {
  if (["usage", "bad-request", "query-path", "query-condition"].includes(code)) return ExitCode.usage;
  if (["ci-origin-held", "ci-not-reviewed", "Pending"].includes(code)) return ExitCode.waiting;
  return code === "stale" || code === "Stale" || code === "stale-basis" ? ExitCode.stale : ExitCode.failed;
}
