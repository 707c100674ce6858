/** A plan's requirement is fixed by its digest, so the plan is stale once the policy, labels or services would raise it. */
import { digestOf } from "../../../../graph/canonical-json.ts";
import { entriesFor, sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { type ApprovalPolicy, asksMore } from "../../../../plan/approval/approval-policy.ts";
import { describeNeeds } from "../../../../plan/approval/approvals.ts";
import { hasOwnerRules } from "../../../../plan/approval/team-consent.ts";
import { reasonText } from "../../../../plan/review/services/consent-terms.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import { teamOf } from "../../../../services/teams/touched-services.ts";
import { ownershipMode } from "../../changes/ownership-only.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { planContents, planParts } from "../../../base/stored/stored-plan.ts";
import { planRequirement } from "./plan-requirement.ts";
import type { ConsentContext } from "./touched-teams.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { sectionsInUse } from "../../../inventory/dialects/present-section.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";

type PolicyContext = ConsentContext & { readonly approvalPolicy?: ApprovalPolicy };

interface Remaining {
  /** The revision body, if it is still to be committed. All devices count then. */
  readonly body?: RevisionBody | undefined;
  readonly plan?: { readonly record: PlanRecord; readonly devices: readonly string[] };
}

/** Undefined if it cannot ask more of an open plan than that plan's own requirement. */
function demandingPolicy(policy: ApprovalPolicy | undefined): ApprovalPolicy | undefined {
  if (policy === undefined || policy.isDefault) return undefined;
  return policy.rules.length > 0 || policy.author === "may-not-approve" ? policy : undefined;
}

export async function requirementInputs({ store, approvalPolicy }: PolicyContext): Promise<string> {
  const policy = demandingPolicy(approvalPolicy);
  if (policy === undefined) return "";
  const devices = policy.rules.some((rule) => rule.devices !== undefined) ? await store.devices() : [];
  return digestOf(JSON.stringify([policy, devices.map(({ name, labels }) => [name, labels])]));
}

/** What the present policy asks for these devices (ids) of a committed plan. Undefined if that cannot be more than before. */
export async function presentRequirement(
  context: PolicyContext,
  record: PlanRecord,
  devices: readonly string[],
): Promise<PlanHeader["approval"] | undefined> {
  const policy = demandingPolicy(context.approvalPolicy);
  if (policy === undefined) return undefined;
  const { sections, unreachable, body, options } = (await planParts(context.store, record)) ?? {};
  const asked = planRequirement(context, policy, {
    direction: record.direction,
    sections: await sectionsInUse(context, entriesFor(sections ?? [], devices)),
    unreachable: entriesFor(unreachable ?? [], devices),
    // Its services are stored already.
    body: body && { ...body, devices: entriesFor(body.devices, devices), services: [], statuses: [], definitions: [] },
    isOwnershipOnly: false,
    stateCheck: options?.stateCheck,
  });
  // The plan of each device is then refused, with that message.
  return asked.then(
    ({ approval }) => approval,
    (error: unknown) => (error instanceof RefusedError ? undefined : Promise.reject(error as Error)),
  );
}

export async function raisedRequirement(
  context: PolicyContext,
  { body, plan: open }: Remaining,
): Promise<readonly Reason[]> {
  const policy = demandingPolicy(context.approvalPolicy);
  if (policy === undefined || open === undefined) return [];
  const { record: plan, devices } = open;
  const { approval: fixed, direction } = plan;
  if (fixed === undefined || direction === "export") return [];
  const { sections: planned, unreachable, submission, options } = await planContents(context.store, plan);
  const sections = await sectionsInUse(context, body === undefined ? entriesFor(planned, devices) : planned);
  const own = plan.body === undefined ? undefined : await sharedDocument<RevisionBody>(context.read, plan.body);
  // Once the body is committed, the teams that the plan itself assigned are stored.
  const assigned = new Map(
    body === undefined && hasOwnerRules(policy) ? own?.services.map((write) => [write.name, teamOf(write)]) : [],
  );
  try {
    const { approval, consent = [] } = await planRequirement(context, policy, {
      direction,
      ...(body === undefined ? { sections } : { sections, unreachable, body }),
      isOwnershipOnly: ownershipMode(submission) !== undefined,
      stateCheck: options.stateCheck,
      isCovered: ({ service, team }) => assigned.get(service) === team,
    });
    const added = consent.find(({ team, approvals }) => approvals > (fixed.teams?.[team] ?? 0));
    if (added !== undefined)
      return [
        {
          code: "approvals-changed",
          subject: { kind: "team", name: added.team },
          message: `team ${added.team} must now approve, because the plan ${added.because.slice(0, 1).map(reasonText).join("")}`,
        },
      ];
    if (!asksMore(approval, fixed)) return [];
    const author = approval.author === "may-approve" ? "" : ", not from its author";
    const message = `labels or the approval policy changed, and the plan now needs ${describeNeeds(approval)}${author}`;
    return [{ code: "approvals-changed", message }];
  } catch (error) {
    if (error instanceof RefusedError)
      return [{ code: "approvals-changed", message: error.message, remedy: error.diagnostics[0]?.remedy }];
    throw error;
  }
}
