/** The writer sends the listed commands or nothing, under each commit mechanism. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { cliProvider } from "../../../providers/cli/cli-provider.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { cliModel } from "../../support/cli/dialects.ts";

const TIMER = { seconds: 120, id: "one" };
const [A, B, C] = ["a", "b", "c"].map((server) => `ntp server ${server}`);

describe.for([
  ["IOS", "ios", "hostname r1", undefined],
  ["IOS with archive", "ios", "archive\n path flash:backup", TIMER],
  ["EOS", "eos", "hostname r1", TIMER],
])("%s", ([, platform, config, timer]) => {
  let shell, connection, writer, change;

  beforeAll(async () => {
    const model = await cliModel(platform === "ios" ? "cisco-ios-cli" : "arista-eos-cli");
    shell = await ShellSimulator.start({ platform, config, user: { name: "lab", password: "lab" } });
    connection = await cliProvider.connect({
      endpoint: { kind: "ssh", host: "127.0.0.1", port: shell.port, hostKey: { kind: "accept-new" } },
      credentials: { username: "lab", proof: { kind: "password", password: "lab" } },
      profile: model.profile,
      signal: new AbortController().signal,
      deadline: Infinity,
    });
    writer = connection.writer(model.profile);
    const base = await connection.readConfig(model.schema);
    change = { id: "one", base, operations: model.operations(model.read(""), model.read(`${A}\n${B}`)) };
  });
  afterAll(() => Promise.all([connection?.close(), shell?.stop()]));

  test.for([
    ["is empty", [], "after the last line"],
    ["lacks a command", [A], "after the last line"],
    ["has one more", [A, B, C], `at line 3 ("${C}")`],
    ["has another order", [B, A], "at line 1"],
    ["has a secret in another command", [A, "logging host secret k:0123456789ab"], "at line 2"],
  ])("gets nothing if the list %s", async ([, commands, says]) => {
    shell.log.length = 0;
    await expect(writer.commit({ ...change, commands }, timer)).rejects.toThrow(says);
    expect(shell.log).toEqual([]);
  });

  test("gets a list that agrees", async () => {
    await writer.commit({ ...change, commands: [A, B] }, timer);
    expect(shell.log.filter((line) => line.startsWith("ntp"))).toEqual([A, B]);
  });
});
