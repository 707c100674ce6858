/** The scope and the guards of a plan, from the command line against simulated devices. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import type { Fault } from "../../simulator/faults/faults.ts";
import { eventually } from "../support/eventually.ts";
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
  site = await startSite({ exactApprovals: true, config: { approval: { policy: file("approvals.yaml", POLICY) } } });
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

test("after a failed read a device is not in sync, until a check or an apply has read it", async () => {
  const [device] = await site.imported(["down1"]);
  const apply = async () => site.apply(await site.put(mtu("back", 9000, "down1")));
  for (const read of [() => site.drift(["down1"]), apply]) {
    device.setFaults([DOWN]);
    await site.drift(["down1"]);
    expect(await tenure("status")).toMatch(/^down1 +\w+ +unreachable/mu);
    device.setFaults([]);
    await read();
    expect(await tenure("status")).toMatch(/^down1 +\w+ +in sync/mu);
  }
});

test("an apply clears a failed read, also if the device keeps unrelated drift", async () => {
  const [device] = await site.imported(["down2"]);
  device.edit(interfaceXml("eth1", "<description>by hand</description>"));
  device.setFaults([DOWN]);
  await site.drift(["down2"]);
  expect(await tenure("status")).toMatch(/FAILED READ.*^down2 /msu);
  device.setFaults([]);
  await site.apply(await site.put(mtu("drifted", 9000, "down2")));
  const status = await tenure("status");
  expect(status).toMatch(/^down2 +\w+ +drift/mu);
  expect(status).not.toMatch(/FAILED READ.*^down2 /msu);
});

test.each(["--keep-desired", "--preview"])(
  "import %s compares nothing, so it does not bring back in sync",
  async (flag) => {
    const name = `u${flag}`;
    const [device] = await site.imported([name]);
    device.setFaults([DOWN]);
    await site.importOf(name);
    device.setFaults([]);
    await tenure("import", name, flag);
    expect((await site.show(name)).sync).toMatchObject({ kind: "unchecked" });
  },
);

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

test("a prune names the open plan that renames its service, also to the person who approves it", async () => {
  await site.imported(["o1"]);
  mkdirSync(join(folder, "osl"));
  const put = (name: string, more = ""): Promise<PlanDetail> => {
    file("osl/a.yaml", mtuService({ name, definition: "osl", mtu: 2000, targets: ["o1"] }) + more);
    return planOf("service", "put", join(folder, "osl"), "--origin", "osl", "--prune");
  };
  await site.apply(await put("osl-old"));
  const pruning = await put("osl-new");
  const renaming = await put("osl-new", "renamedFrom: osl-old\n");
  expect(renaming.cautions).toEqual([expect.stringContaining(`plan ${pruning.plan} removes service osl-old`)]);
  expect(await approve("operator", pruning)).toContain(
    `Warning: this plan removes service osl-old, which plan ${renaming.plan} moves`,
  );
});

test("a rename that was planned before a pause does not end the pause", async () => {
  await site.imported(["u1"]);
  const service = (name: string): string => mtuService({ name, definition: "held", mtu: 9000, targets: ["u1"] });
  await site.apply(await site.put(service("held-old")));
  const renaming = await site.put(`${service("held-new")}renamedFrom: held-old\n`);
  await tenure("service", "pause", "held-old");
  const reason = "service held-old is paused. Run: tenure service resume held-old";
  expect((await site.plan(renaming.plan)).staleBecause).toEqual([reason]);
  expect(await site.apply(renaming)).toMatchObject({ state: "stale", reason });
  expect((await site.service("held-old")).paused).toBe("paused");
});

test("accepting drift writes to no device, so no pause blocks it", async () => {
  const [a1] = await site.imported(["a1"]);
  await site.apply(await site.put(mtu("night", 9000, "a1")));
  await tenure("service", "pause", "night");
  await tenure("device", "pause", "a1");
  a1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const accepting = await planOf("plan", "create", "--device", "a1", "--direction", "accept");
  expect((await site.apply(accepting)).state).toBe("applied");
  expect(accepting.cautions).toEqual([]);
});

test("a quarantine or a failed import blocks the plans that contact the device, and no other", async () => {
  const [q1, q2] = await site.imported(["q1", "q2"], {
    offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" },
  });
  const put = (name: string, value: number): string[] => {
    const text = mtuService({ name, definition: `lab${value}`, port: "eth1", mtu: value, targets: ["q1"] });
    return ["service", "put", file("lab.yaml", text)];
  };
  await site.apply(await planOf(...put("lab", 2000)));
  // q2 fails, and an out-of-band change keeps q1 from being compensated.
  const write = { operation: "write", occurrence: "every" } as const;
  q2.setFaults([
    { ...write, id: "hold", action: { kind: "hold", when: "before" } },
    { ...write, id: "fail", action: { kind: "fail", tag: "operation-failed", message: "injected" } },
  ]);
  const failing = await site.put(mtu("failing", 9000, "q1", "q2"));
  await site.approve(failing);
  await eventually("a held write", () => q2.heldBy("hold") || undefined);
  q1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  q2.releaseFault("hold");
  await site.waitForPlan(failing.plan);

  const quarantined: unknown = expect.stringContaining("tenure device resolve q1");
  expect((await planOf(...put("lab", 3000))).cautions).toEqual([quarantined]);
  q1.setFaults([DOWN]);
  await tenure("import", "q1");
  const blockers = async (args: readonly string[]): Promise<unknown> =>
    (JSON.parse(await tenure(...args, "--preview", "--json")) as { blockers?: unknown }).blockers;
  expect(await blockers(put("lab", 3000))).toEqual([quarantined, expect.stringContaining("import of q1 failed")]);

  mkdirSync(join(folder, "lab"));
  const renamed = mtuService({ name: "bench", definition: "lab2000", port: "eth1", mtu: 2000, targets: ["q1"] });
  file("lab/a.yaml", `${renamed}renamedFrom: lab\n`);
  const rename = ["service", "put", join(folder, "lab")];
  expect(await blockers(rename)).toBeUndefined();
  const renaming = await planOf(...rename);
  expect([renaming.cautions, (await site.apply(renaming)).state]).toEqual([[], "applied"]);
});

test("a device that an open plan changes is in use, also if it was not read", async () => {
  const [, v2] = await site.imported(["v1", "v2"]);
  v2.setFaults([DOWN]);
  const { plan } = await site.put(mtu("pending", 9000, "v1", "v2"), { policy: "per-device" });
  expect(await tenure("device", "remove", "v2")).toContain(`in open plan ${plan}`);
});

test("a device that rejects the login after the approval is no longer in sync", async () => {
  const account = { name: "rotated", password: "first word" };
  const file = join(site.folder, "rotated.json");
  writeFileSync(file, JSON.stringify({ username: account.name, password: account.password }), { mode: 0o600 });
  const { port } = await site.start("rotated1", { users: [account] });
  await site.add({ name: "rotated1", address: `127.0.0.1:${port}`, credentials: `file:${file}` });
  await site.importOf("rotated1");
  const edit = { kind: "set", path: mtuPath(), value: "9000" };
  const plan = await site.planOf(await site.api.post("/edits", { devices: ["rotated1"], edit, mode: "plan" }));
  account.password = "second word";
  expect((await site.apply(plan)).state).not.toBe("applied");
  expect(await site.show("rotated1")).toMatchObject({ sync: { kind: "unchecked" }, readError: expect.any(String) });
});

test("a device whose host key changes after the approval is no longer in sync, unlike the other one of its plan", async () => {
  const [old] = await site.imported(["rekeyed1", "rekeyed2"]);
  const plan = await site.put(mtu("rekeyed", 9000, "rekeyed1", "rekeyed2"));
  const { port } = old;
  await old.stop();
  await site.start("rekeyed1", { port });
  expect((await site.apply(plan)).state).toBe("aborted");
  const device = await site.show("rekeyed1");
  expect(device).toMatchObject({ sync: { kind: "unchecked" }, readError: expect.stringContaining("host key") });
  expect(device.isUnreachable).toBeUndefined();
  expect((await site.show("rekeyed2")).sync.kind).toBe("in-sync");
});

test("a device that rejects the login after its preflight read is no longer in sync, although that read matched", async () => {
  const [device] = await site.imported(["fading1"]);
  const plan = await site.put(mtu("fading", 9000, "fading1"));
  const action = { kind: "fail", tag: "access-denied", message: "rejected" } as const;
  const laterLogins = [2, 3, 4, 5].map((occurrence) => ({ ...DOWN, id: String(occurrence), occurrence, action }));
  device.setFaults([{ ...DOWN, operation: "edit-config" }, ...laterLogins]);
  expect((await site.apply(plan)).state).toBe("aborted");
  expect(await site.show("fading1")).toMatchObject({ sync: { kind: "unchecked" }, readError: expect.any(String) });
});
