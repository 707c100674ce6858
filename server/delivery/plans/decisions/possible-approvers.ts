/** The people whom an author can ask. */
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { rolesOfUser } from "../../scopes/scope-refusal.ts";
import { checkApproval } from "./approval-rules.ts";

const MAX_NAMES = 20;

/** The first users whose approval would count. Undefined unless the plan waits, and the server has users. */
export async function possibleApprovers(context: ServerContext, view: PlanView): Promise<string[] | undefined> {
  if (view.state !== PlanState.waiting || context.access?.hasUsers() !== true) return undefined;
  const names: string[] = [];
  for (const { name } of context.store.users.table.users) {
    if (names.length < MAX_NAMES && (await counts(context, view, name))) names.push(name);
  }
  return names.sort();
}

async function counts(context: ServerContext, view: PlanView, approver: string): Promise<boolean> {
  const holder = rolesOfUser(context.store, approver);
  const isApprover = holder?.roles.includes("approver") === true;
  const hasScope = holder?.scopedRoles?.some(({ role }) => role === "approver") === true;
  if (!isApprover && !hasScope) return false;
  return (await checkApproval(context, view, { approver, isUser: true })).kind === "counts";
}
