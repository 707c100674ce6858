/** A command that meets one of the profile's `busy` errors is repeated, but only where that is safe. */
import { expect, onTestFinished, test } from "vitest";
import { cliProvider } from "../../../providers/cli/cli-provider.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { cliModel } from "../../support/cli/dialects.ts";

const BUSY = "Try later";
const [A, B] = ["ntp server a", "ntp server b"];
const LOOPBACK = "interface Loopback1";

/** `write` adds the lines to a router whose profile has these further `shell` rules. */
async function router({ lines = [A, B], rules = {} } = {}) {
  const model = await cliModel("cisco-ios-cli");
  const profile = { ...model.profile, shell: { ...model.profile.shell, busy: [`^${BUSY}$`], ...rules } };
  const user = { name: "lab", password: "lab" };
  const shell = await ShellSimulator.start({ platform: "ios", config: "hostname r1", user });
  onTestFinished(() => shell.stop());
  const connection = await cliProvider.connect({
    endpoint: { kind: "ssh", host: "127.0.0.1", port: shell.port, hostKey: { kind: "accept-new" } },
    credentials: { username: "lab", proof: { kind: "password", password: "lab" } },
    profile,
    signal: new AbortController().signal,
    deadline: Infinity,
  });
  onTestFinished(() => connection.close());
  const base = await connection.readConfig(model.schema);
  const operations = model.operations(model.read(""), model.read(lines.join("\n")));
  return {
    shell,
    write: (more = {}) => connection.writer(profile).commit({ id: "one", base, operations, ...more }),
    sent: () => shell.log.filter((line) => lines.includes(line)),
  };
}

function busyAt(command, times) {
  let met = 0;
  return (line, run) => (line === command && met++ < times ? BUSY : run());
}

test.for([
  ["a write", {}],
  ["an undo", { undo: { refused: [], spared: [] } }],
])("%s repeats the command until the device takes it", async ([, more]) => {
  const { shell, write, sent } = await router();
  shell.fault = busyAt(A, 2);
  expect(await write(more)).toEqual({ warnings: [] });
  expect(sent()).toEqual([A, A, A, B]);
});

test("a write stops after the third repeat", async () => {
  const { shell, write, sent } = await router();
  shell.fault = busyAt(A, Infinity);
  await expect(write()).rejects.toThrow(`answered "${A}" with: ${BUSY}`);
  expect(sent()).toEqual([A, A, A, A]);
});

test("a command is not repeated from another mode", async () => {
  const { shell, write, sent } = await router({ lines: [LOOPBACK] });
  shell.fault = (line, run) => (line === LOOPBACK ? `${run()}${BUSY}` : run());
  await expect(write()).rejects.toThrow(BUSY);
  expect(sent()).toEqual([LOOPBACK]);
});

test("a commit command that meets the error has failed", async () => {
  const { shell, write } = await router({ rules: { write: "terminal", commands: { commit: "commit" } } });
  shell.fault = busyAt("commit", 1);
  await expect(write()).rejects.toThrow(`answered "commit" with: ${BUSY}`);
});
