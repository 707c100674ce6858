/** An unchanged document of a directory does not replace a newer put. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import { lacksNewerPut } from "../../server/delivery/changes/newer-puts/lost-edits.ts";
import { readSubmission } from "../../services/documents/documents.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { type Site, mtuOn, startSite } from "../support/pipeline-site.ts";
import { procedureLab } from "../support/procedure-lab.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

const MTU = "/interfaces/interface[name=eth0]/mtu";
const OPENCONFIG = {
  modules: SMALL_MODULES,
  initialConfigXml:
    '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>',
};

/** A directory with one service on one device, both called `name`. */
async function directory(name: string, ...options: string[]) {
  const [device] = await site.imported([name]);
  const lab = new DirectoryLab(site, name);
  const elsewhere = new DirectoryLab(site, `${name}-elsewhere`);
  const definition = (value = "${params.mtu}") => ({
    kind: "definition",
    name,
    version: "1",
    parameters: { type: "object", properties: { mtu: { type: "integer" }, key: { type: "string", writeOnly: true } } },
    rules: [{ path: MTU, value }],
  });
  const service = (mtu: number, more = {}) => ({
    kind: "service",
    name,
    definition: name,
    targets: [name],
    parameters: { mtu },
    ...more,
  });
  await lab.write("definition.yaml", definition());
  await lab.write("port.yaml", service(2000));
  await (options.length === 0 ? lab.put() : lab.tenure(0, "service", "put", lab.path, ...options));
  async function putAlone(...documents: object[]) {
    await elsewhere.write("fix.yaml", ...documents);
    return lab.apply("service", "put", `${elsewhere.path}/fix.yaml`, "--comment", "Ticket 12");
  }
  return { lab, definition, service, putAlone, mtu: () => mtuOn(device) };
}

/** Its service also has the parameter `contact`. */
async function withContact(name: string) {
  const { lab, definition, service, ...rest } = await directory(name);
  const template = (value?: string, contact = "${params.contact}") => ({
    ...definition(),
    rules: [...definition(value).rules, { path: "/system/contact", value: contact }],
    parameters: { type: "object", additionalProperties: true },
  });
  const port = (value: number, contact: string) => service(value, { parameters: { mtu: value, contact } });
  await lab.write("definition.yaml", template());
  await lab.write("port.yaml", port(2000, "a"));
  await lab.put();
  return { ...rest, lab, template, port };
}

const edit = async (document: object) => site.apply(await site.put(JSON.stringify(document)));

test("it survives other changes, a move, a rename and a new definition, until the file agrees", async () => {
  const { lab, definition, service, putAlone, mtu } = await directory("a");
  await putAlone(service(3000));
  const listed =
    /Not corrected\n.*differs from its file since revision \d+ \(service put\) by anna: "Ticket 12"\n.*port.yaml: set parameters.mtu: 3000\n.*Git revert.*--repair a/u;
  await lab.write("other.yaml", ...ruled("a-other", ["a"], [{ path: "/system/contact", value: "x" }]));
  expect(await lab.put()).toMatchObject({ operations: 1, text: expect.stringMatching(listed) });

  await lab.delete("port.yaml");
  await lab.write("sub/port.yaml", service(2000, { name: "a-new", renamedFrom: "a" }));
  expect((await lab.put()).operations).toBe(0);
  await lab.write("definition.yaml", definition("${params.mtu + 1}"));
  await lab.put();
  expect(mtu()).toBe("3001");
  expect(await lab.put()).toMatchObject({ state: "applied", text: expect.stringMatching(listed) });

  await lab.write("sub/port.yaml", service(3000, { name: "a-new" }));
  expect((await lab.put()).header.notCorrected).toBeUndefined();
  await lab.write("sub/port.yaml", service(2000, { name: "a-new" }));
  await lab.put();
  expect(mtu()).toBe("2001");
});

test("a repair or a changed file replaces it with a warning", async () => {
  const { lab, service, putAlone, mtu } = await directory("b");
  await putAlone(service(3000));
  expect((await lab.put("--repair", "b")).text).toMatch(/undoes an earlier decision.*Ticket 12/su);
  expect(mtu()).toBe("2000");
  await putAlone(service(3000));
  await lab.write("port.yaml", service(4000));
  expect((await lab.put()).text).toMatch(/undoes an earlier decision.*Ticket 12/su);
  expect(mtu()).toBe("4000");
});

test("a file that changes another field is refused until it has the newer put, or asks for a repair", async () => {
  const { lab, port, mtu } = await withContact("lost");
  await edit(port(3000, "a"));
  await lab.write("port.yaml", port(2000, "b"));
  expect(await lab.refusedPut()).toMatch(
    /revision \d+ by \S+, and its file would undo that.*tenure pull.*--repair\slost/su,
  );
  await lab.put("--repair", "lost");
  expect(mtu()).toBe("2000");

  await edit(port(3000, "b"));
  await lab.write("port.yaml", port(2000, "c"));
  await lab.tenure(0, "pull", lab.path);
  await lab.put();
  expect(mtu()).toBe("3000");
});

test("a single file that lacks a newer edit is refused until it has that edit, or asks for a repair", async () => {
  const { lab, port, mtu } = await withContact("alone");
  const put = ["service", "put", `${lab.path}/port.yaml`];
  await edit(port(3000, "a"));
  for (const contact of ["a", "b"]) {
    await lab.write("port.yaml", port(2000, contact));
    expect(await lab.tenure(1, ...put)).toMatch(/its file would undo that.*--repair\salone/su);
  }
  await lab.tenure(0, "pull", lab.path);
  await lab.apply(...put);
  expect(mtu()).toBe("3000");

  await edit(port(4000, "b"));
  await lab.apply(...put, "--repair", "alone");
  expect(mtu()).toBe("3000");
});

test("an edited template that lacks a newer put is refused until it has that put, or asks for a repair", async () => {
  const { lab, template, putAlone, mtu } = await withContact("template");
  await putAlone(template("${params.mtu + 1}"));
  await lab.write("definition.yaml", template(undefined, "noc"));
  expect(await lab.refusedPut()).toMatch(/template was changed in revision.*--repair\stemplate/su);
  await lab.tenure(0, "service", "put", lab.path, "--repair", "template", "--preview");
  await lab.tenure(0, "pull", lab.path);
  await lab.put();
  expect(mtu()).toBe("2001");
});

test("a template that was put alone may take its own edit back", async () => {
  const { lab, template, mtu } = await withContact("own");
  await lab.write("definition.yaml", template("${params.mtu + 1}"));
  await lab.apply("service", "put", `${lab.path}/definition.yaml`);
  await lab.write("definition.yaml", template(undefined, "noc"));
  await lab.put();
  expect(mtu()).toBe("2000");
});

test("a pull brings in the put of a copy from another directory", async () => {
  const { lab, service, putAlone } = await directory("copied");
  await putAlone(service(3000));
  await lab.tenure(0, "pull", lab.path);
  expect(await readFile(join(lab.path, "port.yaml"), "utf8")).toContain("mtu: 3000");
});

test("a procedure's put with a repair undoes the edit of an earlier step", async () => {
  const { service, mtu } = await directory("restored");
  const steps = [{ set: { device: "restored", path: MTU, value: 1400 } }, { put: "port.yaml", repair: true }];
  await site.apply(await procedureLab(site).create({ steps }, { "port.yaml": JSON.stringify(service(2000)) }));
  expect(mtu()).toBe("2000");
});

test("a procedure's put keeps an override", async () => {
  const { lab, port, mtu } = await withContact("stepped");
  await lab.apply("set", "stepped", MTU, "1400");
  const files = { "port.yaml": JSON.stringify(port(2000, "b")) };
  const plan = await procedureLab(site).create({ steps: [{ put: "port.yaml" }] }, files);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect(mtu()).toBe("1400");
});

test("a procedure's put is refused if it lacks a newer edit, but may take back an earlier step's put", async () => {
  const { service, mtu } = await directory("undone");
  await edit(service(3000));
  const files = Object.fromEntries([2000, 3000, 4000].map((each) => [`${each}.yaml`, JSON.stringify(service(each))]));
  const procedures = procedureLab(site);
  const refusal = await procedures.refusal({ steps: [{ put: "2000.yaml" }] }, files);
  expect(refusal).toMatch(/its file would undo that.*add\srepair:\strue\sto\sthe\sstep/su);
  const plan = await procedures.create({ steps: [{ put: "4000.yaml" }, { put: "3000.yaml" }] }, files);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect(mtu()).toBe("3000");
});

test("a template that is put alone is refused until it has a newer edit, or asks for a repair", async () => {
  const { lab, template } = await withContact("lone");
  const put = ["service", "put", `${lab.path}/definition.yaml`];
  await edit(template("${params.mtu + 1}"));
  for (const contact of [undefined, "noc"]) {
    await lab.write("definition.yaml", template(undefined, contact));
    expect(await lab.tenure(1, ...put)).toMatch(/lone was changed in revision.*alone\swith\s--repair/su);
  }
  await lab.tenure(0, ...put, "--repair", "--preview");
  await lab.write("definition.yaml", template("${params.mtu + 1}", "noc"));
  await lab.apply(...put);
});

test("exported files are refused if they lack a later edit, alone and as a directory", async () => {
  const [device] = await site.imported(["exported"]);
  const lab = new DirectoryLab(site, "exported");
  const [template, service] = ruled("exported", ["exported"], [{ path: MTU, value: "${params.mtu}" }]);
  const definition = (description: string) => ({ ...template, description, parameters: { type: "object" } });
  const port = (mtu: number, more = {}) => ({ ...service, parameters: { mtu }, ...more });
  for (const document of [definition("a"), port(2000), port(3000)]) await edit(document);
  await lab.tenure(0, "service", "export", "exported", "--out", lab.path);
  await edit(port(4000));
  const lost = /service exported was changed in revision.*service\sexport\sexported/su;
  expect(await lab.tenure(1, "service", "put", lab.path)).toMatch(lost);
  expect(await lab.refusedPut()).toMatch(lost);
  await lab.write("services/exported.yaml", port(3000, { description: "uplink" }));
  expect(await lab.tenure(1, "service", "put", `${lab.path}/services/exported.yaml`)).toMatch(lost);

  await lab.write("services/exported.yaml", port(4000));
  await edit(definition("b"));
  for (const options of [[], ["--prune"]])
    expect(await lab.tenure(1, "service", "put", lab.path, ...options)).toMatch(/definition exported was changed/u);
  await lab.write("definitions/exported.yaml", definition("b"));
  for (const mtu of [5000, 4000]) {
    await lab.write("services/exported.yaml", port(mtu));
    await lab.apply("service", "put", lab.path);
    expect(mtuOn(device)).toBe(String(mtu));
  }
});

test("another service's value is taken only with a repair, and a put of that service then keeps it", async () => {
  const { lab, service, mtu } = await directory("owner");
  const put = (file: string, ...more: string[]) => ["service", "put", `${lab.path}/${file}`, ...more];
  await lab.write("rival.yaml", service(1500, { name: "rival" }));
  expect(await lab.tenure(1, ...put("rival.yaml"))).toMatch(
    /service owner requires it to be 2000, but service rival would leave 1500.*add\s--repair\srival/su,
  );
  await lab.apply(...put("rival.yaml", "--repair", "rival"));
  await lab.apply(...put("port.yaml"));
  expect(mtu()).toBe("1500");
  await lab.apply("service", "remove", "rival");
  await lab.apply(...put("port.yaml"));
  expect(mtu()).toBe("2000");
});

test("a single file with an earlier edit of a service from the API is refused, and its hint is an export", async () => {
  const { lab, service, mtu } = await directory("unfiled");
  const other = (value: number) => service(value, { name: "api" });
  const put = ["service", "put", `${lab.path}/api.yaml`];
  await lab.apply("service", "remove", "unfiled");
  for (const value of [2100, 2200, 2300]) await edit(other(value));
  for (const value of [2100, 2200]) {
    await lab.write("api.yaml", other(value));
    const refusal = await lab.tenure(1, ...put);
    expect(refusal).toMatch(/its file would undo that.*service\sexport\sapi/su);
    expect(refusal).not.toMatch(/tenure\spull/u);
  }
  await lab.write("api.yaml", other(2400));
  await lab.apply(...put);
  expect(mtu()).toBe("2400");
});

test("an edited template that no service uses replaces a newer put once it is put alone", async () => {
  const { lab, definition, putAlone } = await directory("unused");
  const spare = (value?: string, version = "1") => ({ ...definition(value), name: "spare", version });
  await lab.write("spare.yaml", spare());
  await lab.put();
  await putAlone(spare("${params.mtu + 1}"));
  await lab.write("spare.yaml", spare(undefined, "2"));
  expect(await lab.refusedPut()).toMatch(/put\sthat\sfile\salone\swith\s--repair/u);
  await lab.apply("service", "put", `${lab.path}/spare.yaml`, "--repair");
  await lab.tenure(0, "service", "put", lab.path, "--preview");
});

test("an upgrade keeps an override of another node", async () => {
  const { lab, template, putAlone, mtu } = await withContact("upgraded");
  await lab.apply("set", "upgraded", MTU, "1400");
  await putAlone({ ...template(undefined, "noc"), version: "2" });
  await lab.apply("service", "upgrade", "upgraded", "upgraded", "--to", "2");
  expect(mtu()).toBe("1400");
  await lab.apply("service", "upgrade", "upgraded", "upgraded", "--to", "1", "--repair");
  expect(mtu()).toBe("2000");
});

test("without the last applied document, a pulled file has the newer put", () => {
  const instance = (parameters: object) => {
    const text = JSON.stringify({ kind: "service", name: "a", definition: "d", targets: ["r1"], parameters });
    const read = readSubmission([{ name: "a.yaml", text }]);
    return read.kind === "ok" ? read.value.instances[0]! : expect.unreachable();
  };
  const lacks = (parameters: object): boolean =>
    lacksNewerPut({ applied: undefined, file: instance(parameters), stored: instance({ mtu: 3000 }) });
  expect([lacks({ contact: "b" }), lacks({ contact: "b", mtu: 3000 })]).toEqual([true, false]);
});

test("a request for the directory keeps it, unless it asks for a repair", async () => {
  const { lab, service, putAlone, mtu } = await directory("c");
  await putAlone(service(3000));
  const files = [{ name: "port.yaml", directory: lab.path, text: JSON.stringify(service(2000)) }];
  const put = (more) => site.api.post("/services", { mode: "plan", files, directories: [lab.path], ...more });
  expect(await site.planOf(await put({}))).toMatchObject({ operations: 0 });
  await site.apply(await site.planOf(await put({ repair: true })));
  expect(mtu()).toBe("2000");
});

test("its selector takes new devices, and the edit shows no secret", async () => {
  const { lab, service, putAlone } = await directory("d");
  await lab.tenure(0, "device", "set", "d", "--label", "role=d");
  await putAlone(service(3000, { targets: ["role=d"], parameters: { mtu: 3000, key: "s3cret" } }));
  const [added] = await site.imported(["d2"]);
  await lab.tenure(0, "device", "set", "d2", "--label", "role=d");
  const { text } = await lab.put();
  expect(mtuOn(added)).toBe("3000");
  expect(text).toContain('set parameters.key: "(redacted)"; set parameters.mtu: 3000; set targets: ["role=d"]');
});

test("a newer definition stays, and upgrades no service", async () => {
  const { lab, definition, putAlone, mtu } = await directory("e");
  await putAlone(definition("${params.mtu + 1}"));
  expect(await lab.put()).toMatchObject({ state: "applied", text: expect.stringContaining("definition e differs") });
  await lab.apply("service", "refresh", "e");
  await lab.put();
  expect(mtu()).toBe("2001");
  await lab.put("--repair", "e");
  expect(mtu()).toBe("2000");
});

test("a changed variable or secret acts on the newer document", async () => {
  const { lab, definition, service, putAlone, mtu } = await directory("j");
  const base = definition("${params.mtu + vars.extra}");
  const key = join(site.folder, "key");
  await writeFile(key, "first-secret", { mode: 0o600 });
  const secretRef = `file:${key}`;
  const rules = [...base.rules, { path: "/system/management/shared-secret", value: { secretRef } }];
  await lab.tenure(0, "device", "set", "j", "--var", "extra=1");
  await lab.write("definition.yaml", { ...base, rules });
  await lab.put();
  await putAlone(service(3000));
  await lab.tenure(0, "device", "set", "j", "--var", "extra=2");
  await lab.put();
  expect(mtu()).toBe("3002");
  await writeFile(key, "second-secret");
  expect(await lab.put()).toMatchObject({ operations: 1, text: expect.stringContaining("shared-secret") });
  expect(mtu()).toBe("3002");
});

test.each(["variable", "definition"])("a newer nested definition does not hide a changed %s", async (name) => {
  const { lab, definition, putAlone, mtu } = await directory(name);
  const inner = (value?: string) => ({ ...definition(value), name: `${name}-inner` });
  const outer = (value: string) => ({
    ...definition(),
    rules: undefined,
    definitions: [{ definition: `${name}-inner`, parameters: { mtu: value } }],
  });
  await lab.tenure(0, "device", "set", name, "--var", "mtu=2000");
  await lab.write("definition.yaml", inner(), outer("${vars.mtu}"));
  await lab.put();
  await putAlone(inner("${params.mtu + 1}"));
  expect((await lab.put()).operations).toBe(0);
  if (name === "variable") await lab.tenure(0, "device", "set", name, "--var", "mtu=4000");
  else await lab.write("definition.yaml", inner(), outer("${vars.mtu * 2}"));
  await lab.put();
  expect(mtu()).toBe("4001");
});

test("a changed secret or a rename does not bring a newer nested definition along", async () => {
  const { lab, definition, service, putAlone, mtu } = await directory("nested");
  const key = join(site.folder, "nested-key");
  await writeFile(key, "first-secret", { mode: 0o600 });
  const inner = (value?: string) => ({ ...definition(value), name: "nested-inner" });
  await lab.write("definition.yaml", inner(), {
    ...definition(),
    rules: [{ path: "/system/management/shared-secret", value: { secretRef: `file:${key}` } }],
    definitions: [{ definition: "nested-inner", parameters: { mtu: 2000 } }],
  });
  await lab.put();
  await putAlone(inner("${params.mtu + 1}"));
  expect((await lab.put()).state).toBe("applied");
  await writeFile(key, "second-secret");
  expect(await lab.put()).toMatchObject({ operations: 1, text: expect.stringContaining("shared-secret") });
  await lab.write("port.yaml", service(2000, { name: "nested-new", renamedFrom: "nested" }));
  expect((await lab.put()).operations).toBe(0);
  expect(mtu()).toBe("2000");
});

test("a changed secret does not bring a newer vendor document along", async () => {
  const { lab, putAlone } = await directory("vendor");
  const [device] = await site.imported(["vendor2"], OPENCONFIG);
  const key = join(site.folder, "vendor-key");
  await writeFile(key, "first-secret", { mode: 0o600 });
  const config = (bgpName: string) => ({
    kind: "providerConfig",
    name: "site",
    family: "openconfig",
    spec: { bgpName },
  });
  const common = { targets: ["vendor2"], providerConfigRef: "site" };
  const peer = { address: "10.0.0.2", peerAs: 2, password: { secretRef: `file:${key}` } };
  await lab.write("bgp.yaml", config("underlay"), { ...common, kind: "BGP", name: "bgp", spec: { asn: 1 } });
  await lab.write("peer.yaml", { ...common, kind: "BGPPeer", name: "peer", allRoutes: true, spec: peer });
  await lab.put();
  await putAlone(config("overlay"));
  await writeFile(key, "second-secret");
  expect((await lab.put()).operations).toBe(1);
  expect(device.configXml("running")).toMatch(/underlay.*second-secret/su);
  expect((await lab.put()).state).toBe("applied");
});

test("a newer rename or removal stays", async () => {
  const { lab, service, mtu } = await directory("f");
  await site.apply(await site.put(JSON.stringify(service(2000, { name: "f-new", renamedFrom: "f" }))));
  expect((await lab.put()).state).toBe("applied");
  await lab.apply("service", "remove", "f-new");
  expect(await lab.put()).toMatchObject({ state: "applied", text: expect.stringContaining("service f is removed") });
  await lab.put("--repair", "f");
  expect(mtu()).toBe("2000");
});

test("it stays when a still newer put is reverted", async () => {
  const { lab, service, putAlone, mtu } = await directory("g");
  await putAlone(service(3000));
  await lab.apply("plan", "revert", (await putAlone(service(4000))).plan);
  await lab.put();
  await lab.put();
  expect(mtu()).toBe("3000");
});

test("a file that was put alone and then changed back has changed", async () => {
  const { lab, service, mtu } = await directory("h");
  await lab.write("port.yaml", service(3000));
  await lab.apply("service", "put", `${lab.path}/port.yaml`);
  await lab.write("port.yaml", service(2000));
  await lab.put();
  expect(mtu()).toBe("2000");
});

test("a resource keeps its newer spec through a rename", async () => {
  const { lab, putAlone } = await directory("i");
  await site.imported(["i2"], OPENCONFIG);
  const uplink = (mtu: number) => ({ kind: "Interface", name: "i-eth0", targets: ["i2"], spec: { name: "eth0", mtu } });
  await lab.write("uplink.yaml", uplink(2000));
  await lab.put();
  await putAlone(uplink(3000));
  await lab.write("uplink.yaml", { ...uplink(2000), name: "i-uplink", renamedFrom: "i-eth0" });
  expect(await lab.put()).toMatchObject({
    operations: 0,
    text: expect.stringContaining(".yaml: set spec.mtu: 3000\n"),
  });
  expect((await lab.put()).state).toBe("applied");
});

test.each([
  ["planned", []],
  ["recorded", ["--record"]],
])("it is found in the history if an earlier release %s the directory", async (name, options) => {
  const { lab, service, putAlone, mtu } = await directory(name, ...options);
  await putAlone(service(3000));
  await site.worker().shutDown();
  await rm(join(site.folder, "access", "origin-files.jsonl"));
  await site.restart();
  await lab.put();
  await lab.put();
  expect(mtu()).toBe("3000");
});
