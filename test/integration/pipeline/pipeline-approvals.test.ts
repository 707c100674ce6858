/** An approval policy on the whole pipeline: what a change may break decides who has to read it. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { rawApi } from "../../support/raw-api.ts";
import type { DecisionAnswer, PlanActions, PlanSummary } from "../../../contract/api/plans/views.ts";
import { type Site, mtuOn, mtuService, startSite, writesTo } from "../../support/pipeline-site.ts";

const POLICY = `kind: approval-policy
name: site
groups: {core: [bob, carol]}
rules:
  - {impact: [management-path], groups: {core: 2}}
`;
/** eth1 has the address under which the simulated device is reached. */
const PORTS = `<interfaces xmlns="urn:tenure:demo:interfaces">
  <interface><name>eth0</name><type>ethernet</type></interface>
  <interface><name>eth1</name><type>ethernet</type>
    <address><ip>127.0.0.1</ip><prefix-length>8</prefix-length></address></interface>
</interfaces>`;

let site: Site;
let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-approvals-"));
  await writeFile(join(folder, "approvals.yaml"), POLICY);
  site = await startSite({ engine: "temporal", config: { approval: { policy: join(folder, "approvals.yaml") } } });
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true, force: true });
});

const approveAs = (actor: string, { plan, digest }: PlanSummary): Promise<DecisionAnswer> =>
  rawApi({ dataFolder: site.folder, actor }).post(`/plans/${plan}/approve`, { digest });

/** What the plan's actions say of an approval; the inbox must agree. */
async function approvalBy(actor: string, { plan }: PlanSummary): Promise<string | undefined> {
  const api = rawApi({ dataFolder: site.folder, actor });
  const { approve } = await api.get<PlanActions>(`/plans/${plan}/actions`);
  const inbox = await api.get<readonly PlanSummary[]>("/inbox");
  expect(inbox.some((each) => each.plan === plan)).toBe(approve.allowed);
  return approve.allowed ? approve.leadsTo : approve.code;
}

test("who changes the interface that Tenure comes in through needs two people, also when the worker dies between them", async () => {
  const [r1] = await site.imported(["r1"], { initialConfigXml: PORTS });
  const put = (port: "eth0" | "eth1") =>
    site.put(mtuService({ name: port, definition: `mtu-${port}`, port, mtu: 9000, targets: ["r1"] }));

  const harmless = await put("eth0");
  expect(harmless.waitsFor).toBe("1 approval");
  expect([await approvalBy("alice", harmless), await approvalBy("mallory", harmless)]).toEqual(["author", "applying"]);
  expect(await site.refusal(approveAs("alice", harmless))).toMatchObject({ code: "author" });
  await approveAs("mallory", harmless);
  expect(await site.waitForPlan(harmless.plan)).toMatchObject({ state: "applied" });
  expect(await approvalBy("bob", harmless)).toBe("wrong-state");

  const risky = await put("eth1");
  const section = await site.section(risky, "r1");
  expect(section.operations).toMatchObject([{ impact: "management-path" }]);
  expect(section.findings).toMatchObject([{ kind: "management-path-unknown", missing: ["user"] }]);
  expect(risky.waitsFor).toBe("2 approvals: 2 of group core");
  expect([await approvalBy("mallory", risky), await approvalBy("bob", risky)]).toEqual(["wrong-approver", "waiting"]);
  expect(await site.refusal(approveAs("mallory", risky))).toMatchObject({ code: "wrong-approver" });
  expect(await approveAs("bob", risky)).toMatchObject({
    state: "waiting",
    waitsFor: "1 of 2 approvals (bob); still needed: 1 of group core",
  });
  expect([await approvalBy("bob", risky), await approvalBy("carol", risky)]).toEqual(["already-approved", "applying"]);
  const written = writesTo(r1).length;

  await site.worker().kill();
  await site.restart();
  expect((await site.status()).openPlans).toMatchObject([
    { plan: risky.plan, waitsFor: expect.stringContaining("bob") as string },
  ]);
  expect(writesTo(r1)).toHaveLength(written);
  expect(await approveAs("carol", risky)).toMatchObject({ state: "applying" });
  expect(await site.waitForPlan(risky.plan)).toMatchObject({
    state: "applied",
    approvals: [
      { kind: "refusal", actor: "mallory" },
      { kind: "approval", actor: "bob" },
      { kind: "approval", actor: "carol" },
    ],
  });
  expect(mtuOn(r1, "eth1")).toBe("9000");
});

test("a plan's actions follow its state and its maintenance window", async () => {
  await site.imported(["r2"]);
  const { plan, digest } = await site.put(
    mtuService({ name: "later", definition: "later", mtu: 9000, targets: ["r2"] }),
  );
  const actions = (): Promise<PlanActions> => site.api.get(`/plans/${plan}/actions`);
  const allowed = async (): Promise<readonly string[]> =>
    Object.entries(await actions()).flatMap(([name, each]) => (typeof each === "object" && each.allowed ? name : []));
  expect(await allowed()).toEqual(["reject", "cancel", "refresh"]);
  await rawApi({ dataFolder: site.folder, actor: "bob" }).post(`/plans/${plan}/approve`, { digest, at: "+2h" });
  const { code, message } = await site.refusal(site.api.post(`/plans/${plan}/apply`, {}));
  expect(await actions()).toMatchObject({ state: "held", apply: { allowed: false, code, reason: message } });
  await site.api.post(`/plans/${plan}/cancel`, {});
  expect(await allowed()).toEqual(["refresh"]);
});
