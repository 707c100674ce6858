/** Replays the trace of a `tenure device test --port` against the CLI provider and the profile's predictions. */
import { deepStrictEqual, notStrictEqual, strictEqual } from "node:assert/strict";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { predict } from "../../../codec/cli/predict/predict.ts";
import { stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { prepare } from "../../../providers/cli/login.ts";
import { cliWriter, mechanismOf } from "../../../providers/cli/write/cli-writer.ts";
import { sendCommand } from "../../../providers/cli/write/send-command.ts";
import { sessionCommands } from "../../../providers/cli/write/session-commands.ts";
import { digestOfParts } from "../../../providers/read.ts";
import { cliModel } from "./dialects.ts";
import { settingsOf } from "./frr-goals.ts";
import { scriptedShell } from "./scripted-shell.ts";
import { exchangesOf } from "../../../simulator/trace/playback.ts";

const SESSION_NAME = /tenure-[\da-f]{12}/gu;
const ENTER = /^configure (?:terminal|session \S+$)/u;
const LEAVE = /^(?:end|commit)\b/u;
const CONFIRM = /^configure (?:confirm|session \S+ commit)$/u;
const CANCEL = /^configure (?:revert now|session \S+ abort)$/u;

/** Throws where Tenure would send another command, misread a reply or predict other lines. Returns what it replayed. */
export async function replayWrites({ sessions }) {
  const replay = new Replay(await cliModel(sessions.at(-1).profile));
  for (const session of sessions) await replay.session(exchangesOf(session).map(shellExchange));
  return replay.events;
}

function shellExchange({ request, replies: [reply = ""] }) {
  const end = reply.lastIndexOf("\n") + 1;
  return { command: request, output: reply.slice(0, end), prompt: reply.slice(end) || undefined };
}

class Replay {
  events = [];
  #model;
  #exchanges = [];
  #at = 0;
  #shell;
  #mechanism;
  #timerId;
  #config = "";
  /** The lines that the next read must show. */
  #predicted;

  constructor(model) {
    this.#model = model;
  }

  async session([, ...exchanges]) {
    const { profile } = this.#model;
    this.#exchanges = exchanges;
    this.#at = 0;
    this.#shell = scriptedShell(profile, (line) => this.#answer(line));
    if (exchanges[0]?.command === "enable") this.#shell.prompt = "sw>";
    await prepare(this.#shell, { profile, credentials: { enable: exchanges[1]?.command } });
    this.#mechanism = await mechanismOf(this.#shell, profile.shell);
    while (this.#at < exchanges.length) await this.#step(exchanges[this.#at]);
  }

  /** The recorded name of an EOS session serves as its id, from which the provider derives another name. */
  #answer(line) {
    const { command, output, prompt } = this.#exchanges[this.#at] ?? {};
    const general = (text) => text?.replace(SESSION_NAME, "NAME").replace(/timer [\d:]+$/u, "timer");
    strictEqual(general(line), general(command));
    this.#at += 1;
    if (prompt === undefined) return null;
    return `${line}\n${output.replace(SESSION_NAME, (name) => `tenure-${digestOfParts([name]).slice(0, 12)}`)}${prompt}`;
  }

  async #step({ command, output }) {
    const { show, save } = this.#shell.rules;
    if (ENTER.test(command)) await this.#write(command);
    else if (CONFIRM.test(command)) await this.#settle("confirm");
    else if (CANCEL.test(command)) await this.#settle("cancel");
    else if (command === save.command) await this.#save();
    else {
      if (command === show) this.#read(output);
      this.#at += 1;
    }
  }

  async #write(enter) {
    const end = this.#exchanges.findIndex(({ command }, at) => at > this.#at && LEAVE.test(command));
    const isTimed = `${enter} ${this.#exchanges[end]?.command}`.includes(" timer ");
    this.#timerId = enter.match(SESSION_NAME)?.[0];
    const timer = isTimed ? { seconds: 60, id: this.#timerId, onStart: (id) => (this.#timerId = id) } : undefined;
    const modes = [await this.#mechanism.begin(timer)];
    const sent = [];
    while (this.#at < end) {
      const text = this.#exchanges[this.#at].command;
      const mode = { interface: "enters", exit: "leaves" }[text.split(" ")[0]];
      const { kind, output } = await sendCommand(this.#shell, { text, shown: text, mode, changes: [] }, modes);
      strictEqual(kind, "accepted", `"${text}": ${output}`);
      sent.push(text);
    }
    await this.#mechanism.finish(timer);
    this.#predicted = this.#linesAfter(sent);
    this.events.push(isTimed ? "timed write" : "write");
  }

  /** Only those of the port: a trace has other VLANs in the reply to another command. */
  #linesAfter(commands) {
    const { schema, read, print } = this.#model;
    const tree = read(this.#config, true);
    let state = stateOf(tree);
    for (const command of commands) {
      const prediction = predict(dialectOf(schema), state, command);
      notStrictEqual(prediction.kind, "refused", `"${command}": ${prediction.reason}`);
      state = prediction.state;
    }
    return settingsOf(print(treeOf(state))).filter((line) => line.startsWith("interface "));
  }

  #read(output) {
    this.#config = output;
    if (this.#predicted === undefined) return;
    deepStrictEqual(this.#linesAfter([]), this.#predicted);
    this.#predicted = undefined;
    this.events.push("as predicted");
  }

  /** The provider first asks for the timers, so the replay goes back to that command. */
  async #settle(verb) {
    const { rules } = this.#shell;
    const { timers, timersJson = timers } = sessionCommands(rules.write, rules);
    this.#at = this.#exchanges.slice(0, this.#at).findLastIndex(({ command }) => command === timersJson);
    strictEqual((await this.#mechanism.confirmedCommit[verb](this.#timerId)).kind, "done");
    this.events.push(verb);
  }

  async #save() {
    await cliWriter(this.#shell, this.#model.profile, { requireIdle: () => Promise.resolve() }).saving.save();
    this.events.push("save");
  }
}
