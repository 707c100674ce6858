import { expect, test } from "vitest";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";
import { valueOf } from "../../../support/results.ts";

const model = await cliModel("cisco-ios-cli");

test.for([
  ["interface FastEthernet0/1", "small-frame violation-rate 500", "no small-frame violation-rate 500"],
  ["interface Vlan10", "ip igmp query-interval 125", "no ip igmp query-interval"],
  ["line vty 0 4\n access-class 10 in", "access-class 20 out", "no access-class 20 out"],
  ["telemetry ietf subscription 7", "update-policy periodic 500", "no update-policy periodic 500"],
])("below %j, %s is set and removed alone", ([block, line, removal]) => {
  const device = typedDevice(model, block);
  expect(device.load(`${block}\n ${line}`)).toHaveLength(1);
  const { commands, unsure } = valueOf(model.plan(device.text(), block));
  expect(unsure).toEqual([]);
  expect(commands.slice(1, -1)).toEqual([` ${removal}`]);
});

test("a trap type that the device prints alone is not expanded, and its negation is refused", () => {
  const line = "snmp-server enable traps envmon";
  const device = typedDevice(model, line);
  expect(device.load(line)).toEqual([]);
  expect(() => device.load(`no ${line}`)).toThrow("without its notifications");
});

test.for(["vacant-message", "refuse-message"])("the text of a %s does not end its terminal line", (command) => {
  const config = `line vty 0 4\n ${command} ^C\n****\nhostname unknown\n****\n^C\n transport input ssh`;
  const tree = model.read(config);
  expect(tree.roots.size).toBe(1);
  expect(model.print(tree)).toContain("^C\n****\nhostname unknown\n****\n^C");
  const { commands } = valueOf(model.plan(config, config.replace("ssh", "none")));
  expect(commands).toEqual(["line vty 0 4", " transport input none", "exit"]);
});
