import { z } from "zod";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { findDevices } from "../devices/find-device.ts";
import { isOpen } from "./plan-views.ts";
import { planSubject } from "./plan-subject.ts";

export const planFilterSchema = z.object({
  state: z.enum(["open", ...Object.values(PlanState)]).optional(),
  author: z.string().optional(),
  device: z.string().min(1).optional().describe("A name or selector"),
  service: z.string().optional(),
  limit: z.coerce.number().int().min(1).optional().describe("Only this many of the newest"),
});

/** Oldest first. */
export async function filterPlans(
  store: GraphStore,
  { state, author, device, service, limit = Infinity }: z.infer<typeof planFilterSchema>,
): Promise<readonly PlanView[]> {
  const names =
    device === undefined ? undefined : new Set((await findDevices(store, [device])).map(({ name }) => name));
  const found: PlanView[] = [];
  for (const view of await store.plans()) {
    if (state === "open" ? !isOpen(view) : state !== undefined && view.state !== state) continue;
    if (author !== undefined && view.plan.author !== author) continue;
    const { devices, services } = await planSubject(store, view.plan);
    if (names !== undefined && !devices.some((name) => names.has(name))) continue;
    if (service === undefined || services.includes(service)) found.push(view);
  }
  return found.slice(-limit);
}
