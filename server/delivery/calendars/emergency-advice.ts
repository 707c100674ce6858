/** What a person who was refused can do now about a change that a calendar stops. */
import { rightOf } from "../../../analysis/calendars/grantors.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { groupsOf } from "../../../plan/approval/approval-policy.ts";
import { oneOfText } from "../../../plan/text/value-text.ts";
import type { Calendar } from "../../../services/documents/calendars/calendar-types.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { rolesOfUser } from "../scopes/scope-refusal.ts";
import { closedAt, exceptionHint } from "./exception-hints.ts";
import { type RestrictedDevice, restrictionsOf } from "./restrictions.ts";
import { writtenDevices } from "./schedule.ts";

type Context = Pick<ServerContext, "store" | "approvalPolicy">;

const NAMED_DEVICES = 3;

/** Undefined unless a calendar is closed for the plan now. */
export async function emergencyAdvice(context: Context, view: PlanView, actor: string): Promise<string | undefined> {
  const { plan } = view.plan;
  const devices = await writtenDevices(context.store, view.plan);
  const closed = closedAt(restrictionsOf(devices), Date.now());
  if (closed.length === 0) return undefined;
  return `${exceptionStep(context, plan, closed, actor)}. ${outOfBandStep(devices)}`;
}

/** It names the users who can exempt the plan from all these calendars. */
export function exceptionStep(context: Context, plan: string, calendars: readonly Calendar[], actor: string): string {
  const users = context.store.users.table.users.map(({ name }) => name);
  const grantors = users.filter((name) => mayGrant(context, name, calendars)).sort();
  const command = `tenure plan except ${plan} --reason TEXT`;
  if (grantors.includes(actor)) return `run: ${command}`;
  if (grantors.length > 0) return `ask ${oneOfText(grantors)} to run: ${command}`;
  return exceptionHint(plan, calendars) ?? `run: ${command}`;
}

function mayGrant({ store, approvalPolicy }: Context, user: string, calendars: readonly Calendar[]): boolean {
  const isAdmin = rolesOfUser(store, user)?.roles.includes("admin") === true;
  const grantor = { isAdmin, groups: groupsOf(approvalPolicy, user) };
  return calendars.every((calendar) => rightOf(calendar, grantor) !== undefined);
}

/** No calendar stops a plan that accepts drift. */
function outOfBandStep(devices: readonly RestrictedDevice[]): string {
  const names = devices.length > NAMED_DEVICES ? ["DEVICE"] : devices.map(({ name }) => name);
  const options = names.map((name) => `--device ${name}`).join(" ");
  return (
    "If nobody is available, log in and make the change on the device. " +
    `Tenure does not undo it. To record it afterwards: tenure plan create ${options} --direction accept`
  );
}
