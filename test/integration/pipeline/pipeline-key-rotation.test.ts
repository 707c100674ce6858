/** One installation before and after `tenure secrets rotate`. The tests run in order. */
import { spawnSync } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { RotationReport } from "../../../server/inventory/secrets/rotate-key.ts";
import type { PlanDetail, PlanSummary } from "../../../contract/api/plans/views.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { type Site, exampleModules, startSite } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

const VAULT = `module vault { yang-version 1.1; namespace "urn:vault"; prefix v; import tenure-extensions { prefix t; }
  container vault { leaf password { t:tenure-secret; type string; } leaf-list token { t:tenure-secret; type string; ordered-by user; } } }`;
const vault = (content: string): string => `<vault xmlns="urn:vault">${content}</vault>`;

let site: Site;
let device: Simulator;
let second: PlanDetail;
let waiting: PlanSummary;
let report: RotationReport;

async function tenure<T>(...args: readonly string[]): Promise<T> {
  const { code, out, err } = await runInProcess([...args, "--json"], { TENURE_HOME: site.folder });
  expect(code, out + err).toBe(0);
  return JSON.parse(out) as T;
}

function rotate(): string {
  const program = join(packageRoot, "dist", "worker", "rotate-secrets-key.js");
  const env = { ...process.env, TENURE_HOME: site.folder };
  const { stdout, stderr } = spawnSync(process.execPath, [program, "operator1", "--json"], { env, encoding: "utf8" });
  return stdout === "" ? stderr : stdout;
}

async function planPassword(password: string): Promise<PlanSummary> {
  const file = join(site.folder, "password");
  await writeFile(file, password, { mode: 0o600 });
  const rules = [{ path: "/vault:vault/password", value: { secretRef: `file:${file}` } }];
  const definition = JSON.stringify({ kind: "definition", name: "login", version: "1", rules });
  return site.put(`${definition}\n---\n{kind: service, name: login, definition: login, targets: [r1]}`);
}

beforeAll(async () => {
  site = await startSite({ exactApprovals: true, engine: "temporal" });
  [device] = await site.imported(["r1"], {
    modules: [...exampleModules(), { name: "vault.yang", text: VAULT }],
    initialConfigXml: vault("<password>imported</password><token>b</token><token>a</token>"),
  });
  await site.apply(await planPassword("first"));
  second = await site.apply(await planPassword("second"));
  waiting = await planPassword("third");
});
afterAll(() => site.stop());

it("rotates only while the server is stopped, and then needs no old key", async () => {
  expect(rotate()).toContain("already-open");
  await site.worker().shutDown();
  const answer = rotate();
  report = JSON.parse(answer) as RotationReport;
  expect(report, answer).toMatchObject({ stalePlans: [waiting.plan], ciphertexts: 8 });
  for (const file of report.retired) await rm(file);
  await site.restart();
  expect(await tenure("secrets", "export-key")).toMatchObject({ keyIds: [report.keyId] });
  expect(await site.goal("r1")).not.toContain(report.oldKeyIds[0]);
  expect(await site.show("r1")).toMatchObject({ sync: { kind: "in-sync" } });
  expect(await site.service("login")).toMatchObject({ status: { kind: "consistent" } });
  await tenure("check");
});

it("does not apply an earlier plan", async () => {
  expect(JSON.stringify(await site.plan(waiting.plan))).toContain("the secrets key was rotated");
  const state = await site.apply(waiting).then((plan) => plan.state, String);
  expect(state).toContain("stale");
  expect(device.configXml("running")).toContain("second");
});

it("finds and corrects a changed secret", async () => {
  expect(await site.drift()).toMatchObject([{ kind: "in-sync" }]);
  device.edit(vault("<password>out of band</password>"));
  expect(await site.drift()).toMatchObject([{ kind: "drift", operations: 1 }]);
  await site.apply(await site.createPlan({ direction: "enforce", devices: ["r1"] }));
  expect(device.configXml("running")).toContain("second");
});

it("reverts and rolls back to secrets from before the rotation", async () => {
  await site.apply(await tenure<PlanSummary>("plan", "revert", second.plan));
  expect(device.configXml("running")).toContain("first");
  expect(await site.apply(await tenure<PlanSummary>("rollback", "--to", "1"))).toMatchObject({ operations: 1 });
  expect(device.configXml("running")).toContain("imported");
  expect(await site.goal("r1")).not.toContain(report.oldKeyIds[0]);
});

it("writes backups that need only the new key", async () => {
  const folder = join(site.folder, "copy");
  await tenure("backup", folder);
  expect(JSON.parse(await readFile(join(folder, "backup.json"), "utf8"))).toMatchObject({ secretKeys: [report.keyId] });
});
