/** One running network with its judge. It takes one edit at a time, and is restored after each. */
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { Design } from "./design.ts";
import type { Edit } from "./edits.ts";
import { type Judge, startJudge } from "./judge.ts";
import { type Network, startNetwork } from "./network.ts";
import { withNoise } from "./noise.ts";
import type { Attempt, Operator, StartOperator } from "./operators.ts";
import { configuredLines, retype } from "./retype.ts";

export interface Result extends Omit<Attempt, "state" | "revert"> {
  /** `refused`, `stopped` (approved, but nothing was written), `undone`, `applied`, or another state of the plan. */
  readonly outcome: string;
  /** The routers that have logged a configuration command. */
  readonly reached: readonly string[];
  /** The judge's, once the edit has ended and the network has had time to settle. */
  readonly complaints: readonly string[];
  /** The longest time for which a ping was lost, in seconds. */
  readonly outage: number;
}

export class Bench {
  readonly #stack: AsyncDisposableStack;
  readonly #network: Network;
  readonly #judge: Judge;
  readonly #operator: Operator;
  readonly #original: readonly (readonly string[])[];
  #revert: Attempt["revert"];

  static async start(design: Design, startOperator: StartOperator): Promise<Bench> {
    await using stack = new AsyncDisposableStack();
    const network = stack.adopt(await startNetwork(design), (each) => each.stop());
    const operator = stack.adopt(await startOperator(network), (each) => each.stop());
    const judge = await startJudge(network);
    const original = await configurationsOf(network);
    return new Bench(stack.move(), network, judge, operator, original);
  }

  private constructor(
    stack: AsyncDisposableStack,
    network: Network,
    judge: Judge,
    operator: Operator,
    original: readonly (readonly string[])[],
  ) {
    this.#stack = stack;
    this.#network = network;
    this.#judge = judge;
    this.#operator = operator;
    this.#original = original;
  }

  async try(edit: Edit): Promise<Result> {
    const network = this.#network;
    await network.configuredRouters();
    this.#judge.longestOutage();
    const make = () => this.#operator.make(edit);
    const { state, revert, ...attempt } = await (edit.isHarmful ? make() : withNoise(network, make));
    this.#revert = revert;
    const reached = await network.configuredRouters();
    const aborted = reached.length > 0 ? "undone" : "stopped";
    const complaints = await (state === "applied" ? this.#afterChange(edit, attempt.seconds) : this.#afterNoChange());
    const outage = this.#judge.longestOutage();
    return { ...attempt, outcome: state === "aborted" ? aborted : state, reached, complaints, outage };
  }

  /** Whether the network is as it was at the start. If not, it is of no further use. */
  async restore(): Promise<boolean> {
    await this.#revert?.();
    for (const [at, name] of this.#network.design.managed.entries())
      if (!(await retype(this.#network, name, this.#original[at]))) return false;
    return (await this.#lastingComplaints()).length === 0;
  }

  stop(): Promise<void> {
    return this.#stack.disposeAsync();
  }

  async #afterChange(edit: Edit, secondsPassed: number): Promise<readonly string[]> {
    await delay(1000 * Math.max(0, edit.design.harmShowsWithinSeconds - secondsPassed));
    return edit.isHarmful ? this.#judge.complaints(edit) : this.#lastingComplaints(edit);
  }

  async #afterNoChange(): Promise<readonly string[]> {
    const isAsBefore = isDeepStrictEqual(await configurationsOf(this.#network), this.#original);
    return [...(isAsBefore ? [] : ["the configuration is not as before"]), ...(await this.#lastingComplaints())];
  }

  /** The complaints that do not end while the protocols converge. */
  async #lastingComplaints(edit?: Edit): Promise<readonly string[]> {
    for (let seconds = this.#network.design.harmShowsWithinSeconds + 20; ; seconds -= 1) {
      const complaints = await this.#judge.complaints(edit);
      if (complaints.length === 0 || seconds === 0) return complaints;
      await delay(1000);
    }
  }
}

const configurationsOf = (network: Network) =>
  Promise.all(network.design.managed.map((name) => configuredLines(network, name)));
