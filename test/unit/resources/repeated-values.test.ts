/** The native settings that a copy of a document must not repeat. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { documentText } from "../../../services/discovery/document-text.ts";
import { cliLab } from "../../support/resources/cli-lab.ts";
import { emptyLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";

const ESI = "00:11:22:33:44:55:66:77:88:99";

async function refusals(lab: ResourceLab, ...documents: object[]): Promise<string> {
  lab.isGuarded = true;
  return (await lab.refusals(documents)).map(({ message }) => message).join("\n");
}

const port = (number: number, esi: string) =>
  resource(
    "Interface",
    `port${number}`,
    { name: `et-0/0/${number}` },
    { native: { junos: { "esi/identifier": esi } } },
  );

test("an ESI is unique on a device, but one that the device repeats is adopted", async () => {
  const lab = await emptyLab("junos");
  await lab.put([port(1, ESI)]);
  expect(await refusals(lab, port(2, ESI))).toMatch(/the ESI 00:11:\S+ is already used by .*et-0\/0\/1/u);
  expect(await refusals(lab, port(2, ESI.replace("99", "98")))).toBe("");
  expect(await refusals(lab, port(2, ESI), port(1, ESI.replace("99", "98")))).toBe("");
  await lab.configure({ "/configuration/interfaces/interface[name='et-0/0/2']/esi/identifier": ESI });
  expect(await refusals(lab, port(2, ESI))).toBe("");
});

test("a VRRP address is unique in a VRF", async () => {
  const gateway = (number: number, vrf?: string) => {
    const address = `10.0.${number}.2/24`;
    const path = `unit[name='0']/family/inet/address[name='${address}']/vrrp-group[name='1']`;
    const spec = { name: `et-0/0/${number}`, ipv4: [address], ...(vrf && { vrf }) };
    return resource("Interface", `port${number}`, spec, {
      native: { junos: { [path]: { "virtual-address": ["10.0.1.1"] } } },
    });
  };
  const lab = await emptyLab("junos");
  await lab.put([gateway(1), resource("VRF", "red", { name: "red" })]);
  expect(await refusals(lab, gateway(2))).toContain("the virtual address 10.0.1.1 is already used");
  expect(await refusals(lab, gateway(2, "red"))).toBe("");
});

test.for([
  ["ios", "ip address 10.0.1.2 255.255.255.0\n standby 1 ip 10.0.1.1", "virtual address"],
  ["ios", "ip address 10.0.1.2 255.255.255.0\n vrrp 1 ip 10.0.1.1", "virtual address"],
  ["ios", "ip address 10.0.1.2 255.255.255.0\n glbp 1 ip 10.0.1.1", "virtual address"],
  ["ios", "ip address 10.0.1.2 255.255.255.0\n standby version 2\n standby 1 ipv6 2001:DB8::1/64", "virtual address"],
  ["eos", "ip address 10.0.1.2/24\n vrrp 1 ipv4 10.0.1.1", "virtual address"],
  ["eos", "ip address 10.0.1.2/24\n evpn ethernet-segment\n  identifier 0011:2233:4455:6677:8899", "ESI"],
] as const)("%s: the copy of a discovered interface with %j is refused", async ([platform, lines, noun]) => {
  const { lab } = await cliLab(platform, `interface Vlan1\n ${lines}`);
  const { proved } = await lab.discover({ kinds: ["Interface"] });
  const document = parse(documentText(proved[0]!, "original", ["r1"]));
  expect(await refusals(lab, document)).toBe("");
  const copy = { ...document, name: "copy", spec: { ...document.spec, name: "Vlan2", ipv4: ["10.0.2.2/24"] } };
  expect(await refusals(lab, copy)).toContain(`the ${noun} `);
});
