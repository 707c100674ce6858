/** The edits that make a service's file agree with its overrides. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { type OverrideSite, overrideSite } from "../support/override-site.ts";
import { interfaceXml, mtuPath, mtuService } from "../support/pipeline-site.ts";

const PORT = "/tenure-demo-interfaces:interfaces/interface[name='eth0']";
const SECRET = "/tenure-demo-system:system/management/shared-secret";

const set = (site: OverrideSite, ...argv: string[]) => site.tenure("set", ...argv, "--record");
const edits = async (site: OverrideSite, name = "s") => (await site.service(name)).fileEdits;

async function withService(properties: object, rules: object[], parameters: object, ...more: object[]) {
  const site = await overrideSite();
  await site.imported(["r1"]);
  const documents = [
    ...more,
    { kind: "definition", name: "d", version: "1", parameters: { type: "object", properties }, rules },
    { kind: "service", name: "s", definition: "d", targets: ["r1"], parameters },
  ];
  const text = documents.map((each) => JSON.stringify(each)).join("\n---\n");
  await site.tenure("service", "put", await site.write("s.yaml", text), "--record");
  return site;
}

test("case 360: the accept plan and the service advise a pull, and the edit of the field sends nothing", async () => {
  const site = await overrideSite();
  const initialConfigXml =
    '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>';
  const [r1] = await site.imported(["r1"], { modules: SMALL_MODULES, initialConfigXml });
  const file = await site.write(
    "net/acme.yaml",
    `kind: BGP\nname: bgp\ntargets: [r1]\nspec: { asn: 1 }\n---
kind: BGPPeer\nname: acme\ntargets: [r1]\nallRoutes: true\nspec:\n  address: 10.0.0.2\n  peerAs: 2
  enabled: true
  password: { secretRef: "file:${await site.write("key", "not-for-plans")}" }\n`,
  );
  const put = () => site.tenure("service", "put", file.replace("/acme.yaml", ""), "--origin", "net");
  await put();
  await site.applyOpen();
  r1.edit(`<network-instances xmlns="urn:test:openconfig-network-instance"><network-instance><name>DEFAULT</name>
    <protocols><protocol><identifier>BGP</identifier><name>BGP</name><bgp><neighbors><neighbor>
    <neighbor-address>10.0.0.2</neighbor-address><config><enabled>false</enabled></config>
    </neighbor></neighbors></bgp></protocol></protocols></network-instance></network-instances>`);

  const plan = await site.tenure("plan", "create", "--device", "r1", "--direction", "accept");
  expect(plan).toContain("run: tenure pull DIR\n");
  expect(plan).not.toContain("agree");
  await site.applyOpen();
  expect(await site.tenure("service", "show", "acme")).toContain("To keep the present values: tenure pull DIR\n");
  expect(await edits(site, "acme")).toEqual({ edits: [{ field: "spec.enabled", value: "false" }], remaining: 0 });

  await site.write("net/acme.yaml", (await readFile(file, "utf8")).replace("enabled: true", "enabled: false"));
  await put();
  expect(await site.applyOpen()).toMatchObject({ operations: 0 });
  expect(await site.service("acme")).toMatchObject({ status: { kind: "consistent" } });
});

test("the family reads a value that the document lacks: an entry of an exclusive list", async () => {
  const site = await overrideSite();
  const initialConfigXml = `<system xmlns="urn:test:openconfig-system"><dns><servers><server><address>192.0.2.1</address>
    <config><address>192.0.2.1</address></config></server></servers></dns></system>`;
  const [r1] = await site.imported(["r1"], { modules: SMALL_MODULES, initialConfigXml });
  const text = "kind: DNS\nname: s\ntargets: [r1]\nexclusive: true\nspec: { servers: [{ address: 192.0.2.1 }] }\n";
  await site.submit(text, { mode: "record" });
  r1.edit(initialConfigXml.replaceAll("192.0.2.1", "192.0.2.2"));
  await site.tenure("import", "r1", "--overwrite-desired");
  expect(await edits(site)).toEqual({
    edits: [{ field: "spec.servers", value: '[{"address":"192.0.2.1"},{"address":"192.0.2.2"}]' }],
    remaining: 0,
  });
});

test("a parameter of several targets is offered only when all of them have the value", async () => {
  const site = await overrideSite();
  const [, r2] = await site.imported(["r1", "r2"]);
  await site.apply(await site.put(mtuService({ name: "s", definition: "mtu", mtu: 9000, targets: ["r1", "r2"] })));
  await set(site, "r1", mtuPath(), "1400");
  expect(await edits(site)).toBeUndefined();
  r2.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  await site.tenure("import", "r2", "--overwrite-desired");
  expect(await edits(site)).toEqual({ edits: [{ field: "parameters.mtu", value: "1400" }], remaining: 0 });
});

test("templates, inverted switches, defaults and optional parameters are found; a fixed value remains", async () => {
  const site = await withService(
    { who: { type: "string" }, shut: { type: "boolean", default: false }, mtu: { type: "integer" } },
    [
      { path: `${PORT}/description`, value: "to ${params.who} (uplink)" },
      { path: `${PORT}/enabled`, value: "${!params.shut}" },
      { path: `${PORT}/mtu`, value: "${has(params.mtu) ? params.mtu : 1500}" },
      { path: "/tenure-demo-system:system/contact", value: "noc" },
    ],
    { who: "acme" },
  );
  await set(site, "r1", `${PORT}/description`, "to 0x10: #b (uplink)");
  await set(site, "r1", `${PORT}/enabled`, "false");
  await set(site, "r1", `${PORT}/mtu`, "1400");
  await set(site, "r1", "/system/contact", "lab");
  expect(await site.tenure("service", "show", "s")).toContain(
    's.yaml: set parameters.who: "0x10: #b"; set parameters.mtu: 1400; set parameters.shut: true (1 node would still differ)',
  );
});

test("no edit is offered that changes another node, deletes one, or breaks the parameter schema", async () => {
  const site = await withService(
    { mtu: { type: "integer", minimum: 1500 }, name: { type: "string" }, on: { type: "boolean" } },
    [
      { path: `${PORT}/mtu`, value: "${params.mtu}" },
      { path: `${PORT}/description`, value: "${params.name}" },
      { path: "/tenure-demo-system:system/contact", value: "${params.name}" },
      { path: "/tenure-demo-system:system/hostname", value: "one", when: "params.on" },
    ],
    { mtu: 9000, name: "a", on: true },
  );
  await set(site, "r1", `${PORT}/mtu`, "1400");
  await set(site, "r1", `${PORT}/description`, "b");
  await set(site, "r1", "/system/hostname", "two");
  const service = await site.service("s");
  expect([service.overrides?.length, service.fileEdits]).toEqual([3, undefined]);
});

test("deleted entries are removed from a list, last first, beside a value from a pool", async () => {
  const site = await withService(
    { vlans: { type: "array", items: { type: "object" } } },
    [
      { for: "v in params.vlans", path: "/tenure-demo-vlans:vlans/vlan[id='${v.id}']/name", value: "${v.name}" },
      { path: `/tenure-demo-vlans:vlans/vlan[id='\${allocate("ids")}']/name`, value: "pooled" },
    ],
    { vlans: [10, 20, 30].map((id) => ({ id, name: `v${id}` })) },
    { kind: "pool", name: "ids", range: { from: 100, to: 199 } },
  );
  for (const id of [10, 30]) await site.tenure("delete", "r1", `/vlans/vlan[id=${id}]`, "--record");
  await set(site, "r1", "/vlans/vlan[id=20]/name", "voice");
  expect(await edits(site)).toEqual({
    edits: [
      { field: "parameters.vlans[1].name", value: '"voice"' },
      { field: "parameters.vlans[2]" },
      { field: "parameters.vlans[0]" },
    ],
    remaining: 0,
  });
});

test("no edit names a secret parameter or changes a secret", async () => {
  const folder = testFolder();
  for (const name of ["true", "false"]) await writeFile(join(folder, name), `password-${name}`, { mode: 0o600 });
  const site = await withService(
    { token: { type: "string", writeOnly: true }, on: { type: "boolean" }, mtu: { type: "integer" } },
    [
      { path: `${PORT}/description`, value: "${params.token}" },
      { path: `${PORT}/enabled`, value: "${params.on}" },
      { path: `${PORT}/mtu`, value: "${params.mtu}" },
      { path: SECRET, value: { secretRef: `file:${folder}/true` }, when: "params.on" },
      { path: SECRET, value: { secretRef: `file:${folder}/false` }, when: "!params.on" },
    ],
    { token: "t", on: true, mtu: 9000 },
  );
  await set(site, "r1", `${PORT}/description`, "u");
  await set(site, "r1", `${PORT}/enabled`, "false");
  await set(site, "r1", `${PORT}/mtu`, "1400");
  expect(await edits(site)).toEqual({ edits: [{ field: "parameters.mtu", value: "1400" }], remaining: 2 });
});
