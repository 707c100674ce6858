/**
 * A device with a mind of its own, from profile file to peace: written, read back, and no difference that comes for ever. The device shows
 * secrets otherwise, stamps each commit, and keeps what it does not want to lose.
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { HealthView } from "../../../contract/api/system/views.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { Fault, FaultAction } from "../../../simulator/faults/faults.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { type Site, startSite, writesTo } from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";
import { BOX_MODULE } from "../../unit/plan/device-model.ts";

const PROFILE = `kind: device-profile
name: box
announces: ["module=box"]
secrets:
  - { path: /box:box/user/password, returned: encoded-once }
  - { extension: "box:hidden", returned: opaque }
sameValues: [{ path: /box:box/banner, whitespace: final-newline }]
deviceMade: [/box:box/changed]
`;
const ALICE = "/box:box/user[name='alice']";
const alice = (content: string): string =>
  `<box xmlns="urn:tenure:test:box"><user><name>alice</name>${content}</user></box>`;
const FIRST = "dachsbau-5521";
const SECOND = "fuchsbau-7718";

let site: Site;
let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-quirks-"));
  await writeFile(join(folder, "box.yaml"), PROFILE);
  site = await startSite({ engine: "temporal", config: { profiles: [join(folder, "box.yaml")] } });
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true, force: true });
});

const always = (operation: string, action: FaultAction): Fault => ({
  id: JSON.stringify(action),
  operation,
  occurrence: "every",
  action,
});
const stamped = (stamp: string): Fault =>
  always("commit", { kind: "add", config: `<box xmlns="urn:tenure:test:box"><changed>${stamp}</changed></box>` });
/** From the next commit on the password is shown in this form. */
const encoded = (value: string): Fault => always("commit", { kind: "rewrite", path: `${ALICE}/password`, value });
/** The token is shown otherwise at each read. */
const varied: Fault = always("get-config", { kind: "vary", path: `${ALICE}/token` });

const box = async (name: string, content: string, faults: readonly Fault[] = []): Promise<Simulator> => {
  const [device] = await site.imported([name], {
    modules: [{ name: "box.yang", text: BOX_MODULE }],
    initialConfigXml: content,
    faults,
  });
  return device;
};
const passwordOn = (device: Simulator): string | undefined =>
  /<password>([^<]*)</u.exec(device.configXml("running"))?.[1];
const enforce = (device: string, ...paths: readonly string[]): Promise<PlanSummary> =>
  site.createPlan({ devices: [device], direction: "enforce", ...(paths.length === 0 ? {} : { paths }) });
const findingsOf = async (plan: PlanSummary, device: string): Promise<readonly string[]> =>
  (await site.section(plan, device)).findings.map(
    (finding) => `${finding.kind} ${"reason" in finding ? finding.reason : ""}`,
  );
async function expectPeace(device: string): Promise<void> {
  expect(await site.drift([device])).toMatchObject([{ kind: "in-sync" }]);
  expect(await enforce(device)).toMatchObject({ operations: 0, state: "applied" });
  expect(await site.importOf(device)).toMatchObject([{ kind: "unchanged" }]);
}

test("cases 63 and 67: secrets in other words and stamps of the device are no differences, a changed secret is one", async () => {
  const device = await box("s1", alice(`<password>${FIRST}</password><token>t-0000001</token>`), [varied]);
  expect(await site.show("s1")).toMatchObject({
    profile: { name: "box", chosen: "announced", for: "module=box" },
  });
  const { revision: imported } = await site.api.get<HealthView>("/health");

  // Another secret, taken over; and back to the first one, which the device encodes from now on.
  device.edit(alice(`<password>${SECOND}</password>`));
  expect(await site.importOf("s1")).toMatchObject([{ kind: "imported", changed: 1 }]);
  device.setFaults([varied, encoded("$9$aaaa"), stamped("monday")]);
  const started = await site.api.post<StartedSubmission>("/rollbacks", { mode: "plan", to: imported, devices: ["s1"] });
  const back = await site.planOf(started);
  expect(back.operations).toBe(1);
  expect(await site.apply(back)).toMatchObject({ state: "applied" });
  expect(passwordOn(device)).toBe("$9$aaaa");
  // The stamp was adopted with the commit.
  expect(await site.goal("s1")).toContain('"changed":"monday"');
  await expectPeace("s1");

  // Survives the end of the worker that read it.
  await site.worker().kill();
  await site.restart();
  await expectPeace("s1");

  // Somebody sets another one: said, and never mended by itself.
  device.edit(alice("<password>$9$zzzz</password>"));
  expect(await site.drift(["s1"])).toMatchObject([{ kind: "drift", operations: 0, undecided: 1 }]);
  const open = await enforce("s1");
  expect(open.operations).toBe(0);
  expect(await findingsOf(open, "s1")).toEqual(["left-alone secret-changed", "unverifiable secret-text"]);

  // Decided by its path: written once more, with another salt.
  device.setFaults([varied, encoded("$9$bbbb"), stamped("tuesday")]);
  const decided = await enforce("s1", `${ALICE}/password`);
  expect(decided.operations).toBe(1);
  expect(await site.apply(decided)).toMatchObject({ state: "applied" });
  expect(passwordOn(device)).toBe("$9$bbbb");
  expect(await site.goal("s1")).toContain('"changed":"tuesday"');
  await expectPeace("s1");
});

test("case 87: what the device refuses to delete ends the plan, and the next one goes without it", async () => {
  const device = await box("s2", `<box xmlns="urn:tenure:test:box"><banner>hello</banner></box>`);
  const service = `kind: definition
name: login
version: 1
rules:
  - { path: /box:box/new-model }
  - { path: "/box:box/vlan[id='7']" }
---
{ kind: service, name: login, definition: login, targets: [s2] }
`;
  expect(await site.apply(await site.put(service))).toMatchObject({ state: "applied" });
  const path = "/box:box/new-model";
  device.setFaults([
    always("edit-config", { kind: "refuse-edit", path, tag: "invalid-value", message: "logins need it" }),
  ]);
  device.clearRpcs();

  const refused = await site.apply(await site.removeService("login"));
  expect(refused).toMatchObject({ state: "aborted", outcomes: [{ kind: "not-applied" }] });
  expect(refused.reason).toContain(`apply the rest without deleting ${path}`);
  expect(writesTo(device)).not.toContain("commit");
  expect(await site.service("login")).toMatchObject({ name: "login" });

  const rest = await site.removeService("login");
  expect(await site.section(rest, "s2")).toMatchObject({
    operations: [{ op: "delete", path: "/box:box/vlan[id='7']" }],
    findings: [
      { kind: "left-alone", reason: "delete-refused", path, message: "logins need it" },
      { kind: "management-path-unknown" },
    ],
  });
  expect(await site.apply(rest)).toMatchObject({ state: "applied" });
  expect(device.configXml("running")).toContain("<new-model/>");
  expect(await site.drift(["s2"])).toMatchObject([{ kind: "in-sync" }]);
  const shown = await runInProcess(["device", "show", "s2"], { TENURE_HOME: site.folder });
  const json = await runInProcess(["device", "show", "s2", "--json"], { TENURE_HOME: site.folder });
  expect(json.out).toContain(`refuses to delete ${path}`);
  expect(shown.out).toContain("box (the device advertises module=box)");

  // The device lets go: who names the node tries again.
  device.setFaults([]);
  expect((await enforce("s2")).operations).toBe(0);
  expect(await site.apply(await enforce("s2", path))).toMatchObject({ state: "applied" });
  expect(device.configXml("running")).not.toContain("new-model");
  expect((await site.show("s2")).conditions).toContainEqual(
    expect.objectContaining({ type: "Taught", status: "false" }),
  );
});
