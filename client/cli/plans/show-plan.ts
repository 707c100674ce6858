/** What `plan show` prints. */
import { existsSync } from "node:fs";
import type { ProtocolForm } from "../../../plan/render/protocol-form.ts";
import { MIN_MARKDOWN_LENGTH } from "../../../plan/review/plan-markdown.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { type PlanDocuments, fetchPlan, loadPlan, savePlan, withListOrders } from "./plan-file.ts";
import { PROTOCOL_NAMES, printRequests } from "./request-text.ts";
import type { Session } from "../session.ts";
import { type DisplayForm, displayLines, planDisplay, savedPlanDisplay } from "./plan-display.ts";
import { nextLines, readerOf } from "./next-steps.ts";
import { redactedLines, redactedReview, unlessWithheld } from "./redacted-review.ts";
import { fetchDetail, standingPlan } from "./standing-plan.ts";

export interface ShowOptions {
  readonly as: DisplayForm | "json" | ProtocolForm | "undo";
  readonly observation?: string;
  readonly out?: string;
  readonly full?: true;
  readonly maxLength?: string;
}

export function show(session: Session, name: string, options: ShowOptions): Promise<ExitCode> {
  const maxLength = lengthLimit(session, options);
  return existsSync(name) ? showFile(session, name, options, maxLength) : showPlan(session, name, options, maxLength);
}

function lengthLimit({ form }: Session, { as, observation, maxLength }: ShowOptions): number | undefined {
  if (maxLength === undefined) return undefined;
  if (as !== "markdown" || form === "json" || observation !== undefined)
    throw usageError("--max-length needs --as markdown, without --json or --observation");
  if (!/^\d+$/u.test(maxLength) || Number(maxLength) < MIN_MARKDOWN_LENGTH)
    throw usageError(`--max-length must be a number of characters, at least ${String(MIN_MARKDOWN_LENGTH)}`);
  return Number(maxLength);
}

function isProtocol(form: string): form is ProtocolForm | "undo" {
  return form === "undo" || Object.keys(PROTOCOL_NAMES).some((each) => each === form);
}

async function showFile(
  session: Session,
  file: string,
  { as, observation, full }: ShowOptions,
  maxLength?: number,
): Promise<ExitCode> {
  const saved = await loadPlan(file);
  if (isProtocol(as) || observation !== undefined) {
    throw new CliError({
      code: "needs-owner",
      message: "a plan file has no YANG modules or running configuration; ask the server that created the plan",
      remedy: `tenure plan show ${saved.plan}${isProtocol(as) ? ` --as ${as}` : ""}`,
    });
  }
  const value = documentFields(saved);
  session.result(value, () =>
    as === "json" ? indented(value) : displayLines(savedPlanDisplay(saved, { full }), as, maxLength),
  );
  return ExitCode.ok;
}

async function showPlan(
  session: Session,
  name: string,
  { as, observation, out, full }: ShowOptions,
  maxLength?: number,
): Promise<ExitCode> {
  if (/[./\\]/u.test(name)) throw new CliError({ code: "no-file", message: `there is no plan file ${name}` });
  if (observation !== undefined) {
    const params = { plan: name, device: observation };
    const content = JSON.parse(
      await session.api.text("GET /v1/plans/:plan/observations/:device", { params }),
    ) as object;
    session.result(content, () => indented(content));
    return ExitCode.ok;
  }
  if (isProtocol(as))
    return printRequests(
      session,
      as,
      await session.api.call("GET /v1/plans/:plan/as/:form", { params: { plan: name, form: as } }),
    );
  const named = await fetchDetail(session, name);
  // A person means the change. A script and a plan file get the plan that they name.
  const isChange = named.change?.id === name && as !== "json" && session.form !== "json" && out === undefined;
  const id = isChange ? await standingPlan(session, name, "any") : name;
  const detail = id === name ? named : await fetchDetail(session, id);
  const documents = await unlessWithheld(fetchPlan(session, detail.plan, detail.digest));
  if (out !== undefined) await savePlan(session, detail, out);
  const reader = as === "text" ? await readerOf(session, detail) : undefined;
  if (documents === undefined) {
    const review = await redactedReview(session, detail);
    const redacted = { ...detail, review };
    session.result(redacted, () =>
      as === "json" ? indented(redacted) : redactedLines(detail, review, nextLines(detail, reader), as),
    );
    return ExitCode.ok;
  }
  const shown = as === "json" || session.form === "json" ? documents : await withListOrders(session, documents);
  const value = { ...detail, ...documentFields(documents) };
  session.result(value, () =>
    as === "json" ? indented(value) : displayLines(planDisplay(detail, shown, { full, reader }), as, maxLength),
  );
  return ExitCode.ok;
}

function documentFields({ plan, digest, header, sections, previews }: PlanDocuments): object {
  const steps = previews && { stepDocuments: Object.fromEntries(previews) };
  return { plan, digest, header, sectionDocuments: sections, ...steps };
}

function indented(value: object): string {
  return JSON.stringify(value, undefined, 2);
}
