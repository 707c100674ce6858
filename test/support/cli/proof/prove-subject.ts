/** Tries every command that a router lists, and every pattern and spelling of the profile, in the modes of a subject. */
import { dialectOf } from "../../../../codec/cli/dialect.ts";
import { needsChild } from "../../../../codec/cli/pattern.ts";
import { predict } from "../../../../codec/cli/predict/predict.ts";
import { cliModel } from "../dialects.ts";
import { listedCommands, listedSamples } from "./listed-commands.ts";
import { profileSamples } from "./profile-samples.ts";
import type { Samples } from "./samples.ts";
import { type Mode, type Subject, commandsIn } from "./subject.ts";
import { TrialRouter } from "./trial-router.ts";
import { Trials } from "./trial.ts";

export interface Selection {
  /** Tested against a mode's set-up and the commands that enter it. */
  readonly mode?: RegExp;
  readonly command?: RegExp;
  /** Tries only one command in `every`. Successive turns try the others. */
  readonly slice?: { readonly every: number; readonly turn: number };
}

export interface Proof {
  tried: number;
  readonly problems: string[];
  /** Whether a trial changed a line of the pattern, by its name. */
  readonly patterns: Map<string, boolean>;
}

const model = await cliModel("frr");
const dialect = dialectOf(model.schema);

export async function proveSubject(subject: Subject, release: string, selection: Selection = {}): Promise<Proof> {
  const proof: Proof = { tried: 0, problems: [], patterns: new Map() };
  const router = new TrialRouter(release, subject.daemons);
  const modes = subject.modes
    .filter((mode) => (mode.release ?? release) === release)
    .filter((mode) => selection.mode?.test(`${mode.setup ?? ""}; ${mode.enter}`) ?? true);
  try {
    for (const mode of modes) await proveMode(router, subject, mode, selection, proof);
  } finally {
    await router.stop();
  }
  return proof;
}

async function proveMode(router: TrialRouter, subject: Subject, mode: Mode, selection: Selection, proof: Proof) {
  const trials = new Trials(router, model, mode);
  await trials.restart();
  const state = await trials.enter();
  const own = profileSamples(blockAt(state.mode));
  // A pattern serves several modes and releases. The listed commands show whether it refuses too much.
  const isAccepted = (line) => predict(dialect, state, commandsIn(line)[0]).kind === "accepted";
  const isSupported = (line) => predict(dialect, state, commandsIn(line)[0]).cause !== "syntax";
  const listed = listedCommands(await router.send("list")).map(listedSamples);
  const commands = withoutRepeats([
    ...listed.map((samples) => usable(samples, subject, mode)),
    ...own.map(({ samples }) => usable(samples, subject, mode).filter(isAccepted)),
  ]);
  const all = [
    ...commands.map((samples) => samples.map((line) => commandsIn(line))),
    ...(mode.stories ?? []).map((story) => [commandsIn(story)]),
  ];
  const named = all.filter((sequences) => sequences.some((each) => selection.command?.test(each.join("; ")) ?? true));
  const { every, turn } = selection.slice ?? { every: 1, turn: 0 };
  const selected = named.filter((_, at) => (at + turn) % Math.min(every, named.length) === 0);
  for (const sequences of selected) {
    const problem = await trials.run(sequences);
    proof.tried += sequences.length;
    if (problem !== undefined) proof.problems.push(`[${commandsIn(mode.enter).at(-1) ?? ""}] ${problem}`);
  }
  for (const { pattern, samples } of own) {
    if (pattern === undefined || needsChild(pattern) || !usable(samples, subject, mode).some(isSupported)) continue;
    proof.patterns.set(pattern.name, proof.patterns.get(pattern.name) === true || trials.proved.has(pattern));
  }
}

function blockAt(path) {
  return path.reduce((block, { name }) => block.children.get(name), dialect.root);
}

function usable(samples: Samples, { replace = [], excluded = [] }: Subject, mode: Mode): Samples {
  const replacements = [...replace, ...(mode.replace ?? [])];
  if (mode.only?.test(samples[0].replace(/^no /u, "")) === false) return [];
  return samples
    .map((line) => replacements.reduce((text, [from, to]) => text.replace(from, to), line))
    .filter((line) => !excluded.some(([pattern]) => pattern.test(line) || pattern.test(line.replace(/^no /u, ""))));
}

/** A pattern mostly gives the same samples as the router's command. */
function withoutRepeats(commands: readonly Samples[]): readonly Samples[] {
  const known = new Set();
  const kept = [];
  for (const samples of commands) {
    if (samples.some((line) => !known.has(line))) kept.push([...new Set(samples)]);
    for (const line of samples) known.add(line);
  }
  return kept;
}
