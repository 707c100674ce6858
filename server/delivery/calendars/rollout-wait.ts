/** A per-device plan stays `applying` between the windows of its devices. */
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { planContents, planWindow } from "../../base/stored/stored-plan.ts";
import { allowedSpan, earliest, planSchedule } from "./schedule.ts";
import { slotText } from "./schedule-text.ts";

/** The next window of a running plan, if all devices whose turn it is are closed. */
export async function awaitedWindow(store: GraphStore, { plan, state }: PlanView): Promise<string | undefined> {
  if (state !== PlanState.applying || plan.policy !== "per-device" || plan.direction === "export") return undefined;
  const finished = new Set((await store.outcomes(plan.plan)).map(({ device }) => device));
  const { sections } = await planContents(store, plan);
  const remaining = sections.map(({ device }) => device).filter((device) => !finished.has(device));
  const now = Date.now();
  const within = allowedSpan(await planWindow(store, plan.plan), now);
  const [batch] = await planSchedule(store, plan, within, remaining);
  const next = earliest(batch);
  return next !== undefined && next.span.from > now ? slotText(next, now) : undefined;
}
