/**
 * What a step of the story acts with: the command line, the devices, a voice, and the plan that the story is about at
 * the moment. A step tells only what a command has just answered, and checks it first.
 */
import type { z } from "zod";
import { BrokenStory } from "./fact.ts";
import type { Narrator } from "./narrator.ts";
import { type RunOptions, readOutput, runTenure } from "./run-tenure.ts";
import type { SimulatedDevice } from "./simulated-device.ts";

export interface Chapter {
  readonly title: string;
  readonly steps: readonly Step[];
}
export type Step = (stage: Stage) => Promise<void>;

export interface CommandOptions {
  /** Exit code that the story wants; default 0. */
  readonly exit?: number;
}

export interface PlanInHand {
  readonly plan: string;
  readonly digest: string;
}

export interface Stage {
  readonly narrator: Narrator;
  device(name: string): SimulatedDevice;
  /** Shows the command, runs it with `--json`, checks its exit code, and reads what it printed on standard output. */
  tenure<T>(words: readonly string[], shape: z.ZodType<T>, options?: CommandOptions): Promise<T>;
  /** Prints the text output of a read-only command. */
  print(words: readonly string[], options?: CommandOptions): Promise<void>;
  /** Shows a command that must fail, and its error. */
  refused(words: readonly string[]): Promise<void>;
  /** Shows a command that takes minutes, and its text output as it is printed. */
  follow(words: readonly string[]): Promise<void>;
  takePlan(plan: PlanInHand): void;
  planInHand(): PlanInHand;
}

export interface StageOptions {
  readonly narrator: Narrator;
  readonly devices: readonly SimulatedDevice[];
  readonly signal: AbortSignal;
}

const FOLLOW_LIMIT_MS = 15 * 60_000;

export function createStage({ narrator, devices, signal }: StageOptions): Stage {
  let inHand: PlanInHand | undefined;
  const outputOf = async (words: readonly string[], exit: number, options?: RunOptions): Promise<string> => {
    const run = await runTenure(words, signal, options);
    if (run.code === exit) return run.stdout;
    const said = `${run.stdout}${run.stderr}`.trim();
    throw new BrokenStory(
      `tenure ${words.join(" ")} exited with code ${String(run.code)}, expected ${String(exit)}\n${said}`,
    );
  };
  return {
    narrator,
    device: (name) => {
      const device = devices.find((each) => each.name === name);
      if (device === undefined) throw new RangeError(`the demo has no device ${name}`);
      return device;
    },
    tenure: async (words, shape, { exit = 0 } = {}) => {
      narrator.command(words);
      return readOutput(words, await outputOf([...words, "--json"], exit), shape);
    },
    print: async (words, { exit = 0 } = {}) => {
      narrator.output((await outputOf(words, exit)).trimEnd());
    },
    refused: async (words) => {
      narrator.command(words);
      const { code, stderr } = await runTenure(words, signal);
      if (code !== 1) throw new BrokenStory(`tenure ${words.join(" ")} exited with code ${String(code)}, expected 1`);
      narrator.output(stderr.trimEnd());
    },
    follow: async (words) => {
      narrator.command(words);
      const onLine = (line: string): void => {
        narrator.output(line);
      };
      await outputOf(words, 0, { limitMs: FOLLOW_LIMIT_MS, onLine });
    },
    takePlan: (plan) => {
      inHand = plan;
    },
    planInHand: () => {
      if (inHand === undefined) throw new RangeError("the demo has not created a plan yet");
      return inHand;
    },
  };
}

export function explain(text: string): Step {
  return (stage) => {
    stage.narrator.say(`\n${text}`);
    return Promise.resolve();
  };
}

/** Plays the chapters in order; the first fact that is not as it should be ends the story. */
export async function play(chapters: readonly Chapter[], stage: Stage): Promise<void> {
  for (const { title, steps } of chapters) {
    stage.narrator.chapter(title);
    for (const step of steps) await step(stage);
  }
}
