import { expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { BGP, EDGE_ROUTER, IPV4, typedDevice } from "../../support/cli/typed-device.ts";
import { valueOf } from "../../support/results.ts";

const OWN = `interface <name>
  ip pim drpriority {number} %name=priority
  ip nhrp {secret}
  isis <setting> {word}
router bgp <asn>
  neighbor <peer:peer>
    shutdown message {secret} %name=reason
router ospf
  area <id> %inline %name=zone
    range <prefix>
router rip %name=rip %block`;
const model = await cliModel("frr", [], [OWN]);

test.for([
  ["interface e\n ip pim drpriority 5", "interface[name='e']/priority"],
  ["interface e\n ip nhrp network-id 5", "interface[name='e']/ip-nhrp"],
  ["router bgp 1\n neighbor G shutdown message work", "router-bgp[asn='1']/neighbor[peer='G']/reason"],
  ["router ospf\n area 1 range 10.0.0.0/8", "router-ospf/zone[id='1']/range[prefix='10.0.0.0/8']"],
  ["router ospf\n area 1 stub", "router-ospf/zone[id='1']/line[text='stub']"],
  ["router rip\n version 2", "rip/line[text='version 2']"],
  ["interface e\n isis metric 5", "interface[name='e']/isis-metric"],
  ["router bgp 1\n neighbor G timers delayopen 5", "router-bgp[asn='1']/neighbor[peer='G']/timers-delayopen"],
])("an extending profile reads %j as %s", ([lines, path]) => {
  expect(itemsOf(model.read(lines)).map((item) => item.path)).toContain(`/tenure-cli:${path}`);
});

test("the secret of an extending profile stays out of a plan", () => {
  const { commands } = valueOf(model.plan("", "interface e\n ip nhrp network-id 5"));
  expect(commands.map((each) => each.trim())).toContain("ip nhrp (secret)");
});

test.for(["ip pim drpriority 5", "isis hello-multiplier 5"])("%j of an extending profile can be removed", (line) => {
  const device = typedDevice(model, `interface e\n description d\n ${line}`);
  expect(device.load(`interface e\n no ${line}`)).toEqual([`- interface e > ${line}`]);
});

const INSTANCE = "/router-bgp[asn='64496']";
const TABLE = `${INSTANCE}/address-family-ipv4-unicast/redistribute[source='table']`;
const TIMERS = `${INSTANCE}/neighbor[peer='192.0.2.1']/timers`;
const PORT = "/interface[name='e']";

test.for([
  [TABLE, "/options", "5 metric 3", `${IPV4} > redistribute table 5 metric 3`],
  ["/router-ospf/redistribute[source='ospf']", "/options", "2", "router ospf > redistribute ospf 2"],
  [TIMERS, "", "delayopen 5", `${BGP} > neighbor 192.0.2.1 timers delayopen 5`],
  [`${PORT}/ip-ospf-authentication`, "", "192.0.2.9", "interface e > ip ospf authentication 192.0.2.9"],
  [`${PORT}/ip-ospf-authentication-key`, "", "k 192.0.2.9", "interface e > ip ospf authentication-key k 192.0.2.9"],
  [
    `${INSTANCE}/address-family[afi='ipv4'][safi='vpn']/network[prefix='10.0.0.0/8']`,
    "/options",
    "rd 1:1 label 5",
    `${BGP} > address-family ipv4 vpn > network 10.0.0.0/8 rd 1:1 label 5`,
  ],
])("%s%s with %j stands for its line", ([path, leaf, value, line]) => {
  const device = typedDevice(model, EDGE_ROUTER);
  const original = device.text();
  expect(device.put({ s: [{ path, value: leaf === "" ? value : { options: value } }] })).toContain(`+ ${line}`);
  const changed = device.text();
  // The line would be a second one if it were stored at the given path.
  expect(device.put({ t: line.split(" > ").join("\n") })).toEqual([]);
  expect(device.text()).toBe(changed);
  device.remove("t");
  expect(device.remove("s")).toContain(`- ${line}`);
  device.edit({ kind: "set", path: path + leaf, value });
  expect(device.text()).toBe(changed);
  device.edit({ kind: "delete", path });
  expect(device.text()).toBe(original);
});

test("an absent entry covers the list that took its lines", () => {
  const device = typedDevice(model, EDGE_ROUTER);
  device.load(`${BGP}\n redistribute table 5\n redistribute static`);
  expect(device.put({ s: [{ path: TABLE, absent: true }] })).toEqual([`- ${IPV4} > redistribute table 5`]);
});

test("a path with a line of its own deletes only that line", () => {
  const device = typedDevice(model, EDGE_ROUTER);
  device.load(`${BGP}\n neighbor 192.0.2.1 timers 3 9\n neighbor 192.0.2.1 timers delayopen 5`);
  expect(device.edit({ kind: "delete", path: TIMERS })).toEqual([`- ${BGP} > neighbor 192.0.2.1 timers 3 9`]);
});
