/** An edit of an adopted port reaches one device, and then the files. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { OriginStatus } from "../../contract/api/system/origins.ts";
import { type Site, failureOf, startSite } from "../support/pipeline-site.ts";
import { PORTS, PortNetwork } from "../support/ports/port-network.ts";
import { type RawApi, rawApi } from "../support/raw-api.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

const { desk: DESK, uplink: UPLINK } = PORTS.ios;

async function notInGit({ origin }: PortNetwork): Promise<string[]> {
  const { origins } = await site.api.get<{ origins: OriginStatus[] }>("/status");
  const status = origins.find((each) => each.origin === origin);
  return (status?.changedServices ?? []).map(({ difference }) => difference).sort();
}

/** A put of the pulled files changes no device, and leaves nothing to pull. */
async function expectSettled(network: PortNetwork): Promise<void> {
  const plan = await network.putFiles();
  expect(plan.operations, plan.text).toBe(0);
  expect(plan.text).not.toMatch(/Not corrected|undoes|breaks|in no file/u);
  expect(await network.pull()).toEqual([]);
  expect(await notInGit(network)).toEqual([]);
}

const PLATFORMS = ["openconfig", "ios", "junos"] as const;

test.each(PLATFORMS)("on %s, an edit changes the discovered document, and the pull one line", async (platform) => {
  const network = await PortNetwork.adopted(site, `own-${platform}`, platform);
  const [first, second] = network.devices;
  const { desk } = PORTS[platform];
  const before = network.devices.map((device) => network.running(device));
  const { owners } = await network.port(first, desk);
  const { plan } = await network.edit(first, desk, { accessVlan: 20 });
  await network.apply("plan", "revert", plan);
  expect(network.running(first)).toBe(before[0]);

  expect((await network.edit(first, desk, { accessVlan: 20 })).text).not.toMatch(/breaks|Not corrected/u);
  expect((await network.port(first, desk)).owners).toEqual(owners);
  expect(await notInGit(network)).toEqual(["changed"]);
  const stale = await network.putFiles();
  expect(stale.operations).toBe(0);
  expect(stale.text).toContain("Not corrected");
  expect(stale.text).not.toContain("service refresh");
  expect(await network.pull()).toEqual([
    "-  switchport: { mode: access, vlan: 10 }",
    "+  switchport: { mode: access, vlan: 20 }",
  ]);
  await expectSettled(network);
  expect(network.running(first)).not.toBe(before[0]);
  expect(network.running(second)).toBe(before[1]);
});

describe.each(PLATFORMS)("with shared documents on %s", (platform) => {
  const { desk, uplink } = PORTS[platform];
  let network: PortNetwork;
  let first: string;
  let second: string;
  let untouched: string;

  beforeAll(async () => {
    network = await PortNetwork.adopted(site, platform, platform, "--share-ports");
    [first, second] = network.devices;
    untouched = network.running(second);
  });

  test("a revert gives a shared port back to its document, and the edit can be made again", async () => {
    const before = network.running(first);
    const { owners } = await network.port(first, desk);
    expect((await network.port(second, desk)).owners).toEqual(owners);
    for (const round of [1, 2]) {
      const { plan } = await network.edit(first, desk, { accessVlan: 20 });
      expect(network.running(first), `round ${round}`).not.toBe(before);
      await network.apply("plan", "revert", plan);
      expect(network.running(first)).toBe(before);
    }
    expect((await network.port(first, desk)).owners).toEqual(owners);
    expect(await network.pull()).toEqual([]);
    await expectSettled(network);
  });

  test("a pull takes back the copy of an edit that was reverted after its pull", async () => {
    const { plan } = await network.edit(first, desk, { accessVlan: 20 });
    expect(await network.pull()).toContain(`+targets: [${first}]`);
    await network.apply("plan", "revert", plan);
    expect(await network.pull()).toContain(`+targets: [${first}, ${second}]`);
    await expectSettled(network);
  });

  test("a shared port moves on one device, outlasts a put of the old files, and is pulled as a copy", async () => {
    const source = (await network.port(first, desk)).owners[0]!.service;
    const plan = await network.edit(first, desk, { accessVlan: 30 });
    expect(plan.text).toContain(`${first} ${desk}: access VLAN 30`);
    expect(plan.text).not.toMatch(/breaks|Not corrected/u);
    expect(Object.keys((await site.plan(plan.plan)).sections)).toEqual([first]);
    const port = await network.port(first, desk);
    expect(port).toMatchObject({ desired: { accessVlan: 30 }, owners: [{ service: `${source}-${first}` }] });
    expect(port.differs).toBeUndefined();
    expect(await notInGit(network)).toEqual(["changed", "no-file"]);

    const edited = network.running(first);
    const stale = await network.putFiles();
    expect(stale.operations, stale.text).toBe(0);
    expect(stale.text).toMatch(/in no file yet.*tenure pull/su);
    expect((await network.port(first, desk)).owners).toEqual(port.owners);

    const lines = await network.pull();
    expect(lines.filter((line) => line.startsWith("-") && !line.startsWith("-#"))).toEqual([
      `-targets: [${first}, ${second}]`,
    ]);
    expect(lines).toEqual(
      expect.arrayContaining([`+targets: [${second}]`, `+targets: [${first}]`, expect.stringContaining("vlan: 30")]),
    );
    await expectSettled(network);
    expect([network.running(first), network.running(second)]).toEqual([edited, untouched]);
  });

  test("a port with its own document is edited in it, and the pull changes one line", async () => {
    const before = network.running(first);
    await network.edit(first, desk, { description: "" });
    expect(before).toContain(`desks ${platform}`);
    expect(network.running(first).split(`desks ${platform}`).length).toBe(before.split(`desks ${platform}`).length - 1);
    expect(await notInGit(network)).toEqual(["changed"]);
    expect((await network.putFiles()).operations).toBe(0);
    expect(await network.pull()).toEqual([`-  description: desks ${platform}`]);
    await expectSettled(network);
  });

  test("a VLAN leaves a shared trunk on one device", async () => {
    await network.edit(first, uplink, { trunkVlans: { action: "remove", vlans: "20" } });
    await site.drift([first, second]);
    expect(await network.port(first, uplink)).toMatchObject({ desired: { trunkVlans: "10,30" } });
    expect((await site.show(first)).sync.kind).toBe("in-sync");
    await network.pull();
    await expectSettled(network);
    expect(network.running(second)).toBe(untouched);
  });
});

test("two edits of one shared document can be open at once, but not two of one port", async () => {
  const network = await PortNetwork.adopted(site, "both", "ios", "--share-ports");
  const [first, second] = network.devices;
  const seen = await network.port(first, DESK);
  const other = await site.planOf(await network.submit(second, DESK, { accessVlan: 30 }));
  await network.edit(first, DESK, { accessVlan: 20 });
  await network.apply("plan", "refresh", other.plan);
  expect(network.running(first)).toContain(`${DESK} > switchport access vlan 20`);
  expect(network.running(second)).toContain(`${DESK} > switchport access vlan 30`);
  const late = await site.submitted(await network.submit(first, seen, { description: "late" }));
  expect(failureOf(late).diagnostics).toMatchObject([{ code: "service-changed" }]);
  await network.pull();
  await expectSettled(network);
});

test("a file that would take a split port back is refused until the edit is pulled", async () => {
  const network = await PortNetwork.adopted(site, "rival", "ios", "--share-ports");
  const [first, second] = network.devices;
  await network.edit(first, UPLINK, { description: "" });
  expect(await network.refusedPut("--origin", network.origin, "--repair")).toContain("tenure pull");
  network.replaceInFiles("uplink rival", "core");
  expect(await network.refusedPut("--origin", network.origin)).toMatch(/would undo that.*tenure pull/su);
  await network.pull();
  await network.putFiles();
  expect(network.running(first)).not.toContain(`${UPLINK} > description`);
  expect(network.running(second)).toContain(`${UPLINK} > description core`);
});

test("the files of an earlier pull do not undo a later edit", async () => {
  const network = await PortNetwork.adopted(site, "late", "ios");
  const [first] = network.devices;
  await network.edit(first, DESK, { accessVlan: 20 });
  await network.pull();
  await network.edit(first, DESK, { accessVlan: 30 });
  const stale = await network.putFiles();
  expect(stale.operations, stale.text).toBe(0);
  expect(await network.pull()).toContain("+  switchport: { mode: access, vlan: 30 }");
  await expectSettled(network);
});

test("a selector keeps its other devices, and a port in no service joins the directory", async () => {
  const network = await PortNetwork.imported(site, "label", "ios");
  const [first, second] = network.devices;
  const spec = { name: DESK, switchport: { mode: "access", vlan: 10 } };
  await network.write("desks.yaml", { kind: "Interface", name: "desks", targets: ["net=label"], spec });
  await network.putFiles("--adopt");
  const untouched = network.running(second);
  await network.edit(first, DESK, { accessVlan: 20, description: "" });
  await network.edit(first, UPLINK, { trunkVlans: { action: "remove", vlans: "30" } });
  expect(network.running(first)).not.toContain(`${DESK} > description`);
  expect(network.running(first)).toMatch(/allowed vlan 10,20$/mu);
  expect(await notInGit(network)).toEqual(["changed", "no-file", "no-file"]);
  expect(await network.pull()).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^\+when: .*device != 'label1'/u),
      "+name: desks-label1",
      "+name: interface-gigabitethernet1-0-1-label1",
    ]),
  );
  expect((await network.putFiles()).operations).toBe(0);
  expect(network.running(second)).toBe(untouched);
});

test("the table shows drift and unreadable ports, and an edit leaves the drift of another field", async () => {
  const network = await PortNetwork.adopted(site, "drift", "ios", "--share-ports");
  const [first] = network.devices;
  network.type(first, `interface ${DESK}`, "description night shift", "interface Loopback7");
  await site.drift([first]);
  const { ports, vlans } = await network.table(first);
  expect(ports.filter(({ differs }) => differs)).toMatchObject([
    { name: DESK, desired: { description: "desks drift" }, running: { description: "night shift" } },
    { name: "Loopback7", obstacle: "it is not in desired state" },
  ]);
  expect(ports.filter(({ desired }) => desired?.unread)).toMatchObject([
    { name: "GigabitEthernet1/0/4", obstacle: expect.stringContaining("template") },
  ]);
  expect(vlans).toContainEqual({ id: 20, name: "voice-drift" });
  const plan = await network.edit(first, DESK, { accessVlan: 20 });
  expect(plan.operations, plan.text).toBe(1);
  expect(network.running(first)).toContain(`${DESK} > description night shift`);
});

test("a device without the Interface kind has no table", async () => {
  await site.imported(["plain"]);
  expect(await site.api.get("/devices/plain/ports")).toMatchObject({ unavailable: "no-kind", ports: [] });
});

test("an instance of a template from a form is pulled, and is refused for an adopted port", async () => {
  const network = await PortNetwork.adopted(site, "form", "ios");
  const [first] = network.devices;
  const resources = [{ kind: "Interface", spec: { name: "${params.port}", description: "from a form" } }];
  const parameters = { type: "object", properties: { port: { type: "string" } } };
  await network.write("label.yaml", { kind: "definition", name: "label", version: "1", parameters, resources });
  await network.putFiles();
  const submit = (port: string) => {
    const instance = { kind: "service", name: "labelled", definition: "label", targets: [first], parameters: { port } };
    const files = [{ name: "form", text: JSON.stringify(instance) }];
    return site.api.post("/services", { files, fromForm: true, repair: false, mode: "plan" });
  };
  expect(JSON.stringify(failureOf(await site.submitted(await submit(DESK))))).toContain("object-has-service");
  await site.apply(await site.planOf(await submit("Loopback9")));
  expect(await notInGit(network)).toEqual(["no-file"]);
  expect(await network.pull()).toContain("+name: labelled");
  await expectSettled(network);
});

test("a pull keeps a person's edit that repeats an earlier pull, after the file has been put there and back", async () => {
  const network = await PortNetwork.adopted(site, "back", "ios");
  await network.edit(network.devices[0], DESK, { description: "pulled once" });
  await network.pull();
  await network.putFiles();
  network.replaceInFiles("pulled once", "desks back");
  await network.putFiles();
  const [file] = network.files().filter((each) => each.endsWith(`${network.devices[0]}.yaml`));
  writeFileSync(file, readFileSync(file, "utf8").replace("desks back", "pulled once"));
  expect(await network.pull()).toEqual([]);
});

// Last, because the site has users afterwards.
test("an operator of one device edits its port, although the document also targets another", async () => {
  const network = await PortNetwork.adopted(site, "scope", "ios", "--share-ports");
  const [first, second] = network.devices;
  const shared = (await network.port(second, UPLINK)).owners[0]!.service;
  const { files } = await site.api.post<{ files: { text: string }[] }>("/service-exports", { services: [shared] });
  const scopedRoles = ["operator", "approver"].map((role) => ({ role, selector: first }));
  await site.api.post("/users", { name: "admin1", roles: ["admin"] });
  const scopedUser = async (name: string): Promise<RawApi> => {
    await site.api.post("/users", { name, roles: ["viewer"], scopedRoles });
    const { token } = await site.api.post<{ token: string }>("/tokens", { user: name });
    return rawApi({ dataFolder: site.folder, actor: name, token });
  };
  const local = await scopedUser("local");
  const colleague = await scopedUser("colleague");
  const untouched = network.running(second);
  await expect(network.submit(second, DESK, { accessVlan: 20 }, local)).rejects.toThrow("out of scope");
  const { plan, digest } = await site.planOf(await network.submit(first, DESK, { accessVlan: 20 }, local));
  await colleague.post(`/plans/${plan}/approve`, { digest });
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "applied" });
  expect(network.running(second)).toBe(untouched);

  const text = files[0]!.text.replace(`, ${second}]`, `, ${second}]\nwhen: "true"`);
  const put = await site.submitted(await local.post("/services", { files: [{ name: "a.yaml", text }], mode: "plan" }));
  expect(failureOf(put).message).toContain("out of scope");
});
