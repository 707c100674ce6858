/** A ticket on a simulated switch, without a server or SSH: typed text, plan, commands, verification and revert. */
import { deepStrictEqual, ok } from "node:assert/strict";
import { Duplex } from "node:stream";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { formatDiagnostic } from "../../../model/diagnostic.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { plannedCommands } from "../../../plan/cli/planned-commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { readRunning } from "../../../providers/cli/read-running.ts";
import { Shell, matchesAny, rowsOf } from "../../../providers/cli/shell.ts";
import { ShellDevice } from "../../../simulator/shell/shell-device.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";
import { cliModel, withSentences } from "./dialects.ts";
import { settingsOf } from "./frr-goals.ts";
import { typedDevice } from "./typed-device.ts";

export const IOS = ["ios-15", "ios-xe-17"];
export const EOS = ["eos-4.28", "eos-4.35"];

const models = {};

/**
 * Throws if the plan is refused or needs an option for unmatched lines, or if the device rejects a command, differs from
 * the plan, or is not restored by the revert. `changes` is the device's own difference, as `+ BLOCK > LINE`.
 */
export async function runTicket(release, config, text) {
  const platform = release.slice(0, 3);
  models[platform] ??= await cliModel(platform === "ios" ? "cisco-ios-cli" : "arista-eos-cli");
  const model = models[platform];
  const device = new ShellDevice(platform, config, { release });
  const shell = await openShell(device, model.profile);
  const settings = () => settingsOf(device.fullText?.() ?? device.text());
  const before = settings();
  const imported = await readTree(model, shell);
  const desired = typedDevice(model, model.print(imported));
  const { written } = desired.compile(text);
  desired.load(text);
  const plan = await reach(model, shell, model.read(desired.text()), written);
  const after = settings();
  const revert = await reach(model, shell, imported);
  deepStrictEqual(difference(before, settings()), []);
  return { ...plan, changes: difference(before, after), revert: revert.commands };
}

export function difference(before, after) {
  const only = (sign, own, other) => own.filter((line) => !other.includes(line)).map((line) => `${sign} ${line}`);
  return [...only("-", before, after), ...only("+", after, before)];
}

async function reach(model, shell, goal, written) {
  const running = await readTree(model, shell);
  const expected = applyOperations(running, model.operations(running, goal));
  const plan = plannedCommands(running, expected, { written });
  ok(plan.kind === "ok", plan.diagnostics?.map(formatDiagnostic).join("\n"));
  deepStrictEqual(plan.value.unsure, []);
  const { commands } = commandsBetween(dialectOf(model.schema), running, expected, plan.value).value;
  const listed = `after:\n${plan.value.commands.join("\n")}`;
  for (const row of ["configure terminal", ...commands.flatMap(({ text }) => text.split("\n")), "end"]) {
    const output = await shell.run(row, { until: (line) => line === "" || shell.isPrompt(line) });
    ok(!rowsOf(output).some((each) => matchesAny(shell.rules.errors, each)), `"${row}": ${output}${listed}`);
  }
  await shell.runAndLearn("terminal length 0");
  const linesOf = (tree) => settingsOf(model.print(tree));
  const unexpected = difference(linesOf(expected), linesOf(await readTree(model, shell)));
  ok(unexpected.length === 0, `the device differs from the plan:\n${unexpected.join("\n")}\n${listed}`);
  const moves = model.operations(await readTree(model, shell), expected).filter(({ op }) => op === "move");
  ok(moves.length === 0, `the device has lines in another order ${listed}`);
  return withSentences(plan.value);
}

export async function readTree({ schema }, shell) {
  return (await readRunning(shell, shell.rules, schema)).parse().tree;
}

export async function openShell(device, profile) {
  const session = new ShellSession(device, "lab", undefined);
  const stream = new Duplex({
    read() {},
    write(bytes, _, done) {
      const line = String(bytes).slice(0, -1);
      const rows = [line, ...[session.run(line), session.prompt].filter(Boolean)];
      const isInText = session.prompt === "" && !rows.at(-1).endsWith("]");
      this.push(device.reachable === false ? null : rows.join("\n") + (isInText ? "\n" : ""));
      done();
    },
  });
  const { signal } = new AbortController();
  const timeouts = replyTimeouts(profile);
  const shell = new Shell(stream, { target: "switch", signal, deadline: Infinity, timeouts, rules: profile.shell });
  await shell.runAndLearn("terminal length 0");
  return shell;
}
