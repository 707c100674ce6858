/** `service put --adopt`, `service remove --keep` and `coverage` through the command line. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import { type Site, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
});
afterAll(() => site.stop());

const MTU = "/interfaces/interface[name=eth0]/mtu";
const mtuXml = (mtu: number): string =>
  `<interfaces xmlns="urn:tenure:demo:interfaces"><interface><name>eth0</name><type>ethernet</type><mtu>${mtu}</mtu></interface></interfaces>`;
const EXISTING = {
  initialConfigXml: `${mtuXml(9000)}<system xmlns="urn:tenure:demo:system"><dns-server>a</dns-server><dns-server>b</dns-server></system>`,
};
const SAME_MTU = `{path: "${MTU}", value: 9000}`;

async function tenure(expected: number, ...argv: readonly string[]): Promise<string> {
  const { code, out, err } = await runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1" });
  expect(code, out + err).toBe(expected);
  return code === 0 ? out : out + err;
}

const json = async <T = PlanSummary>(...argv: readonly string[]): Promise<T> =>
  JSON.parse(await tenure(0, ...argv, "--json")) as T;

async function appliedWithoutOperation(...argv: readonly string[]): Promise<string> {
  const plan = await json(...argv);
  expect(plan.operations).toBe(0);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  return plan.plan;
}

async function file(name: string, text: string): Promise<string> {
  const path = join(site.folder, "input", name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
  return path;
}

/** The service has the name of its device. */
const service = (name: string, rule: string): Promise<string> =>
  file(
    `${name}/service.yaml`,
    `{kind: definition, name: ${name}, version: 1, rules: [${rule}]}\n---\n{kind: service, name: ${name}, definition: ${name}, targets: [${name}]}`,
  );

describe.concurrent("ownership-only plans", () => {
  test("case 231: a service is adopted and released, and both are undone, without an operation", async () => {
    const [device] = await site.imported(["cycle"], EXISTING);
    const owned = async (): Promise<number> => (await json<{ owned: number }>("coverage", "cycle")).owned;
    const adoption = await appliedWithoutOperation("service", "put", await service("cycle", SAME_MTU), "--adopt");
    expect(await tenure(0, "plan", "show", adoption)).toMatch(/adopt service cycle.*Changes ownership only/su);
    expect(await tenure(0, "coverage", "cycle")).toMatch(/cycle +interfaces +1 +0 +2 +0 +33%/u);

    const release = await appliedWithoutOperation("service", "remove", "cycle", "--keep");
    expect(await tenure(0, "plan", "show", release)).toContain("mtu 9000 (released by service remove --keep)");
    expect(await tenure(0, "history")).toContain("remove service cycle and keep its configuration");
    expect(await owned()).toBe(0);
    await appliedWithoutOperation("plan", "revert", release);
    expect(await owned()).toBe(1);
    await appliedWithoutOperation("plan", "revert", adoption);
    expect(await owned()).toBe(0);
    const revision = String((await site.plan(adoption)).revision);
    await appliedWithoutOperation("rollback", "--to", revision, "--device", "cycle");
    expect(await owned()).toBe(1);
    expect(mtuOn(device)).toBe("9000");
  });

  test.each([
    ["value", `{path: "${MTU}", value: 1400}`, "change"],
    ["entry", "{path: '/system/dns-server[.=c]'}", "create"],
    ["order", "{path: '/system/dns-server[.=b]', insert: first}", "reorder"],
    ["absent", `{path: "${MTU}", absent: true}`, "delete"],
  ])("an adoption that changes desired state (%s) is refused in every mode", async (name, rule, verb) => {
    await site.imported([name], EXISTING);
    const path = await service(name, rule);
    for (const mode of [[], ["--preview"], ["--record"]]) {
      const refusal = await tenure(1, "service", "put", path, "--adopt", ...mode);
      expect(refusal).toContain(`cannot adopt: the configuration of ${name} would change`);
      expect(refusal).toMatch(
        new RegExp(`^${name}: .* would ${verb} (?:interfaces interface eth0|system dns-server)`, "mu"),
      );
    }
    expect((await site.show(name)).services).toEqual([]);
  });

  test("an adoption may not prune a service", async () => {
    await site.imported(["pruned"], EXISTING);
    const path = await service("pruned", `{path: "${MTU}", value: 1500}`);
    await tenure(0, "service", "put", dirname(path), "--record");
    await rm(path);
    expect(await tenure(1, "service", "put", dirname(path), "--adopt", "--prune")).toContain(
      "service pruned would delete",
    );
  });

  test("drift on an adopted node refuses a refresh, and a release leaves it alone", async () => {
    const [device] = await site.imported(["drifted"], EXISTING);
    const path = await service("drifted", SAME_MTU);
    const { plan } = await json("service", "put", path, "--adopt");
    device.edit(mtuXml(1400));
    expect(await tenure(1, "plan", "refresh", plan)).toMatch(
      /cannot adopt: the running configuration of drifted differs.*mtu/su,
    );
    await tenure(0, "service", "put", path, "--adopt", "--record");
    const release = await json("service", "remove", "drifted", "--keep");
    await appliedWithoutOperation("plan", "refresh", release.plan);
    expect(mtuOn(device)).toBe("1400");
  });

  test("a service that would wait is not adopted", async () => {
    const initialConfigXml =
      '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>';
    await site.imported(["waits"], { modules: SMALL_MODULES, initialConfigXml });
    const path = await file(
      "waits.yaml",
      "{kind: Interface, name: waits, targets: [waits], wait: true, spec: {name: eth0, vrf: red}}",
    );
    expect(await tenure(1, "service", "put", path, "--adopt")).toMatch(
      /would wait on waits.*VRF red is not configured/su,
    );
  });

  test("options for writing to devices are refused", async () => {
    const path = await service("options", SAME_MTU);
    const { err } = await runInProcess(["service", "put", path, "--adopt", "--include-drift"], {
      TENURE_HOME: site.folder,
    });
    expect(err).toContain("--adopt writes to no device, so it cannot be combined with --include-drift");
  });

  test("coverage names a device that is not imported", async () => {
    await site.add({ name: "fresh", address: `127.0.0.1:${String((await site.start("fresh")).port)}` });
    expect(await json("coverage", "fresh")).toMatchObject({ total: 0, devices: [], notImported: ["fresh"] });
    expect(await tenure(0, "coverage", "fresh")).toContain("Not imported, so not counted: fresh");
  });
});

test("case 370: output grows with facts, not with nodes", async () => {
  await site.imported(["brief1", "brief2", "brief3"], EXISTING);
  const rules = [SAME_MTU, ...["a", "b"].map((name) => `{path: '/system/dns-server[.=${name}]'}`)];
  const services = [1, 2, 3].map((n) => `{kind: service, name: brief${n}, definition: brief, targets: [brief${n}]}`);
  const path = await file(
    "brief.yaml",
    [`{kind: definition, name: brief, version: 1, rules: [${rules}]}`, ...services].join("\n---\n"),
  );
  expect(await tenure(0, "service", "put", path, "--preview")).toContain("+ 3 services on brief1..brief3");
  expect(await tenure(0, "service", "put", path, "--preview", "--full")).toContain("+ service brief2");
  await tenure(0, "service", "put", path, "--adopt", "--record");
  expect(await tenure(0, "service", "show", "brief1")).toContain("owns 3 nodes in 2 objects (interface eth0, system)");
  expect(await tenure(0, "service", "show", "brief1", "--full")).toContain("[name='eth0']/mtu");

  const put = (name, mtu, targets) => site.put(mtuService({ name, definition: name, mtu, targets }), { repair: true });
  const stale = await put("late", 1400, ["brief1", "brief2", "brief3"]);
  const first = await put("early", 1300, ["brief1", "brief2"]);
  await site.apply(first);
  expect(await tenure(4, "plan", "approve", stale.plan, "--digest", stale.digest)).toContain(
    `is stale.\nReason: plan ${first.plan} changed brief1, brief2\ndevices brief1..brief3: not-applied\n`,
  );
  expect(await tenure(0, "plan", "show", stale.plan, "--full")).toContain("[name='eth0']/mtu");
  expect(await tenure(0, "device", "show", "brief1")).toMatch(/every change:\n {2}cannot identify the management/u);

  const show = (...more) =>
    runInProcess(["show", "brief1", ...more], { TENURE_HOME: site.folder }, { outIsTerminal: true });
  expect((await show()).out).toMatch(/^interfaces\n {2}interface eth0\n {4}mtu 1300\n/u);
  expect(JSON.parse((await show("--json")).out).content).toEqual(JSON.parse(await tenure(0, "show", "brief1")));
});
