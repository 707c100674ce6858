import { expect, test } from "vitest";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";
import { valueOf } from "../../../support/results.ts";

const model = await cliModel("cisco-ios-cli");
const PORT = "interface GigabitEthernet1/0/1";
const SOURCE = "monitor session 1 source interface";
const POLICY = "policy-map type control subscriber P\n event session-started match-all\n  10 class always do-all";
const EIGRP = "router eigrp A\n address-family ipv4 unicast autonomous-system 1\n  af-interface default";

function commandsOf(config, text) {
  const device = typedDevice(model, config);
  device.load(text);
  const { commands, unsure } = valueOf(model.plan(config, device.text()));
  expect(unsure).toEqual([]);
  return commands.map((command) => command.trim()).filter((command) => !command.startsWith("exit"));
}

test.for([
  ["template T", "mab", "source template T"],
  ["device-tracking policy D", "tracking enable", "device-tracking attach-policy D"],
  ["flow monitor M", "record netflow-original", "ip flow monitor M input"],
  ["zone security Z", "description Users", "zone-member security Z"],
])("%s is complete before a port uses it", ([block, setting, use]) => {
  const commands = commandsOf(PORT, `${PORT}\n ${use}\n${block}\n ${setting}`);
  expect(commands).toEqual([block, setting, PORT, use]);
});

test("a mirrored port gets its short name", () => {
  expect(commandsOf(PORT, `${SOURCE} GigabitEthernet1/0/1 both`)).toEqual([`${SOURCE} Gi1/0/1`]);
});

test("an action of a control policy is replaced by its number", () => {
  const commands = commandsOf(`${POLICY}\n   10 authorize`, `${POLICY}\n   10 terminate mab`);
  expect(commands.slice(3)).toEqual(["no 10", "10 terminate mab"]);
});

test("a class that follows an action without indentation is no action", () => {
  const lines = [...POLICY.split(/\n +/u), "10 authorize", "20 class X do-all", "10 terminate mab"];
  expect(commandsOf(PORT, lines.join("\n"))).toEqual(lines);
});

test("a new boot image is named before the old one is removed", () => {
  const commands = commandsOf("boot system flash:a.bin", "no boot system flash:a.bin\nboot system flash:b.bin");
  expect(commands).toEqual(["boot system flash:b.bin", "no boot system flash:a.bin"]);
});

test("a firewall policy leaves its default class to the device", () => {
  const lines = ["policy-map type inspect P", "class type inspect C", "inspect"];
  expect(commandsOf("class-map type inspect match-any C", lines.join("\n"))).toEqual(lines);
});

test("an EIGRP password is redacted", () => {
  const plan = model.plan(`${EIGRP}\n   bfd`, `${EIGRP}\n   bfd\n   authentication mode hmac-sha-256 s3cret`);
  expect(valueOf(plan).commands.join("\n")).toContain("hmac-sha-256 (secret)");
});
