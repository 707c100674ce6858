/** `renamedFrom`, `adopt` and `onRemove` in files, and files that name a decommissioned device. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import type { ImpactView } from "../../contract/api/impact/views.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { type Site, interfaceXml, mtuOn, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, engine: "in-process", skipsPauses: true });
});
afterAll(() => site.stop());

const mtu = (value: number): object => ({ path: "/interfaces/interface[name=eth0]/mtu", value });
const WITH_MTU = { initialConfigXml: interfaceXml("eth0", "<type>ethernet</type><mtu>1400</mtu>") };

test("cases 334, 367: a rename keeps pool values and contacts no device; deleting the field later is no change", async () => {
  const [device] = await site.imported(["a1"]);
  const lab = new DirectoryLab(site, "a");
  const inUse = ["/vlans/vlan/id"];
  await lab.write("pool.yaml", { kind: "pool", name: "a-vlans", range: { from: 100, to: 199 }, inUse });
  const [definition = {}, service] = ruled("a-old", ["a1"], [{ path: "/vlans/vlan[id='${allocate(\"a-vlans\")}']" }]);
  const write = (...fields: readonly object[]) =>
    lab.write("one.yaml", definition, ...fields.map((each) => ({ ...service, ...each })));
  await write({});
  await lab.put();
  device.clearRpcs();

  const [b, c] = ["a-b", "a-c"].map((name) => ({ name, renamedFrom: "a-old" })) as [object, object];
  await write(b, c);
  expect(await lab.refusedPut()).toContain("services a-b and a-c are both renamed from a-old");
  await write(b, {});
  expect(await lab.refusedPut()).toContain("renamed from a-old, which still has a document");
  await write(b);
  await lab.tenure(0, "service", "pause", "a-old");
  expect(await lab.refusedPut()).toContain("cannot rename service a-old to a-b: it is paused");
  await lab.tenure(0, "service", "resume", "a-old");

  expect(await lab.tenure(0, "service", "put", lab.path, "--preview")).toMatch(/~ +name a-old -> /u);
  const plan = await lab.put();
  expect(plan.header.instances).toMatchObject([{ service: "a-b", renamedFrom: "a-old" }]);
  expect(plan.text).not.toMatch(/allocates|frees/u);
  expect(await lab.tenure(0, "pool", "show", "a-vlans")).toMatch(/100 +a-b/u);
  for (const fields of [b, { name: "a-b" }]) {
    await write(fields);
    expect((await lab.put()).header.revisionBody).toBeUndefined();
  }
  expect(device.rpcs()).toEqual([]);
  expect((await site.show("a1")).services).toEqual(["a-b"]);

  await write({ name: "a-c", renamedFrom: "a-typo" });
  expect((await lab.plan("service", "put", lab.path)).text).toContain("there is no service a-typo to rename");
  await lab.tenure(0, "check");
});

test("the revert of a rename contacts no device, and does not end a pause", async () => {
  const [device] = await site.imported(["d1"]);
  const lab = new DirectoryLab(site, "d");
  const [definition = {}, service = {}] = ruled("d-old", ["d1"], [mtu(9000)]);
  await lab.write("one.yaml", definition, service);
  await lab.put();
  await lab.write("one.yaml", definition, { ...service, name: "d-new", renamedFrom: "d-old" });
  const { plan } = await lab.put();
  device.clearRpcs();
  await lab.tenure(0, "service", "pause", "d-new");
  expect(await lab.tenure(1, "plan", "revert", plan)).toContain("service d-new is paused");
  await lab.tenure(0, "service", "resume", "d-new");
  const { header } = await lab.apply("plan", "revert", plan);
  expect(header.instances).toMatchObject([{ service: "d-old", renamedFrom: "d-new" }]);
  expect([device.rpcs(), (await site.show("d1")).services]).toEqual([[], ["d-old"]]);
  await lab.tenure(0, "check");
});

test("splitting a file or an instance sends nothing, and keeps the pool value of each device", async () => {
  await site.imported(["e1", "e2", "e3"]);
  const lab = new DirectoryLab(site, "e");
  const pool = { kind: "pool", name: "e-vlans", range: { from: 300, to: 399 }, inUse: ["/vlans/vlan/id"] };
  const rules = [{ path: "/vlans/vlan[id='${allocate(\"e-vlans\", device)}']" }];
  const [definition = {}, service = {}] = ruled("e-all", ["e1", "e2", "e3"], rules);
  await lab.write("all.yaml", pool, definition, service);
  await lab.put();
  await lab.write("all.yaml", pool, definition);
  await lab.write("one.yaml", service);
  expect((await lab.put()).header.sections).toEqual({});

  const part = (name: string, target: string): object => ({ ...service, name, targets: [target] });
  await lab.write("one.yaml", part("e-a", "e3"), { ...part("e-b", "e2"), renamedFrom: "e-all" }, part("e-c", "e1"));
  expect((await lab.put()).operations).toBe(0);
  expect(await lab.tenure(0, "pool", "show", "e-vlans")).toMatch(/300 +e-c.*301 +e-b.*302 +e-a/su);
  await lab.tenure(0, "check");
});

test("case 367: adopt: true guards its own service, once, while others change", async () => {
  const [device] = await site.imported(["b1"], WITH_MTU);
  const lab = new DirectoryLab(site, "b");
  await lab.write("other.yaml", ...ruled("b-other", ["b1"], [{ path: "/system/contact", value: "noc" }]));
  const write = (value: number) => lab.write("one.yaml", ...ruled("b-one", ["b1"], [mtu(value)], { adopt: true }));
  await write(9000);
  expect(await lab.refusedPut()).toMatch(/cannot adopt: .*service b-one would change interfaces /su);
  await write(1400);
  device.edit(interfaceXml("eth0", "<mtu>1300</mtu>"));
  expect(await lab.refusedPut()).toContain("cannot adopt: the running configuration of b1 differs");
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  expect((await lab.put()).operations).toBe(1);
  await write(9000);
  await lab.put();
  expect(mtuOn(device)).toBe("9000");
});

test.each([
  ["delete", undefined],
  ["keep", "9000"],
  ["restore", "1400"],
])("cases 366, 367: deleting a file with onRemove: %s", async (onRemove, after) => {
  const [device] = await site.imported([onRemove], WITH_MTU);
  const lab = new DirectoryLab(site, onRemove);
  await lab.write("one.yaml", ...ruled(onRemove, [onRemove], [mtu(9000), { path: "/vlans/vlan[id=7]" }], { onRemove }));
  await lab.put();
  await lab.tenure(0, "service", "export", onRemove, "--out", `${lab.path}-export`);
  expect((await lab.plan("service", "put", `${lab.path}-export`)).header.revisionBody).toBeUndefined();
  const { removal } = JSON.parse(await lab.tenure(0, "impact", "--service", onRemove, "--json")) as ImpactView;
  expect(removal?.[0]?.kept.some((path) => path.endsWith("mtu"))).toBe(after !== undefined);
  const yang = ["--yang", "examples/yang"];
  expect(/mtu.* keep/u.test(await lab.tenure(0, "service", "compile", lab.path, ...yang))).toBe(onRemove === "keep");
  await lab.delete("one.yaml");
  const { text } = await lab.put();
  expect([mtuOn(device), device.configXml("running").includes("<id>7</id>")]).toEqual([after, onRemove === "keep"]);
  expect(text.includes("use onRemove: restore")).toBe(onRemove === "delete");
});

test.each([
  ["keep", "9000"],
  ["restore", "1400"],
])("onRemove: %s holds for a node that another removed service shares", async (onRemove, after) => {
  const name = `shared-${onRemove}`;
  const [device] = await site.imported([name], WITH_MTU);
  const lab = new DirectoryLab(site, name);
  const [one, two] = [
    ruled(`${name}-1`, [name], [mtu(9000)], { onRemove }),
    ruled(`${name}-2`, [name], [mtu(9000), { path: "/vlans/vlan[id=7]" }]),
  ];
  await lab.write("all.yaml", ...one, ...two);
  await lab.put();
  expect(await lab.tenure(0, "service", "show", `${name}-1`)).toContain(`\nonRemove ${onRemove}\n`);
  await lab.write("all.yaml", ...one.slice(0, 1));
  await lab.put();
  expect([mtuOn(device), device.configXml("running").includes("<id>7</id>")]).toEqual([after, false]);
});

test("cases 367, 368: a decommissioned device blocks nothing, and taking it out of the files is no change", async () => {
  await site.imported(["c1", "c2"], {
    modules: SMALL_MODULES,
    initialConfigXml:
      '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>',
  });
  const lab = new DirectoryLab(site, "c");
  const port = (name: string, targets: readonly string[], value = 1500): object => ({
    ...{ kind: "Interface", name: `c-${name}`, targets },
    spec: { name, mtu: value },
  });
  await lab.write("ports.yaml", port("both", ["c1", "c2"]), port("named", ["c2"]), port("selected", ["c2*"]));
  await lab.put();
  await lab.apply("set", "c1", "/interfaces/interface[name=both]/config/mtu", "1400");
  expect((await lab.apply("device", "decommission", "c2")).text).not.toContain("breaks");

  await lab.write("new.yaml", port("new", ["c1"]));
  const plan = await lab.put();
  expect(plan.header.instances?.map(({ service }) => service)).toEqual(["c-new"]);
  expect(plan.text).toMatch(/ports\.yaml:\d+:\d+: device c2 was decommissioned/u);
  await lab.write("ports.yaml", port("both", ["c1"]));
  expect((await lab.put()).header.revisionBody).toBeUndefined();
  await lab.write("ports.yaml", port("both", ["c2"]));
  expect(await lab.refusedPut()).toContain("device c2 was decommissioned");
  await lab.write("ports.yaml", port("both", ["c1"]));
  await lab.write("late.yaml", port("late", ["c2"]));
  expect(await lab.refusedPut()).toContain("device c2 was decommissioned");
});
