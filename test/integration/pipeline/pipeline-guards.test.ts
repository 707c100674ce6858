/** The scope and the guards of a plan, from the command line against simulated devices. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail, PlanSummary } from "../../../contract/api/plans/views.ts";
import type { Fault } from "../../../simulator/faults/faults.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

const POLICY = `kind: approval-policy
name: core
author: may-approve
groups: {core: [core-engineer], storage: [storage-engineer]}
rules:
  - {devices: [core1], direction: [change], groups: {core: 1}}
  - owners: 1
`;
const DOWN: Fault = {
  id: "down",
  operation: "login",
  occurrence: "every",
  action: { kind: "drop-session", when: "before" },
};

let site: Site;
const folder = mkdtempSync(join(tmpdir(), "tenure-guards-"));
const file = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
beforeAll(async () => {
  site = await startSite({ config: { approval: { policy: file("approvals.yaml", POLICY) } } });
});
afterAll(async () => {
  await site.stop();
  rmSync(folder, { recursive: true, force: true });
});

async function as(actor: string, ...args: readonly string[]): Promise<string> {
  const { out, err } = await runInProcess(args, { TENURE_HOME: site.folder, TENURE_ACTOR: actor });
  return out + err;
}
const tenure = (...args: readonly string[]): Promise<string> => as("operator", ...args);
const approve = (actor: string, { plan, digest }: PlanSummary): Promise<string> =>
  as(actor, "plan", "approve", plan, "--digest", digest);
const mtu = (name: string, value: number, ...targets: string[]): string =>
  mtuService({ name, definition: name, mtu: value, targets });

test("case 300: an unread device keeps its approval rule, also in the plans that complete the change", async () => {
  const [core1] = await site.imported(["core1", "edge1"]);
  core1.setFaults([DOWN]);
  const change = await site.put(mtu("jumbo", 9000, "core1", "edge1"), { policy: "per-device" });
  expect(change.waitsFor).toContain("1 of group core");
  await approve("operator", change);
  expect((await site.plan(change.plan)).state).toBe("waiting");
  await approve("core-engineer", change);
  expect((await site.plan(change.plan)).state).toBe("partial");

  core1.setFaults([]);
  await site.drift(["core1"]);
  const enforce = (): Promise<PlanSummary> => site.createPlan({ direction: "enforce", devices: ["core1"] });
  expect((await enforce()).waitsFor).toContain("1 of group core");
  const refreshed = JSON.parse(await tenure("plan", "refresh", change.plan, "--json")) as PlanDetail;
  expect(refreshed.waitsFor).toContain("1 of group core");
  await approve("core-engineer", refreshed);
  expect(mtuOn(core1)).toBe("9000");

  core1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.drift(["core1"]);
  expect((await enforce()).waitsFor).not.toContain("core");
});
