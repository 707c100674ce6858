/** `onRemove: delete-object` through the server. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { readModules } from "../../simulator/simulator-config.ts";
import { DirectoryLab } from "../support/directory-lab.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "in-process", skipsPauses: true });
});
afterAll(() => site.stop());

const part = (name: string, content: string): string =>
  `<${name} xmlns="http://yang.juniper.net/junos-qfx/conf/${name}">${content}</${name}>`;
const unitXml = (id: number, address: string): string =>
  `<unit><name>${id}</name><description>customer</description><family><inet><address><name>${address}</name></address></inet></family></unit>`;

/** Tenure connects to the address of irb.70. */
async function labWith(name: string) {
  const units = unitXml(50, "10.50.0.1/24") + unitXml(60, "10.60.0.1/24") + unitXml(70, "127.0.0.1/8");
  const content =
    part("interfaces", `<interface><name>irb</name>${units}</interface>`) +
    part(
      "routing-instances",
      "<instance><name>acme</name><instance-type>virtual-router</instance-type><interface><name>irb.50</name></interface></instance>",
    );
  const initialConfigXml = `<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">${content}</configuration>`;
  const [device] = await site.imported([name], { modules: await readModules(ciSet("junos").paths), initialConfigXml });
  const document = (kind: string, service: string, spec: object): object => {
    return { kind, name: `${name}-${service}`, targets: [name], onRemove: "delete-object", spec };
  };
  return { lab: new DirectoryLab(site, name), device, document, running: () => device.configXml("running") };
}

test("export, refresh, rename and revert keep the setting, and a prune then deletes the objects", async () => {
  const { lab, document, running } = await labWith("pe1");
  const vrf = document("VRF", "acme", { name: "acme" });
  const unit = document("Interface", "irb50", { name: "irb.50", vrf: "acme", ipv4: ["10.50.0.1/24"] });
  await lab.write("other.yaml", document("Interface", "irb60", { name: "irb.60" }));
  await lab.write("acme.yaml", { ...vrf, onRemove: undefined }, unit);
  await lab.put("--adopt");
  await lab.write("acme.yaml", vrf, unit);
  expect(await lab.put()).toMatchObject({ operations: 0, text: expect.stringContaining("onRemove delete-object") });

  await lab.tenure(0, "service", "export", "pe1-acme", "--out", `${lab.path}-export`);
  expect((await lab.plan("service", "put", `${lab.path}-export`)).text).not.toContain("onRemove");
  expect(await lab.tenure(0, "service", "refresh", "pe1-acme")).not.toContain("onRemove");
  await lab.write("acme.yaml", { ...vrf, name: "pe1-vrf", renamedFrom: "pe1-acme" }, unit);
  await lab.put();

  const before = running();
  await lab.delete("acme.yaml");
  const { plan, text } = await lab.put();
  expect(text).toMatch(/also deletes .*unit 50 description/u);
  expect(text).toContain("Warning: pe1: VRF acme is removed.\n");
  expect(text).toContain("Warning: pe1: interface irb.50 is removed.\n");
  expect(text).toContain("Warning: pe1: this change may cut management access.\n");
  expect(running()).not.toMatch(/acme|10\.50|<name>50/u);
  expect(running()).toContain("10.60.0.1");
  await lab.apply("plan", "revert", plan);
  expect(running().length).toBe(before.length);
  expect(await lab.tenure(0, "service", "show", "pe1-vrf")).toContain("\nonRemove delete-object\n");
  await lab.tenure(0, "check");
});

test("service remove and impact honour the setting, and spare management access", async () => {
  const { lab, document, running } = await labWith("pe2");
  const management = document("Interface", "irb70", { name: "irb.70", description: "customer" });
  await lab.write("all.yaml", document("Interface", "irb60", { name: "irb.60" }), management);
  await lab.put("--adopt");
  const { removal } = JSON.parse(await lab.tenure(0, "impact", "--service", "pe2-irb60", "--json"));
  expect(removal).toMatchObject([{ deleted: [expect.stringMatching(/unit\[name='60'\]$/u)], kept: [] }]);
  await lab.apply("service", "remove", "pe2-irb60");
  expect(running()).not.toContain("10.60.0.1");

  const kept = await lab.apply("service", "remove", "pe2-irb70");
  expect(kept.operations).toBe(0);
  expect(kept.text).toMatch(/irb\.70 stays with its settings, because Tenure's\s+management\s+access/u);
  await lab.tenure(0, "check");
});

test("a plan warns of the effects on a device that it could not read", async () => {
  const { lab, device, document } = await labWith("pe3");
  const other = await labWith("pe4");
  const path = "/configuration/firewall/family/inet/filter[name='edge']/term[name='last']";
  const term = (then: object): object => {
    return { kind: "Native", name: "pe3-term", targets: ["pe3"], spec: { subtrees: [{ path, value: { then } }] } };
  };
  await lab.write("all.yaml", term({ discard: {} }), document("Interface", "irb60", { name: "irb.60" }));
  await lab.put();
  await device.setNetwork("unreachable");
  await lab.write("all.yaml", term({ count: "seen" }), other.document("Interface", "irb60", { name: "irb.60" }));
  const { header } = await lab.plan("service", "put", lab.path, "--prune", "--policy", "per-device");
  expect(header.notices).toContainEqual(expect.stringMatching(/^pe3, in desired state: delete .*unit 60/u));
  expect(header.notices?.slice(0, 2)).toEqual([
    "pe3, in desired state: interface irb.60 is removed.",
    "pe3, in desired state: term last of ACL edge will have no final action, so matching packets may be accepted.",
  ]);
});
