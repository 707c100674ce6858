/** One load that gives each device its own file. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { readModules } from "../../simulator/simulator-config.ts";
import { switchSite } from "../support/cli/switch-site.ts";
import { failureOf, interfaceXml, mtuOn } from "../support/pipeline-site.ts";
import { rawApi } from "../support/raw-api.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

const ios = await added("ios", "interface Vlan10\n description old");
const [xml, json, yaml] = await site.imported(["xml", "json", "yaml"]);
const [folder] = ciSet("junos").paths;
const [junos] = await site.imported(["junos"], {
  modules: await readModules([folder]),
  initialConfigXml: await cli.ok(
    `convert --yang ${folder} --to xml --envelope data @`,
    "set interfaces ge-0/0/1 mtu 1500\n",
  ),
  family: "juniper-junos",
});

const yamlMtu = (mtu: number | string): string => `interfaces:\n  interface:\n  - name: eth0\n    mtu: ${mtu}`;
const jsonMtu = (mtu: number | string): string =>
  `{"tenure-demo-interfaces:interfaces": {"interface": [\n{"name": "eth0",\n"mtu": ${mtu}}]}}`;

/** The command for these texts by device. Each file has the name of its devices. */
function load(texts: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(texts).map(([devices, text]) => {
    const file = join(site.folder, `${devices}.txt`);
    writeFileSync(file, text);
    return `${devices} ${file}`;
  });
  return `load ${pairs.join(" ")}`;
}

test("devices of different platforms get their own files in one plan", async () => {
  const plan = await cli.plan(
    load({
      ios: "interface Vlan10\n description to junos",
      junos: "set interfaces ge-0/0/1 mtu 9014",
      xml: interfaceXml("eth0", "<mtu>9001</mtu>"),
      json: jsonMtu(9002),
      yaml: yamlMtu(9003),
    }),
  );
  expect(plan).toMatchObject({ policy: "all-or-nothing", devices: ["ios", "json", "junos", "xml", "yaml"] });
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect([xml, json, yaml].map((each) => mtuOn(each))).toEqual(["9001", "9002", "9003"]);
  expect(ios.device.text()).toContain("description to junos");
  expect(junos.configXml("running")).toContain("<mtu>9014</mtu>");
});

test("each error names its device, file and line", async () => {
  const { code, text } = await cli.tenure(
    load({
      ios: "vlan 10\nvlan 9999",
      junos: "set interfaces ge-0/0/1 mut 9014",
      xml: interfaceXml("eth0", "\n<mtu>large</mtu>"),
      json: jsonMtu('"large"'),
      yaml: yamlMtu("large"),
    }),
  );
  expect(code).toBe(1);
  for (const [device, line] of Object.entries({ ios: 2, junos: 1, xml: 2, json: 3, yaml: 4 }))
    expect.soft(text).toMatch(new RegExp(`/${device}\\.txt:${line}:\\d+.*: on ${device}: `, "u"));
});

test("if one end fails, the other keeps its configuration, and a retry gives each its own file", async () => {
  const [near, far] = await site.imported(["near", "far"]);
  const plan = await cli.plan(load({ near: yamlMtu(9000), far: yamlMtu(9014) }));
  const action = { kind: "fail", tag: "operation-failed", message: "full" } as const;
  far.setFaults([{ id: "full", operation: "commit", occurrence: "every", action }]);
  expect((await site.apply(plan)).state).not.toBe("applied");
  expect([mtuOn(near), mtuOn(far)]).toEqual([undefined, undefined]);
  far.setFaults([]);
  await cli.ok("device rename far renamed");
  expect(await cli.apply(`plan refresh ${plan.plan}`)).toMatch(/^applied/u);
  expect([mtuOn(near), mtuOn(far)]).toEqual(["9000", "9014"]);
});

test("the title has the change of each file once", async () => {
  const { title } = await cli.plan(load({ "xml,json": yamlMtu(1400), yaml: yamlMtu(1414) }));
  expect(title.split("; ").sort()).toEqual([1400, 1414].map((mtu) => `set interfaces interface eth0 mtu ${mtu}`));
  const same = await cli.plan(load({ xml: yamlMtu(1400), json: jsonMtu(1400) }));
  expect(same.title).toBe("set interfaces interface eth0 mtu 1400");
});

test("--replace holds for each device with its own file", async () => {
  const system = (server: string): string => `system: {dns-server: [${server}]}`;
  await cli.apply(load({ "xml,json": system("old") }));
  await cli.apply(`${load({ xml: system("one"), json: system("two") })} --replace /system/dns-server`);
  const servers = [xml, json].map((each) => each.configXml("running").match(/(?<=<dns-server>)\w+/gu));
  expect(servers).toEqual([["one"], ["two"]]);
});

test.for([
  ["ios", "! to do\n"],
  ["junos", "# to do\n"],
  ["json", "{}"],
  ["yaml", ""],
] as const)("a file without configuration for %s does not let the other end change alone", async ([device, text]) => {
  const refused = await cli.tenure(load({ xml: yamlMtu(1300), [device]: text }));
  expect(refused.code).toBe(1);
  expect(refused.text).toMatch(new RegExp(`/${device}\\.txt:1:1: on ${device}: `, "u"));
});

test.for([
  ["load xml @ json", 2, "json is not part of a pair"],
  ["load xml - json -", 2, "only one file can be standard input"],
  ["load xml @ absent @", 1, "there is no device absent"],
  ["load xml,json @ js* @", 2, "json is given two files"],
] as const)("%s is refused with its cause", async ([line, code, cause]) => {
  expect(await cli.tenure(line, yamlMtu(1300))).toMatchObject({ code, text: expect.stringContaining(cause) });
});

// Last: the first user ends the unverified names that the other tests use.
test("a role by selector must cover the devices of every file", async () => {
  await site.api.post("/users", { name: "admin1", roles: ["admin"] });
  const scopedRoles = [{ role: "operator", selector: "*ml" }];
  await site.api.post("/users", { name: "local", roles: ["viewer"], scopedRoles });
  const { token } = await site.api.post<{ token: string }>("/tokens", { user: "local" });
  const api = rawApi({ dataFolder: site.folder, actor: "local", token });
  const file = { name: "mtu.yaml", text: yamlMtu(1200) };
  const submit = async (other: string, mode: string) => {
    const edit = { kind: "load", file, also: [{ devices: [other], file }] };
    return site.submitted(await api.post("/edits", { devices: ["xml"], edit, mode }));
  };
  expect(await submit("yaml", "plan")).toMatchObject({ plan: { devices: ["xml", "yaml"] } });
  for (const mode of ["plan", "preview"])
    expect(JSON.stringify(failureOf(await submit("json", mode)))).toMatch(/out of scope.*json/u);
});
