/** `tenure search vlan 20` finds each port of the VLAN, or says that it cannot tell. */
import { afterAll, describe, expect, test } from "vitest";
import { exampleNetwork } from "../../client/cli/simulate/example-network.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { switchSite } from "../support/cli/switch-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

const iosPort = (number: number, ...lines: string[]) => [`interface GigabitEthernet0/${number}`, ...lines].join("\n ");
const TRUNK = "switchport mode trunk";
const IOS = [
  "vlan 10,20",
  iosPort(1, TRUNK, "switchport trunk allowed vlan 10-30"),
  iosPort(2, TRUNK, "switchport trunk allowed vlan 10,120"),
  iosPort(3, TRUNK),
  iosPort(4, "switchport mode access", "switchport access vlan 20"),
  iosPort(5, "switchport mode access"),
  "interface Vlan20\n description voice",
];
await added("ios", IOS.join("\n"));
await added("dynamic", iosPort(1, "switchport mode dynamic desirable"));

const [{ settings, configXml }] = exampleNetwork(1);
const modules = await readModules(settings.modules);
await site.imported(["listed"], { modules, initialConfigXml: configXml });
const withRanges = (text: string) =>
  text.replace(/(trunk-vlans \{) (type .*?\})/u, "$1 type union { $2 type string; }");
await site.imported(["ranged"], {
  modules: modules.map(({ name, text }) => ({ name, text: withRanges(text) })),
  initialConfigXml: configXml.replace("vlans>20<", "vlans>15..25<"),
});

const [yang] = ciSet("junos").paths;
const JUNOS = `set vlans voice vlan-id 20
set vlans staff vlan-id 10
set interfaces ge-0/0/1 unit 0 family ethernet-switching interface-mode access
set interfaces ge-0/0/1 unit 0 family ethernet-switching vlan members voice
set interfaces ge-0/0/2 unit 0 family ethernet-switching interface-mode access
set interfaces ge-0/0/2 unit 0 family ethernet-switching vlan members staff`;
await site.imported(["junos"], {
  modules: await readModules([yang]),
  initialConfigXml: await cli.ok(`convert --yang ${yang} --to xml --envelope data @`, JUNOS),
  family: "juniper-junos",
  recorded: true,
});

describe.for(["", " --running"])("search%s", (option) => {
  const search = (words: string) => cli.tenure(`search ${words}${option}`);

  test.for([
    ["ios", 20, ["GigabitEthernet0/1", "GigabitEthernet0/3", "GigabitEthernet0/4", "Vlan20"]],
    ["ios", 1, ["GigabitEthernet0/3", "GigabitEthernet0/5"]],
    ["listed", 20, ["Ethernet1"]],
    ["ranged", 20, ["Ethernet1"]],
    ["ranged", 26, []],
    ["junos", 20, ["ge-0/0/1"]],
  ])("on %s, VLAN %i has the ports %j", async ([device, vlan, ports]) => {
    const { out, text } = await search(`vlan ${vlan} --devices ${device}`);
    const found = Array.from(out.matchAll(/^\S+ .*?\binterface (\S+)/gmu), ([, name]) => name);
    expect(found.sort(), text).toEqual(ports);
    expect(text).not.toMatch(/Warning|in part/u);
  });

  test("a port whose VLANs are unknown makes the answer partial", async () => {
    const { text } = await search("vlan 20 --devices dynamic");
    expect(text).toContain("1 only in part");
    expect(text).toContain("dynamic: more ports may carry VLAN 20: GigabitEthernet0/1 (");
  });
});

test.for(["20", "allowed vlan 20", "Vlan20"])("the text %s leads to the search for its VLAN", async (words) => {
  expect((await cli.tenure(`search ${words}`)).text).toContain("tenure search vlan 20");
});
