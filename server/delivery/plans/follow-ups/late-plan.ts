/** Plans a committed change for one device that lacks it, against desired state as it was before that change. */
import type { StartedSubmission } from "../../../../contract/api/common.ts";
import type { PlanLink, PlanOptions } from "../../../../contract/workflows.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { startPlan } from "../start-plan.ts";
import { planContents } from "../../../base/stored/stored-plan.ts";

interface LateRequest {
  readonly device: string;
  /** The revision of the change. */
  readonly revision: number;
  readonly actor: string;
  readonly follows: PlanLink;
}

export async function startLatePlan(
  context: RequestContext,
  { plan }: PlanView,
  { device, revision, actor, follows }: LateRequest,
  given?: PlanOptions,
): Promise<StartedSubmission> {
  const options = given ?? (await planContents(context.store, plan)).options;
  const { title } = await planSubject(context, plan);
  const label = options.title === undefined && ({ title, isTitleDerived: true } as const);
  return startPlan(context, {
    actor,
    follows,
    source: { kind: "change", proposal: plan.proposal ?? "", body: undefined, devices: [device], keys: [] },
    options: { ...options, ...label, policy: "all-or-nothing", rollout: undefined, late: { device, revision } },
  });
}
