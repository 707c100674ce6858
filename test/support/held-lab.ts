/** Plans that are approved for later, and the plans that would send their changes. */
import { expect } from "vitest";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { DirectoryLab, ruled } from "./directory-lab.ts";
import type { Site } from "./pipeline-site.ts";

export const MTU = "/interfaces/interface[name=eth0]/mtu";
export const SATURDAY = { at: "+96h", until: "+98h" };
export const HOLD = { hold: "hold" };

/** The site is asked for at each call, because it starts after the tests are defined. */
export function heldLab(site: () => Site) {
  const approve = ({ plan, digest }: PlanSummary, terms = {}) =>
    site().api.post(`/plans/${plan}/approve`, { digest, ...terms });

  async function expectHeldBy(holder: PlanSummary, other: PlanSummary): Promise<void> {
    const message = expect.stringContaining(`tenure plan lift ${holder.plan}`);
    expect(await site().refusal(approve(other))).toMatchObject({ code: "held-change", message });
  }

  async function directory(name: string, rule: object = { path: MTU, value: 9000 }) {
    const [device] = await site().imported([name]);
    const lab = new DirectoryLab(site(), name);
    await lab.write("one.yaml", ...ruled(name, [name], [rule]));
    return { device, lab, put: (...options: string[]) => lab.plan("service", "put", lab.path, ...options) };
  }

  return { approve, expectHeldBy, directory };
}
