/** The scope and the guards of a plan, from the command line against simulated devices. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import type { Fault } from "../../simulator/faults/faults.ts";
import { type Site, interfaceXml, mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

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

const planOf = async (...args: readonly string[]): Promise<PlanDetail> => {
  const { plan } = JSON.parse(await tenure(...args, "--json")) as { plan: string | PlanSummary };
  return site.plan(typeof plan === "string" ? plan : plan.plan);
};

test("case 362: a preview and a plan name each pause that stops them, and no other", async () => {
  const [, p2] = await site.imported(["p1", "p2"]);
  await site.apply(await site.put(mtu("desk", 2000, "p1", "p2")));
  const changed = file("desk.yaml", mtu("desk", 3000, "p1", "p2"));
  const preview = (...args: readonly string[]): Promise<string> => tenure(...args, "--preview");
  expect(await preview("service", "put", changed)).not.toContain("paused");
  await tenure("service", "pause", "desk");
  const service = "service desk is paused. Run: tenure service resume desk";
  expect(await preview("service", "put", changed)).toContain(`Warning: ${service}`);
  expect(await preview("service", "remove", "desk")).toContain(service);
  expect(await preview("set", "p1", mtuPath(), "4000")).toContain(service);
  expect(await preview("set", "p1", mtuPath("eth1"), "4000")).not.toContain("paused");
  expect(await preview("service", "remove", "desk", "--keep")).not.toContain("paused");

  await tenure("device", "pause", "p2");
  const device = "p2 is paused. Run: tenure device resume p2";
  expect(JSON.parse(await preview("service", "put", changed, "--json"))).toMatchObject({ blockers: [device, service] });
  expect((await planOf("service", "put", changed)).cautions).toEqual([device, service]);
  p2.setFaults([DOWN]);
  expect((await planOf("service", "put", changed, "--policy", "per-device")).cautions).toEqual([device, service]);
  await tenure("import", "p2");
  expect(await preview("service", "put", changed)).toContain("the last import of p2 failed. Run: tenure import p2");
});

test("case 383: shutting down a port needs the team that owns a node in it, by an edit or by enforcing", async () => {
  await site.imported(["s1"]);
  await site.apply(await site.put(`${mtu("san", 9000, "s1")}team: storage\n`));
  const enabled = (port: string, value: string): string[] => [
    "set",
    "s1",
    `/interfaces/interface[name=${port}]/enabled`,
    value,
  ];
  const teams = async (...args: readonly string[]) => (await planOf(...args)).consent?.map(({ team }) => team);
  expect(await teams(...enabled("eth0", "false"))).toEqual(["storage"]);
  expect(await teams(...enabled("eth1", "false"))).toBeUndefined();
  await tenure(...enabled("eth0", "false"), "--record");
  expect(await teams("plan", "create", "--device", "s1")).toEqual(["storage"]);
  expect(await teams(...enabled("eth0", "true"))).toBeUndefined();
});

test("a rename needs the team of the service, as a change of it", async () => {
  await site.imported(["n1"]);
  const service = (name: string): string =>
    `${mtuService({ name, definition: "named", mtu: 9000, targets: ["n1"] })}team: storage\n`;
  await site.apply(await site.put(service("before")));
  const { plan } = await site.put(`${service("after")}renamedFrom: before\n`);
  expect((await site.plan(plan)).consent).toMatchObject([
    { team: "storage", because: [{ service: "before", change: "service-changed" }] },
  ]);
});

test("case 334: the plan that prunes a moved service and the plan that moves it name each other", async () => {
  await site.imported(["m1"]);
  for (const name of ["ams", "fra"]) mkdirSync(join(folder, name));
  const put = (name: string): Promise<PlanDetail> =>
    planOf("service", "put", join(folder, name), "--origin", name, "--prune");
  const moved = file("ams/a.yaml", mtu("roaming", 2000, "m1"));
  file("ams/b.yaml", mtuService({ name: "staying", definition: "staying", port: "eth1", mtu: 2000, targets: ["m1"] }));
  await site.apply(await put("ams"));
  rmSync(moved);
  file("fra/a.yaml", mtu("roaming", 2000, "m1"));
  const pruning = await put("ams");
  expect(pruning.cautions).toEqual([]);
  const moving = await put("fra");
  expect(moving.cautions).toEqual([expect.stringContaining(`plan ${pruning.plan} removes service roaming`)]);
  expect((await site.plan(pruning.plan)).cautions).toEqual([expect.stringContaining(`plan ${moving.plan} moves`)]);
});
