/** An approval policy on the whole pipeline: what a change may break decides who has to read it. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { rawApi } from "../../support/raw-api.ts";
import type { DecisionAnswer, PlanSummary } from "../../../contract/api/plans/views.ts";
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
  site = await startSite({ config: { approval: { policy: join(folder, "approvals.yaml") } } });
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true, force: true });
});

const approveAs = (actor: string, { plan, digest }: PlanSummary): Promise<DecisionAnswer> =>
  rawApi({ dataFolder: site.folder, actor }).post(`/plans/${plan}/approve`, { digest });

test("who changes the interface that Tenure comes in through needs two people, also when the worker dies between them", async () => {
  const [r1] = await site.imported(["r1"], { initialConfigXml: PORTS });
  const put = (port: "eth0" | "eth1") =>
    site.put(mtuService({ name: port, definition: `mtu-${port}`, port, mtu: 9000, targets: ["r1"] }));

  const harmless = await put("eth0");
  expect(harmless.waitsFor).toBe("1 approval");
  expect(await site.refusal(approveAs("alice", harmless))).toMatchObject({ code: "author" });
  await approveAs("mallory", harmless);
  expect(await site.waitForPlan(harmless.plan)).toMatchObject({ state: "applied" });

  const risky = await put("eth1");
  const section = await site.section(risky, "r1");
  expect(section.operations).toMatchObject([{ impact: "management-path" }]);
  expect(section.findings).toMatchObject([{ kind: "management-path-unknown", missing: ["user"] }]);
  expect(risky.waitsFor).toBe("2 approvals: 2 of group core");
  expect(await site.refusal(approveAs("mallory", risky))).toMatchObject({ code: "wrong-approver" });
  expect(await approveAs("bob", risky)).toMatchObject({
    state: "waiting",
    waitsFor: "1 of 2 approvals (bob); still needed: 1 of group core",
  });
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
