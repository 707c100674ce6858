/** Exported text is pasted into a blank simulated switch, line by line. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { loadableText } from "../../../../codec/cli/loadable-text.ts";
import { ShellDevice } from "../../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../../simulator/shell/shell-session.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { settingsOf } from "../../../support/cli/frr-goals.ts";
import { UNKNOWN_COMMANDS, blankSwitch, oldSwitch } from "../../../support/cli/replacements.ts";

test.each([
  ["ios", "cisco-ios-cli"],
  ["eos", "arista-eos-cli"],
])("a blank %s switch accepts every line, and then has the whole configuration", async (platform, profile) => {
  const { schema, read } = await cliModel(profile);
  // The simulator has no commands for certificates and boot markers.
  const old = new ShellDevice(platform, oldSwitch(platform).replace(/^(?:crypto pki[^]*?quit|boot-.*)\n/gmu, ""));
  const text = loadableText(dialectOf(schema), read(old.text()).roots);
  const blank = new ShellDevice(platform, blankSwitch(platform), { accepts: UNKNOWN_COMMANDS });
  const session = new ShellSession(blank, "admin", undefined);
  const answers = ["configure terminal", ...text.trimEnd().split("\n"), "end"].map(
    (row) => `${session.run(row)} <- ${row}`,
  );
  expect(answers.filter((answer) => /^% ?(?:Invalid|Incomplete|Ambiguous|Failed)/mu.test(answer))).toEqual([]);
  const present = new Set(settingsOf(blank.text()));
  expect(settingsOf(old.text()).filter((line) => !present.has(line))).toEqual([]);
});

test("a password is sent with the algorithm that IOS does not print", async () => {
  const { schema, read } = await cliModel("cisco-ios-cli");
  const text = loadableText(dialectOf(schema), read("enable secret 8 sha256 clear").roots);
  expect(text).toBe("enable algorithm-type sha256 secret clear\n");
});

test.each([
  ["fortinet-fortios-cli", "config a\n    edit 1\n        set b c\n    next\nend\n"],
  ["huawei-vrp-cli", "interface Vlanif1\n description a\n#\n"],
])("the blocks of %s are closed", async (profile, text) => {
  const { schema, read } = await cliModel(profile);
  expect(loadableText(dialectOf(schema), read(text).roots)).toContain(text);
});
