/** Runs the commands of docs/guides/replace-or-retire.md on devices that the guides' lab cannot provide, such as upgraded ones. */
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import ssh2 from "ssh2";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { eventually } from "../../support/eventually.ts";
import { withDigest } from "../../support/examples/steps.ts";
import {
  type Site,
  TWO_PORTS,
  exampleModules,
  mtuOn,
  mtuPath,
  mtuService,
  startSite,
} from "../../support/pipeline-site.ts";
import { runInProcess } from "../../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), "tenure-policy-"));
  const policy = join(folder, "approvals.yaml");
  const rule = "{devices: [core-*], impact: [delete], approvals: 2}";
  await writeFile(policy, `{kind: approval-policy, name: core, author: may-approve, rules: [${rule}]}`);
  site = await startSite({
    exactApprovals: true,
    transaction: { confirmWindow: 120, reserve: 2 },
    config: { approval: { policy } },
  });
  site.atEnd(() => rm(folder, { recursive: true }));
});
afterAll(() => site.stop());

const PAGE = readFileSync(join(packageRoot, "docs", "guides", "replace-or-retire.md"), "utf8");
const system = (content: string): string => `<system xmlns="urn:tenure:demo:system">${content}</system>`;
const UNOWNED =
  "<hostname>old</hostname><dns-server>b</dns-server><dns-server>a</dns-server><management><shared-secret>not a real one</shared-secret></management>";
const CONFIGURED = { initialConfigXml: system(UNOWNED) + TWO_PORTS };
/** The next release calls the leaf `contact` `operator`. */
const NEXT_RELEASE = exampleModules().map(({ name, text }) => ({
  name,
  text: name.includes("system")
    ? text.replace("leaf contact", "leaf operator").replace("revision 2026-01-01", "revision 2026-06-01")
    : text,
}));

async function tenure(expected: number, ...argv: readonly string[]): Promise<string> {
  const { code, out, err } = await runInProcess(argv, { TENURE_HOME: site.folder, TENURE_ACTOR: "operator1" });
  expect(code, `${argv.join(" ")}\n${out}${err}`).toBe(expected);
  return out + err;
}

const planOf = async (...argv: readonly string[]): Promise<PlanSummary> =>
  JSON.parse(await tenure(0, ...argv, "--json")) as PlanSummary;

/** The commands of one example in a section of the page. */
function commandsOf(heading: string, block: number): readonly string[] {
  const section = PAGE.split("\n## ").find((each) => each.startsWith(heading))!;
  const example = [...section.matchAll(/```(?:sh|console)\n(.*?)\n```/gsu)][block]![1]!;
  return [...example.matchAll(/^(?:\$ )?tenure (.*)/gmu)].map(([, command]) => command!);
}

/** Runs `commands` with `values` for their names and placeholders. Each must print the text at its place in `shown`. */
async function follow(
  commands: readonly string[],
  values: Readonly<Record<string, string>>,
  shown: readonly string[],
): Promise<string> {
  expect(commands).toHaveLength(shown.length);
  let [last, all] = ["", ""];
  for (const [index, command] of commands.entries()) {
    const [, PLAN, DIGEST] = /tenure approve (\S+) --digest (\w+)/u.exec(last) ?? [];
    const known: Readonly<Record<string, string | undefined>> = { ...values, PLAN, DIGEST };
    const words = [...withDigest(command).matchAll(/"\$?([^"]*)"|\S+/gu)].map(([bare, quoted]) => quoted ?? bare);
    last = await tenure(0, ...words.map((word) => known[word] ?? word));
    expect(last, command).toContain(shown[index]);
    all += last;
  }
  return all;
}

const mtu = (name: string, targets: readonly string[], value = 9000, port = "eth0"): string =>
  mtuService({ name, definition: name, mtu: value, port, targets });

async function applied(yaml: string): Promise<number> {
  const plan = await site.apply(await site.put(yaml));
  expect(plan.state).toBe("applied");
  return plan.revision!;
}

async function file(name: string, text: string): Promise<string> {
  await writeFile(join(site.folder, name), text);
  return join(site.folder, name);
}

const elementsOf = (device: Simulator): readonly string[] => device.configXml("running").split("<").sort();
const addressOf = ({ port }: Simulator): string => `127.0.0.1:${String(port)}`;

describe.concurrent("the guides", () => {
  test.each([
    ["same", exampleModules()],
    ["newer", NEXT_RELEASE],
  ])("a replacement with the %s software gets the whole desired configuration", async (name, modules) => {
    const [old] = await site.imported([name], CONFIGURED);
    await applied(mtu(name, [name]));
    await old.setNetwork("unreachable");
    const spare = await site.start(name, { modules, initialConfigXml: system("<hostname>factory</hostname>") });
    const values = { "ams-sw1": name, ADDRESS: addressOf(spare), HOST_KEY: spare.fingerprint };
    await tenure(1, "import", name);
    const set = await tenure(0, "device", "set", name, "--address", values.ADDRESS, "--host-key", values.HOST_KEY);
    expect(set).toContain(`tenure import ${name} --keep-desired`);
    expect(await tenure(0, "device", "list", `${name}*`)).not.toContain("in sync");
    expect(await tenure(3, "import", name, "--allow-empty")).toContain("not imported");
    await tenure(0, "import", name, "--keep-desired");
    expect(await tenure(0, "device", "list", `${name}*`)).not.toContain("in sync");

    await follow(commandsOf("Replace", 2), values, ["not quarantined"]);
    await follow(commandsOf("Replace", 0), values, ["if it is new hardware", name]);
    await follow(commandsOf("Replace", 1), values, ["enforce", `${name}: applied`, "in sync"]);
    expect(elementsOf(spare)).toEqual(elementsOf(old));
    expect(spare.configXml("running")).toContain("<dns-server>b</dns-server><dns-server>a</dns-server>");
    expect((await site.service(name)).status).toMatchObject({ kind: "consistent" });
    spare.edit(system("<hostname>renamed</hostname>"));
    expect(await tenure(3, "import", name)).toContain("1 difference,");
  });

  test.each([
    ["rekeyed", exampleModules(), "import"],
    ["rekeyed-newer", NEXT_RELEASE, "import"],
    ["rekeyed-accepted", exampleModules(), "accept"],
  ])("%s: the changes of a device with a new host key can be taken over", async (name, modules, how) => {
    const [before] = await site.imported([name], CONFIGURED);
    const initialConfigXml = system("<hostname>new</hostname>");
    await before.stop();
    const after = await site.start(name, { modules, initialConfigXml });
    await tenure(0, "device", "set", name, "--address", addressOf(after), "--host-key", after.fingerprint);
    expect(await tenure(3, "import", name)).toContain(`tenure import ${name} --overwrite-desired`);
    if (how === "import") await tenure(0, "import", name, "--overwrite-desired");
    else await site.apply(await planOf("plan", "create", "--device", name, "--direction", "accept"));
    expect(await tenure(0, "show", name, "/system/hostname")).toContain("new");
    after.edit(system("<hostname>later</hostname>"));
    expect(await tenure(0, "import", name, "--overwrite-desired")).toMatch(/1 changed.*later/su);
  });

  test("an import lists even a small change as drift, and keeps desired state", async () => {
    const [before] = await site.imported(["rotated"], CONFIGURED);
    const initialConfigXml = before.configXml("running").replace(">old<", ">new<");
    await before.stop();
    const after = await site.start("rotated", { initialConfigXml });
    await tenure(0, "device", "set", "rotated", "--address", addressOf(after), "--host-key", after.fingerprint);
    expect(await tenure(3, "import", "rotated")).toMatch(/rotated +drift +1 difference.*new/su);
    expect(await tenure(0, "show", "rotated")).not.toContain("new");
    expect((await site.show("rotated")).sync.kind).toBe("drift");
  });

  test("after an upgrade with drift, an import takes only the nodes that the new modules add", async () => {
    const hostKey = ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 }).private;
    const [before] = await site.imported(["mixed"], { initialConfigXml: system("<hostname>old</hostname>"), hostKey });
    await before.stop();
    const initialConfigXml = system("<hostname>drifted</hostname><operator>noc</operator>");
    await site.start("mixed", { modules: NEXT_RELEASE, initialConfigXml, hostKey, port: before.port });
    await tenure(0, "device", "set", "mixed");
    expect(await tenure(3, "import", "mixed")).toMatch(/1 difference,.*hostname.*drifted/su);
    expect(await tenure(0, "show", "mixed", "--as", "xml")).toMatch(/<hostname>old<.*<operator>noc</su);
    expect(await tenure(3, "drift", "mixed")).toContain("1 difference");
  });

  test("an upgrade renames a leaf that a service owns", async () => {
    const service = (leaf: string): string =>
      `{kind: definition, name: noc, version: 1, rules: [{path: /system/${leaf}, value: noc}]}\n---\n{kind: service, name: noc, definition: noc, targets: [up]}`;
    const hostKey = ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 }).private;
    const [before] = await site.imported(["up"], { ...CONFIGURED, hostKey });
    await applied(service("contact"));
    const values = { "ams-pe1": "up", "network/": await file("noc.yaml", service("operator")) };
    await follow(commandsOf("Upgrade", 0), values, ["in sync", "paused"]);
    const initialConfigXml = before.configXml("running").replaceAll("contact>", "operator>");
    await before.stop();
    const after = await site.start("up", { modules: NEXT_RELEASE, initialConfigXml, hostKey, port: before.port });
    const afterUpgrade = ["next: tenure import up", "invalid under the new modules", "becomes inconsistent", "managed"];
    await follow(commandsOf("Upgrade", 1), values, afterUpgrade);
    await follow(commandsOf("Upgrade", 2), values, ["tenure approve", "is applied", "in sync"]);
    expect((await site.service("noc")).status).toMatchObject({ kind: "consistent" });
    expect(after.configXml("running")).toBe(initialConfigXml);
  });

  test("decommissioning contacts no device, and a rollback says what it cannot restore", async () => {
    const [gone, peer] = await site.imported(["gone", "peer"], CONFIGURED);
    await applied(mtu("own", ["gone"], 1400, "eth1"));
    const first = await applied(mtu("shared", ["gone", "peer"], 2000));
    await applied(mtu("shared", ["gone", "peer"]));
    const open = await planOf("set", "gone", "/system/contact", "noc");
    await tenure(0, "device", "pause", "gone");
    for (const device of [gone, peer]) device.clearRpcs();
    const services = await file("shared.yaml", mtu("shared", ["gone", "peer"]));

    expect(await tenure(1, "device", "remove", "gone")).toContain("tenure device decommission gone");
    const shown = ["the configuration is left as it is", "Recorded as revision"];
    const output = await follow(commandsOf("Retire", 0), { "ams-pe2": "gone" }, shown);
    expect(output).not.toMatch(/in sync|gone: applied/u);
    expect(await tenure(1, "service", "put", services)).toMatch(/shared.yaml:\d+:\d+.*gone was decommissioned/su);
    expect((await site.plan(open.plan)).staleBecause).toEqual(["device gone was decommissioned"]);
    expect(await site.apply(open)).toMatchObject({ state: "stale" });
    expect([...gone.rpcs(), ...peer.rpcs()]).toEqual([]);
    expect((await site.service("shared")).targets).toEqual(["peer"]);
    expect(await site.refusal(site.service("own"))).toMatchObject({ code: "unknown-service" });
    expect(await site.submit(mtu("shared", ["peer"]), { mode: "record" })).not.toHaveProperty("revision");
    expect(await tenure(1, "plan", "revert", /Change (\S+) is applied/u.exec(output)![1]!)).toContain(
      "cannot be reverted",
    );
    expect(await tenure(0, "show", "gone", "--revision", String(first))).toContain("2000");

    const rollback = await planOf("rollback", "--to", String(first), "--device", "peer");
    expect(await tenure(0, "plan", "show", rollback.plan)).toMatch(/gone: decommissioned since.*service\s+shared/su);
    expect(await site.apply(rollback)).toMatchObject({ state: "applied" });
    expect([mtuOn(gone), mtuOn(peer)]).toEqual(["9000", "2000"]);
  });
});

describe.concurrent("a decommissioning plan", () => {
  test("is stale once the device has another service, can be refreshed, and ends its watch", async () => {
    await site.imported(["busy"]);
    await tenure(0, "watch", "start", "busy", "--every", "24h", "--no-notifications");
    const plan = await planOf("device", "decommission", "busy");
    expect(plan).toMatchObject({ state: "waiting", title: "decommission busy", devices: ["busy"] });
    await applied(mtu("late", ["busy"]));
    expect(await site.apply(plan)).toMatchObject({
      state: "stale",
      reason: expect.stringContaining("services of busy") as string,
    });
    expect(await site.apply(await planOf("plan", "refresh", plan.plan))).toMatchObject({
      state: "applied",
      outcomes: [],
    });
    await tenure(1, "device", "show", "busy");
    expect(JSON.parse(await tenure(0, "watch", "status", "--json"))).toEqual({ watches: [], devices: [] });
  });

  test("frees allocations, and leaves services that refresh and export without change", async () => {
    await site.imported(["pool1", "pool2"]);
    await tenure(0, "device", "set", "pool1", "--label", "tier=old");
    const allocating = (name: string, port: string, targets: string): string =>
      `{kind: service, name: ${name}, definition: pooled, parameters: {port: ${port}}, targets: ${targets}}`;
    const documents = [
      "{kind: pool, name: mtus, range: {from: 1500, to: 1501}, allowExisting: true}",
      `{kind: definition, name: pooled, version: 1, parameters: {type: object, properties: {port: {type: string}}},
        rules: [{path: "/interfaces/interface[name='\${params.port}']/mtu", value: '\${allocate("mtus")}'}]}`,
      allocating("both", "eth0", "[tier=old, pool2]"),
      allocating("single", "eth1", "[pool1]"),
    ];
    await applied(documents.join("\n---\n"));
    expect(await site.apply(await planOf("device", "decommission", "tier=old"))).toMatchObject({ state: "applied" });

    expect(await tenure(0, "service", "refresh", "both", "--record")).toContain("No changes");
    const exported = join(site.folder, "exported");
    await tenure(0, "service", "export", "both", "--out", exported);
    expect(await tenure(0, "service", "put", exported, "--record")).toContain("No changes");
    await applied(allocating("next", "eth1", "[pool2]"));
  });

  test("needs the approvals of its devices", async () => {
    await site.imported(["core-1"]);
    expect(await tenure(0, "device", "decommission", "core-1")).toContain("It needs 2 approvals");
  });

  test("is refused during a transaction, and ends a quarantine", async () => {
    const direct = { offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" } } as const;
    const [device] = await site.imported(["stuck"], direct);
    const lockOut = {
      while: { path: mtuPath(), value: "9000" },
      action: { kind: "drop-session", when: "before" },
    } as const;
    device.setFaults([
      { id: "hold", operation: "write", occurrence: 1, action: { kind: "hold", when: "before" } },
      { id: "requests", operation: "*", occurrence: "every", ...lockOut },
    ]);
    const change = await site.put(mtu("stuck", ["stuck"]));
    await site.approve(change);
    await eventually("a held write", () => device.heldBy("hold") || undefined);
    expect(await tenure(1, "device", "decommission", "stuck")).toContain(`plan ${change.plan} is being applied`);
    device.releaseFault("hold");
    expect((await site.waitForPlan(change.plan)).outcomes).toMatchObject([{ kind: "unknown" }]);

    expect(await site.apply(await planOf("device", "decommission", "stuck"))).toMatchObject({ state: "applied" });
    expect((await site.plan(change.plan)).outcomes).toMatchObject([
      { kind: "unknown", message: expect.stringContaining("decommissioned") as string },
    ]);
  });
});
