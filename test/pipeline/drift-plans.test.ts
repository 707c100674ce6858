/** Drift plans from the command line to the device: for some paths, saved and judged elsewhere, and those that are refused. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ApiErrorBody } from "../../contract/api/common.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { generateHostKey } from "../../simulator/protocols/netconf/ssh-server.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import {
  type Site,
  TWO_PORTS,
  exampleModules,
  interfaceXml,
  mtuOn,
  mtuPath,
  mtuService,
  startSite,
  writesTo,
} from "../support/pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../support/run-cli.ts";
import { storedBytes } from "../support/stored-bytes.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
});
afterAll(() => site.stop());

const tenure = (...args: readonly string[]): Promise<CliOutcome> =>
  runInProcess(args, { TENURE_HOME: site.folder, TENURE_ACTOR: "alice" });

const vlan = (id: number): string =>
  `<vlans xmlns="urn:tenure:demo:vlans"><vlan><id>${String(id)}</id><name>v${String(id)}</name></vlan></vlans>`;
const accessVlan = (id: number): string => `<access-vlan xmlns="urn:tenure:demo:vlans">${String(id)}</access-vlan>`;
const accessPath = "/tenure-demo-interfaces:interfaces/interface[name='eth0']/tenure-demo-vlans:access-vlan";

interface ShownPlan extends PlanSummary {
  readonly header: PlanHeader;
  readonly sectionDocuments: readonly PlanSection[];
}

/** A plan as `plan create` and then `plan show` give it. */
async function created(...args: readonly string[]): Promise<ShownPlan> {
  const made = await tenure("plan", "create", ...args, "--json");
  expect(made.err).toBe("");
  const { plan } = JSON.parse(made.out) as PlanSummary;
  return JSON.parse((await tenure("plan", "show", plan, "--json")).out) as ShownPlan;
}

describe.concurrent("a plan for one path", () => {
  test("enforce: brings the VLAN that the port needs, leaves other drift alone, and says both", async () => {
    const initialConfigXml = `${TWO_PORTS}${vlan(7)}`;
    const [r1] = await site.imported(["e1"], { initialConfigXml });
    r1.edit(interfaceXml("eth0", accessVlan(7)));
    await site.importOf("e1");
    r1.edit(
      interfaceXml(
        "eth0",
        `<mtu>1400</mtu><access-vlan xmlns="urn:tenure:demo:vlans" xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="remove"/>`,
      ),
    );
    r1.edit(
      `<vlans xmlns="urn:tenure:demo:vlans" xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="remove"/>`,
    );
    const plan = await created("--device", "e1", "--path", accessPath);
    const [section] = plan.sectionDocuments;
    expect(section?.operations.map(({ op, path }) => `${op} ${path}`)).toEqual([
      "create /tenure-demo-vlans:vlans/vlan[id='7']",
      `create ${accessPath}`,
    ]);
    expect(section?.findings).toMatchObject([
      { kind: "drift", scope: "unrelated", path: mtuPath() },
      { kind: "drift", scope: "unrelated", path: "/tenure-demo-vlans:vlans/vlan[id='7']/name" },
      { kind: "management-path-unknown" },
      { kind: "taken-along", path: "/tenure-demo-vlans:vlans/vlan[id='7']", reason: "referenced", for: accessPath },
    ]);
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect([mtuOn(r1), r1.configXml("running").includes("<access-vlan")]).toEqual(["1400", true]);
    // Other drift is left, so the device is not called in sync.
    expect((await site.show("e1")).sync).toMatchObject({ kind: "drift" });
  });

  test("accept: desired state takes the port's value alone, and just what the plan shows", async () => {
    const [r1] = await site.imported(["a1"]);
    r1.edit(interfaceXml("eth0", `<mtu>1400</mtu><description>by hand</description>`));
    const plan = await created("--device", "a1", "--direction", "accept", "--path", mtuPath());
    expect(plan.sectionDocuments[0]?.findings).toMatchObject([
      { scope: "unrelated", path: mtuPath().replace("mtu", "description") },
      { scope: "touched", path: mtuPath(), found: 1400 },
    ]);
    const goalAfter = await site.api.getText(`/documents/${plan.sectionDocuments[0]?.goalAfter ?? ""}`);
    expect(await site.apply(plan)).toMatchObject({ state: "applied" });
    expect(await site.goal("a1")).toBe(goalAfter);
    expect(goalAfter).toContain('"mtu":1400');
    expect(goalAfter).not.toContain("by hand");
    expect((await site.show("a1")).sync).toMatchObject({ kind: "drift" });
  });

  test("accept, whole: the device is in sync with what desired state took from it", async () => {
    const [r1] = await site.imported(["w1"]);
    r1.edit(interfaceXml("eth0", `<mtu>1400</mtu><description>by hand</description>`));
    expect(await site.apply(await created("--device", "w1", "--direction", "accept"))).toMatchObject({
      state: "applied",
    });
    expect((await site.show("w1")).sync).toMatchObject({ kind: "in-sync" });
  });

  test("is refused where nothing stands at the path, and where the path is none", async () => {
    const [r1] = await site.imported(["t1"]);
    const refused = async (exit: 1 | 2, ...args: readonly string[]): Promise<ApiErrorBody> => {
      const { code, out, err } = await tenure("plan", "create", "--device", "t1", ...args, "--json");
      expect([code, out]).toEqual([exit, ""]);
      return JSON.parse(err) as ApiErrorBody;
    };
    expect((await refused(1, "--path", mtuPath().replace("eth0", "etho"))).message).toContain(
      "exists neither in desired state",
    );
    expect((await refused(1, "--path", "/tenure-demo-interfaces:interfaces/interfaze")).message).toContain("interfaze");
    expect((await refused(2, "--direction", "accept", "--allow-unrelated")).message).toContain("--allow-unrelated");
    expect(writesTo(r1)).toEqual([]);
  });
});

test("a plan is saved, read without a server, and approved by the digest that the file says", async () => {
  const [r1] = await site.imported(["f1"]);
  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const file = join(site.folder, "f1.plan");
  expect(await tenure("plan", "create", "--device", "f1", "--out", file)).toMatchObject({ code: 0 });
  const elsewhere = (...args: readonly string[]) => runInProcess(args, { TENURE_HOME: "/nonexistent" });
  const { out } = await elsewhere("plan", "show", file);
  expect(out).toMatch(/- +mtu 1400 +\(reverts to default 1500\)/u);
  const [, approve = ""] = /^To approve: tenure (.*)$/mu.exec(out) ?? [];

  writeFileSync(`${file}.changed`, readFileSync(file, "utf8").replace("1400", "1401"));
  const changed = await elsewhere("plan", "show", `${file}.changed`);
  expect([changed.code, changed.out]).toEqual([1, ""]);
  expect(changed.err).toContain("changed since it was saved");

  expect(await tenure(...approve.split(" "))).toMatchObject({ code: 0 });
  expect(mtuOn(r1)).toBeUndefined();
});

describe.concurrent("nothing is planned, stored or sent", () => {
  /** What must not change: plans, the newest revision, and the devices. */
  async function untouched(devices: readonly Simulator[], work: () => Promise<void>): Promise<void> {
    const goals = (): Promise<readonly string[]> => Promise.all(devices.map(({ name }) => site.goal(name)));
    const plans = async (): Promise<readonly PlanSummary[]> =>
      (await site.api.get<readonly PlanSummary[]>("/plans")).filter(({ author }) => author === "mallory");
    const before = await goals();
    await work();
    expect([await goals(), await plans()]).toEqual([before, []]);
    expect(devices.flatMap(writesTo)).toEqual([]);
  }
  const refused = async (...args: readonly string[]): Promise<string> => {
    const { code, out, err } = await runInProcess(args, { TENURE_HOME: site.folder, TENURE_ACTOR: "mallory" });
    expect(out).toBe("");
    expect(code).not.toBe(0);
    return err;
  };

  test("for a device that has other modules than desired state was written for, until that is decided", async () => {
    const name = "m1";
    const hostKey = generateHostKey();
    const first = await site.start(name, { hostKey });
    const address = `127.0.0.1:${String(first.port)}`;
    await site.add({ name, address });
    await site.importOf(name);
    await first.stop();
    const modules = exampleModules().map((module) => ({
      ...module,
      text: module.text.replace(
        "revision 2026-01-01",
        'revision 2026-07-07 { description "Next."; } revision 2026-01-01',
      ),
    }));
    const second = await site.start(name, { hostKey, port: first.port, modules });
    const create = ["plan", "create", "--device", name];
    const text = mtuService({ name: "new-modules", definition: "mtu-m", mtu: 9000, targets: [name] });
    await untouched([second], async () => {
      expect(await refused(...create)).toContain("tenure device set m1");
      expect((await tenure("device", "set", name, "--address", address)).code).toBe(0);
      for (const direction of ["enforce", "accept"])
        expect(await refused(...create, "--direction", direction)).toContain("Run: tenure import m1");
      expect((await site.submit(text)).kind).toBe("failed");
    });
    await site.importOf(name);
    expect(await site.put(text)).toMatchObject({ state: "waiting", operations: 1 });
  });

  test("on half an answer: what is missing in it is not gone", async () => {
    const [r1] = await site.imported(["h1"]);
    r1.setFaults([
      { id: "cut", operation: "get-config", occurrence: "every", action: { kind: "drop-session", when: "after" } },
    ]);
    await untouched([r1], async () => {
      for (const direction of ["enforce", "accept"])
        expect(await refused("plan", "create", "--device", "h1", "--direction", direction)).toContain("h1");
      expect(await site.importOf("h1")).toMatchObject([{ kind: "failed" }]);
    });
  });

  test("case 107: on nodes that the device's modules do not have", async () => {
    const device = await site.start("u1");
    const modules = exampleModules().map((module) => ({
      ...module,
      text: module.text.replace(/leaf mtu \{[\s\S]*?default "1500";[\s\S]*?\n {6}\}/u, ""),
    }));
    await site.add({
      name: "u1",
      address: `127.0.0.1:${String(device.port)}`,
      modules,
      moduleSelection: { preferFolder: true },
    });
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
    await site.importOf("u1");
    await untouched([device], async () => {
      for (const command of [["drift"], ["import"], ["device", "show"]]) {
        const { code, out } = await tenure(...command, "u1");
        expect([code, out]).toEqual([0, expect.stringContaining("[name='eth0']/mtu: not in the device's YANG")]);
      }
      for (const direction of ["enforce", "accept"]) {
        const { out } = await tenure("plan", "create", "--device", "u1", "--direction", direction, "--json");
        expect(JSON.parse(out)).toMatchObject({ state: "applied", operations: 0 });
      }
    });
  });
});

test("a plan whose section was changed on the disk is neither shown nor applied", async () => {
  const [r1] = await site.imported(["d1"]);
  r1.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const plan = await created("--device", "d1");
  const digest = plan.header.sections["d1"] ?? "";
  const file = join(site.folder, "documents", digest.slice(0, 2), digest.slice(2));
  const sound = readFileSync(file);
  writeFileSync(file, storedBytes(file).toString("utf8").replace("1400", "1401"));
  r1.clearRpcs();
  const shown = await tenure("plan", "show", plan.plan);
  expect([shown.code, shown.out]).toEqual([1, ""]);
  expect(shown.err).toContain(digest);
  await site.approve(plan);
  expect(await site.waitForPlan(plan.plan)).toMatchObject({
    state: "partial",
    reason: expect.stringContaining(digest) as string,
  });
  expect([writesTo(r1), mtuOn(r1)]).toEqual([[], "1400"]);
  writeFileSync(file, sound);
});
