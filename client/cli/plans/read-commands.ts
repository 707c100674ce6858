/** `plan list` and `plan show`. */
import { existsSync } from "node:fs";
import type { Command } from "commander";
import type { PlanFilter } from "../../../contract/api/plans/requests.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { ProtocolForm } from "../../../plan/render/protocol-form.ts";
import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { type PlanDocuments, fetchPlan, loadPlan, savePlan } from "./plan-file.ts";
import { planTable } from "./plan-text.ts";
import { PROTOCOL_NAMES, printRequests } from "./request-text.ts";
import type { Session } from "../session.ts";
import { type CliRun, addCommand, argument, choice, option } from "../command.ts";
import { type DisplayForm, displayLines, planDisplay, savedPlanDisplay } from "./plan-display.ts";

type ListOptions = Omit<PlanFilter, "limit"> & { readonly limit?: string };

interface ShowOptions {
  readonly as: DisplayForm | "json" | ProtocolForm;
  readonly observation?: string;
  readonly out?: string;
}

export function addPlanReads(plan: Command, cli: CliRun): void {
  addCommand<ListOptions>(plan, cli, {
    usage: "list",
    summary: "List plans, oldest first.",
    examples: ["tenure plan list --open", "tenure plan list --device r1 --state applied --limit 5"],
    options: [
      option("--open", "only plans that have not ended").implies({ state: "open" }),
      choice("--state <state>", "only plans in this state", ["open", ...Object.values(PlanState)]),
      option("--author <name>", "only plans by this author"),
      option("--device <name>", "only plans for this device or selector"),
      option("--service <name>", "only plans that change this service or its status"),
      option("--limit <n>", "only the newest n"),
    ],
    run: async ({ session, options: { state, author, device, service, limit } }) => {
      const query = { state, author, device, service, limit: limit === undefined ? undefined : Number(limit) };
      const plans = await session.api.call("GET /v1/plans", { query });
      session.result(plans, () => planTable(plans, "no plans"));
      return ExitCode.ok;
    },
  });

  addCommand<ShowOptions>(plan, cli, {
    usage: "show <plan>",
    summary: "Show a plan or a plan file: changes, warnings and digest.",
    examples: [
      "tenure plan show p-abcdefgh",
      "tenure plan show p-abcdefgh --as markdown",
      "tenure plan show p-abcdefgh --observation r1",
      "tenure plan show r1.plan",
    ],
    options: [
      choice("--as <form>", "output format; a protocol shows the equivalent requests", [
        ...["text", "markdown", "json"],
        ...Object.keys(PROTOCOL_NAMES),
      ]).default("text"),
      option("--observation <device>", "print the running configuration that the plan is based on"),
      option("--out <file>", "save the plan to a file"),
    ],
    run: ({ session, args, options }) => {
      const name = argument(args, 0);
      return existsSync(name) ? showFile(session, name, options) : showPlan(session, name, options);
    },
  });
}

function isProtocol(form: string): form is ProtocolForm {
  return Object.keys(PROTOCOL_NAMES).some((each) => each === form);
}

async function showFile(session: Session, file: string, { as, observation }: ShowOptions): Promise<ExitCode> {
  const saved = await loadPlan(file);
  if (isProtocol(as) || observation !== undefined) {
    throw new CliError({
      code: "needs-owner",
      message: "a plan file has no YANG modules or running configuration; ask the server that created the plan",
      remedy: `tenure plan show ${saved.plan}${isProtocol(as) ? ` --as ${as}` : ""}`,
    });
  }
  const value = documentFields(saved);
  session.result(value, () => (as === "json" ? indented(value) : displayLines(savedPlanDisplay(saved), as)));
  return ExitCode.ok;
}

async function showPlan(session: Session, name: string, { as, observation, out }: ShowOptions): Promise<ExitCode> {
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
  const detail = await session.api.call("GET /v1/plans/:plan", { params: { plan: name } });
  const documents = await fetchPlan(session, detail.plan, detail.digest);
  if (out !== undefined) await savePlan(session, detail, out);
  const value = { ...detail, ...documentFields(documents) };
  session.result(value, () => (as === "json" ? indented(value) : displayLines(planDisplay(detail, documents), as)));
  return ExitCode.ok;
}

function documentFields({ plan, digest, header, sections }: PlanDocuments): object {
  return { plan, digest, header, sectionDocuments: sections };
}

function indented(value: object): string {
  return JSON.stringify(value, undefined, 2);
}
