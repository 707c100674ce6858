/** What a person can do about calendars that are closed for a plan. */
import { ALLOW_EXCEPTIONS, grantorsText } from "../../../analysis/calendars/grantors.ts";
import { stateAt } from "../../../analysis/calendars/open-times.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Calendar } from "../../../services/documents/calendars/calendar-types.ts";
import type { PlanRestriction } from "./restrictions.ts";

export function closedAt(restrictions: readonly PlanRestriction[], time: number): readonly Calendar[] {
  return restrictions.filter((each) => !stateAt(each, time).isOpen).map(({ calendar }) => calendar);
}

/** How the plan can pass these calendars now. One that allows no exceptions would make the others' useless. */
export function exceptionHint(plan: string, closed: readonly Calendar[]): string | undefined {
  if (closed.length === 0) return undefined;
  const strict = closed.filter((each) => grantorsText(each) === undefined).map(({ name }) => name);
  if (strict.length > 0)
    return `add "${ALLOW_EXCEPTIONS}" to calendar ${namesText(strict)} and put it again, so that an admin can grant an exception`;
  return `ask ${exceptionsBy(closed) ?? ""} to run: tenure plan except ${plan} --reason TEXT`;
}

/** The people whose exceptions open all these calendars. Undefined if one of them allows none. */
export function exceptionsBy(closed: readonly Calendar[]): string | undefined {
  const people = [...new Set(closed.map(grantorsText))];
  return people.length === 0 || people.includes(undefined) ? undefined : people.join(", and ");
}
