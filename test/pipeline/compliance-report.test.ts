/** A violation from a real plan, in the report, the audit log and the metrics of a running server. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ComplianceReport } from "../../contract/api/compliance/views.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const RULE = `kind: compliance
name: mtu
devices: "*"
path: /interfaces/interface/mtu
condition: value < 9000
severity: warning
`;

let site: Site;
beforeAll(async () => {
  site = await startSite();
  await site.imported(["r1", "r2"]);
});
afterAll(() => site.stop());

const tenure = (actor: string, ...argv: readonly string[]) =>
  runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: actor });

async function put(text: string): Promise<string> {
  const file = join(site.folder, "put.yaml");
  await writeFile(file, text);
  const made = await tenure("anna", "service", "put", file, "--json");
  expect(made.code, made.err).toBe(0);
  const { plan, digest } = JSON.parse(made.out) as PlanDetail;
  expect(await tenure("bob", "plan", "approve", plan, "--digest", digest)).toMatchObject({ code: 0 });
  return plan;
}

test("an approved warning is traced to its plan, and announced", async () => {
  await put(RULE);
  const plan = await put(mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["r2"] }));
  const { code, out } = await tenure("carl", "compliance", "--json");
  expect(code).toBe(3);
  expect((JSON.parse(out) as ComplianceReport).rules[0]?.results[1]).toMatchObject({
    device: "r2",
    violations: [{ owners: ["jumbo"], introduced: { plan, author: "anna", approvers: ["bob"] } }],
  });
  await eventually(
    "the audit entry",
    async () => (await tenure("carl", "audit")).out.match(/1 new violation on r2/u) ?? undefined,
  );
  const { address = "", token = "" } = (await readApiAccess(site.folder)) ?? {};
  const metrics = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } });
  expect(await metrics.text()).toContain('tenure_compliance_results{rule="mtu",severity="warning",result="fail"} 1');
});

test.for(["csv", "html"])("the server's %s file is that of the command", async (as) => {
  const withoutTimes = (text: string): string => text.replace(/\d\d:\d\d:\d\d/gu, "").trimEnd();
  const file = await site.api.getText("/compliance/file", { as, selector: "r1" });
  expect(file).toContain("r1");
  expect(withoutTimes(file)).toBe(withoutTimes((await tenure("anna", "compliance", "r1", "--as", as)).out));
});
