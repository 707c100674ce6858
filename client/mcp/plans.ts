/** Proposing a change, and a plan as an agent sees it. */
import type { McpServer } from "@modelcontextprotocol/server";
import { z } from "zod";
import type { AgentPlanRequest } from "../../contract/api/changes/requests.ts";
import type { ApiClient } from "../../contract/api/client.ts";
import type { PageQuery } from "../../contract/api/common.ts";
import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import { MAX_WAIT_SECONDS } from "../../contract/api/protocol.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { CliError } from "../cli-error.ts";
import { type Answer, addTool, name, path, selector, text } from "./tool.ts";

const change = z.discriminatedUnion("kind", [
  z.strictObject({
    kind: z.literal("put"),
    documents: text.describe(
      "YAML text of services, resources, definitions, pools or compliance rules, separated by ---. Each replaces the whole document of its name. Example: {kind: service, name: uplinks, definition: mtu, parameters: {mtu: 9000}, targets: [r1]}",
    ),
  }),
  z.strictObject({ kind: z.literal("remove"), service: name }),
  z.strictObject({
    kind: z.literal("set"),
    devices: selector,
    path,
    value: z.string().optional().describe("A leaf takes the string as it is. Other nodes take YAML or JSON."),
  }),
  z.strictObject({
    kind: z.literal("delete"),
    devices: selector,
    path,
    also: z.array(path).max(200).optional().describe("Further paths to delete."),
  }),
  z.strictObject({
    kind: z.literal("load"),
    devices: selector,
    configuration: text.describe("XML, JSON or YAML text to merge, for several changes in one plan."),
    also: z
      .array(z.strictObject({ devices: selector, configuration: text }))
      .max(200)
      .optional()
      .describe("Further devices with their own text, such as the other end of a link."),
  }),
  z.strictObject({
    kind: z.literal("fix"),
    rule: name.describe("A compliance rule whose violations are corrected."),
    devices: selector.optional(),
    running: z.boolean().optional().describe("False corrects those of desired state, not the last read."),
  }),
]);

export function addProposeTool(server: McpServer, api: ApiClient): void {
  addTool(server, "propose", {
    description:
      "Create a plan for a person to review. It reads the devices, and changes neither them nor desired state. Each call creates another plan. A change that needs a secretRef is refused.",
    createsPlan: true,
    input: z.strictObject({
      change,
      comment: text.max(1000).describe("The reason, for the approver."),
      policy: z
        .enum(["all-or-nothing", "per-device"])
        .optional()
        .describe("The default is all-or-nothing, which needs every device to be reachable."),
      at: text
        .max(100)
        .optional()
        .describe("The start of the window, such as `sat 22:00` in the team's zone, or `+2h`."),
      until: text.max(100).optional().describe("The end of the window. No change is sent after it."),
    }),
    run: async (input) => {
      const body = { ...input, change: requestedChange(input.change) };
      const { submission, warnings } = await api.call("POST /v1/agent-plans", { body });
      const answer = await submissionAnswer(api, submission, { offset: 0, limit: 100 }).catch((error: unknown) => {
        if (error instanceof PlanningError) throw error;
        return pending({ submission, problem: errorMessage(error) });
      });
      return { ...answer, data: { ...answer.data, documentWarnings: warnings } };
    },
  });
}

function requestedChange(given: z.infer<typeof change>): AgentPlanRequest["change"] {
  if (given.kind === "put" || given.kind === "remove") return given;
  if (given.kind === "fix") return { kind: "fix", rule: given.rule, selector: given.devices, running: given.running };
  const { devices, ...edit } = given;
  if (edit.kind !== "load") return { kind: "edit", devices: [devices], edit };
  const file = { name: "configuration", text: edit.configuration };
  const also = edit.also?.map((each, index) => ({
    devices: [each.devices],
    file: { name: `also[${index}].configuration`, text: each.configuration },
  }));
  return { kind: "edit", devices: [devices], edit: { kind: "load", file, also } };
}

/** No plan was made. After any other error, one may exist. */
class PlanningError extends CliError {}

/** Waits once, because clients give up on a call after about a minute. */
export async function submissionAnswer(api: ApiClient, submission: string, page: PageQuery): Promise<Answer> {
  const query = { wait: MAX_WAIT_SECONDS };
  const view = await api.call("GET /v1/submissions/:submission", { params: { submission }, query });
  if (view.kind === "failed") throw new PlanningError(view.error);
  if (view.kind === "planned") return planAnswer(api, view.plan, page);
  return view.kind === "running" ? pending(view) : { data: view };
}

function pending(data: object): Answer {
  return { data, unknown: ["The result of planning is not known yet. Do not propose again: show data.submission."] };
}

export async function planAnswer(api: ApiClient, detail: PlanDetail, query: PageQuery): Promise<Answer> {
  const { sections, next: _commands, workflowUrl: _url, approvals: _approvals, change, rejection, ...rest } = detail;
  const plan = { ...rest, change: change && { id: change.id, status: change.status, plan: change.plan } };
  const review = await api.call("GET /v1/plans/:plan/review", { params: { plan: plan.plan }, query });
  const { summary, terms, breaks, foldedWarnings, above, offset, total, rows } = review;
  const warnings = foldedWarnings.map((each) => each.text);
  const warningDetails = foldedWarnings.filter(({ findings, details }) => findings !== undefined || details.length > 0);
  return {
    data: {
      ...withoutDigest(plan),
      rejectedBy: rejection?.actor,
      summary,
      terms,
      breaks,
      warnings,
      warningDetails,
      above,
      offset,
      total,
      rows,
    },
    totals: { rows: total, devices: plan.deviceCount },
    unknown: [
      // The sections of a procedure are in its steps.
      plan.isProcedure !== true &&
        Object.keys(sections).length < plan.deviceCount &&
        "Some devices of the plan were not read, and get no change from it.",
      (plan.outcomes.some(({ kind }) => kind === "unknown") ||
        plan.procedure?.inEffect.some(({ isCertain }) => !isCertain) === true) &&
        "Some devices may or may not hold the change.",
    ],
  };
}

/** An approver should get the digest by reading the plan, not from the agent's account of it. */
export function withoutDigest({ digest: _digest, proposal: _proposal, ...plan }: PlanSummary): object {
  return plan;
}
