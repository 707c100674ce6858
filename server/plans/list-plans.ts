import type { PlanFilter } from "../../contract/api/plans/requests.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanView } from "../../graph/reads.ts";
import { findDevices } from "../devices/find-device.ts";
import type { RequestContext } from "../request-context.ts";
import { planLine } from "./plan-detail.ts";
import { planSubject } from "./plan-subject.ts";
import { isOpen } from "./plan-views.ts";
import { requester } from "../../contract/attribution.ts";

/** Oldest first. */
export async function listPlans(context: RequestContext, filter: PlanFilter): Promise<readonly PlanSummary[]> {
  const { store } = context;
  const { state, author, device, service, limit = Infinity } = filter;
  const names =
    device === undefined ? undefined : new Set((await findDevices(store, [device])).map(({ name }) => name));
  const found: PlanView[] = [];
  for (const view of await store.plans()) {
    if (state === "open" ? !isOpen(view) : state !== undefined && view.state !== state) continue;
    const { devices, services, commit } = await planSubject(context, view.plan);
    if (author !== undefined && ![view.plan.author, requester(commit?.link, commit?.authors)].includes(author))
      continue;
    if (names !== undefined && !devices.some((name) => names.has(name))) continue;
    if (service === undefined || services.includes(service)) found.push(view);
  }
  return Promise.all(found.slice(-limit).map((view) => planLine(context, view)));
}
