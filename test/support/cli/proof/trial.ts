/** Compares a real router with the prediction, and with the goal of Tenure's own commands. */
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { predict } from "../../../../codec/cli/predict/predict.ts";
import { type CliState, stateOf, treeOf } from "../../../../codec/cli/predict/state.ts";
import type { DataTree } from "../../../../model/tree.ts";
import { commandsBetween } from "../../../../plan/cli/commands.ts";
import { type Mode, commandsIn } from "./subject.ts";
import type { TrialRouter } from "./trial-router.ts";

const REFUSAL = /(?:^|: )%(?! OSPF: Reference bandwidth| Echo mode works)/u;

/** The trials in one mode. Each starts from the mode's set-up. */
export class Trials {
  /** The patterns whose lines were set and removed. */
  readonly proved = new Set();
  readonly #router: TrialRouter;
  readonly #model;
  readonly #dialect;
  readonly #mode: Mode;
  #base: DataTree;
  #present: DataTree;
  #daemons: number;

  constructor(router: TrialRouter, model, mode: Mode) {
    this.#router = router;
    this.#model = model;
    this.#dialect = dialectOf(model.schema);
    this.#mode = mode;
  }

  async restart(): Promise<void> {
    await this.#router.restart();
    this.#daemons = (await this.#router.daemons()).length;
    await this.#router.configure(commandsIn(this.#mode.setup));
    await this.#router.configure(commandsIn(this.#mode.enter));
    this.#base = await this.#read();
  }

  /** Enters the mode, on the router and in the prediction. */
  async enter(): Promise<CliState> {
    const commands = commandsIn(this.#mode.enter);
    await this.#router.configure(commands);
    return commands.reduce((state, each) => predict(this.#dialect, state, each).state ?? state, stateOf(this.#base));
  }

  /**
   * Types each sequence, and lets Tenure remove its lines. Then Tenure writes each configuration that was seen,
   * one over the other. Returns the first difference.
   */
  async run(sequences: readonly (readonly string[])[]): Promise<string | undefined> {
    try {
      const seen = [];
      for (const commands of sequences) {
        seen.push(...(await this.#type(commands)));
        await this.#write(this.#base);
      }
      for (const goal of [...seen.reverse(), this.#base]) await this.#write(goal);
      return undefined;
    } catch (error) {
      await this.#recover();
      return error.message.replace(/\s+/gu, " ");
    }
  }

  async #recover(): Promise<void> {
    try {
      await this.#read();
      await this.#write(this.#base);
    } catch {
      // A daemon crashed, or Tenure cannot remove the line.
      await this.restart();
    }
  }

  async #type(commands: readonly string[]): Promise<readonly DataTree[]> {
    const seen = [];
    let state = await this.enter();
    for (const [at, command] of commands.entries()) {
      const prediction = predict(this.#dialect, state, command);
      // The profile refuses these on purpose.
      if (prediction.remedy?.includes("crashes")) continue;
      const answer = await this.#router.send(command);
      if (prediction.kind === "accepted") state = prediction.state;
      seen.push(await this.#read([command]));
      const problem = this.#mismatch(prediction, state, answer === "" && !command.startsWith("no "));
      if (problem !== "") throw new Error(`typed "${commands.slice(0, at + 1).join("; ")}": ${problem} ${answer}`);
      for (const { pattern } of prediction.changes ?? []) this.proved.add(pattern);
    }
    return seen;
  }

  /** A command needs a pattern if it changes something, or if the router takes it as a setting. */
  #mismatch(prediction, state: CliState, isSetting: boolean): string {
    const difference = this.#difference(treeOf(state));
    if (prediction.kind === "unknown") return isSetting || difference !== "" ? `no pattern ${difference}` : "";
    if (difference === "" || prediction.kind === "accepted") return difference;
    return `${difference}, but a refusal was predicted (${prediction.reason})`;
  }

  async #write(goal: DataTree): Promise<void> {
    const change = this.#difference(goal);
    if (change === "") return;
    const plan = commandsBetween(this.#dialect, this.#present, goal);
    if (plan.kind !== "ok") throw new Error(`no plan where ${change}: ${plan.diagnostics[0].message}`);
    if (plan.value.unmatched.length > 0) throw new Error(`printed "${plan.value.unmatched[0]}": no pattern`);
    const commands = plan.value.commands.map(({ text }) => text);
    const answers = await this.#router.configure(commands);
    await this.#read(commands);
    const difference = this.#difference(goal);
    if (difference !== "" || answers.some((answer) => REFUSAL.test(answer)))
      throw new Error(`sent "${commands.join("; ")}": ${difference} ${answers.join("; ")}`);
  }

  async #read(commands: readonly string[] = []): Promise<DataTree> {
    this.#present = this.#model.read(await this.#router.running());
    const daemons = await this.#router.daemons();
    if (daemons.length < this.#daemons) throw new Error(`a daemon crashed after "${commands.join("; ")}"`);
    return this.#present;
  }

  /** Empty if the router has this configuration. */
  #difference(expected: DataTree): string {
    const wanted = linesWithBlocks(this.#model.print(expected));
    const shown = linesWithBlocks(this.#model.print(this.#present));
    const extra = [...shown].filter(([key]) => !wanted.has(key)).map(([, line]) => `has "${line}"`);
    const missing = [...wanted].filter(([key]) => !shown.has(key)).map(([, line]) => `lacks "${line}"`);
    return [...extra, ...missing].join(", ");
  }
}

/** Each line, by its blocks and its text. */
function linesWithBlocks(text: string): ReadonlyMap<string, string> {
  const lines = new Map();
  const open = [];
  for (const row of text.split("\n").filter((each) => !/^\s*(?:!|exit|$)/u.test(each))) {
    open.splice(row.search(/\S/u), Infinity, row);
    lines.set(open.join("\n"), row.trim());
  }
  return lines;
}
