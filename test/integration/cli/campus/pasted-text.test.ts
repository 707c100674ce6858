import { describe, expect, test } from "vitest";
import { interfacesInRange } from "../../../../codec/cli/grammar/interface-names.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";

const ios = await cliModel("cisco-ios-cli");
const eos = await cliModel("arista-eos-cli");
const PORT = "interface GigabitEthernet1/0/";
const ports = (start) => [1, 2, 3].map((number) => `${start}${number}\n description old\n`).join("");
const CONFIG = `${ports(PORT)}interface Vlan1\n no ip redirects\nline vty 0 4\nline vty 5 15`;
const shut = (start, numbers) => numbers.map((number) => `+ ${start}${number} > shutdown`);

test.for([
  ["Gi1/0/1 - 2, Te 1/1/1", "Gi1/0/1 Gi1/0/2 Te1/1/1"],
  ["gi0/1-gi0/2", "gi0/1 gi0/2"],
  ["port-channel 1 -2", "port-channel1 port-channel2"],
  ["Et1-2,2,7", "Et1 Et2 Et7"],
  ["Et3/1,3/5", "Et3/1 Et3/5"],
  ...["Et3/1,5", "Et2-1", "Et1 2", "Et1,", "1-2", "Gi1/0/1-2/0/1", "Vl1-99999999"].map((invalid) => [invalid, ""]),
])("the range %j has %j", ([range, names]) => {
  expect(interfacesInRange(range).join(" ")).toBe(names);
});

describe.for([
  ["load", (device, text) => device.load(text)],
  ["a service", (device, text) => device.put({ ports: text })],
])("%s", ([, change]) => {
  test.for([
    ["int gi 1/0/2\nshut", [2]],
    ["conf t\n!\ninterface range Gi1/0/1 - 2\nshutdown\nend\nwr", [1, 2]],
    ["login as: anna\nKeep out\n  or else\ns>en\nPassword:\ns#conf t\ns(config)#int g1/0/1\ns(config-if)#shut", [1]],
    ["s(config)#int g1/0/1\ns(config-if)#do sh vlan\nVLAN Name\n 10 users\ns(config-if)#shut", [1]],
    ["int ra g1/0/1-2\nint g1/0/3\nshut", [3]],
    ["s(config)#int ra g1/0/1,g1/0/3\ns(config-if-range)#shut\ns(config-if-range)#^Z\n%SYS-5-CONFIG_I: Done", [1, 3]],
  ])("reads %j on IOS", ([text, numbers]) => {
    expect(change(typedDevice(ios, CONFIG), text)).toEqual(shut(PORT, numbers));
  });

  test("reads a range in a session of EOS", () => {
    const device = typedDevice(eos, ports("interface Ethernet"));
    expect(change(device, "configure session a\nint e1,3\nshut\ncommit")).toEqual(shut("interface Ethernet", [1, 3]));
  });

  test("reads a prompt of EOS that names a supervisor and a range", () => {
    const device = typedDevice(eos, ports("interface Ethernet"));
    const text = "s(s1)(config)#int e1,3\ns(s1)(config-if-Et1,3)#shut";
    expect(change(device, text)).toEqual(shut("interface Ethernet", [1, 3]));
  });

  test("applies a range of vty lines to each printed group", () => {
    expect(change(typedDevice(ios, CONFIG), "line vty 0 15\n exec-timeout 5 0")).toEqual([
      "+ line vty 0 4 > exec-timeout 5 0",
      "+ line vty 5 15 > exec-timeout 5 0",
    ]);
  });

  test.for([
    ["interface range Gi1/0/3-1\n shutdown", "write a range such as"],
    ["int g1/0/1\n --More--   interface Gi1/0/2\n shutdown", "a pager's prompt"],
    ["s(config)#vlna 3\n% Invalid input detected at '^' marker.", "the device rejected"],
    ["line vty 0 9\n exec-timeout 5 0", "such as 0 4 or 0 15"],
    ["int g1/0/1\n shut ! for now", "it ends with a comment"],
  ])("refuses %j", ([text, remedy]) => {
    expect(() => change(typedDevice(ios, CONFIG), text)).toThrow(remedy);
  });
});

test.for([
  ["default int g1/0/2", `- ${PORT}2 > description old`],
  ["int g1/0/2\n default desc", `- ${PORT}2 > description old`],
  ["int vlan 1\n default ip redirects", "- interface Vlan1 > no ip redirects"],
])("%j returns to the default", ([text, change]) => {
  expect(typedDevice(ios, CONFIG).load(text)).toEqual([change]);
});
