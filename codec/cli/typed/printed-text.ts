/**
 * A printed configuration states a result, and running it as commands may give another. If `hello 5` also sets
 * `dead 20`, then a device that prints only `hello 5` has had that line removed since.
 */
import { formatInstancePath } from "../../../model/path.ts";
import type { Steps } from "../../../model/steps.ts";
import { type DataTree, NO_CHILDREN } from "../../../model/tree.ts";
import type { Dialect } from "../dialect.ts";
import { UNMATCHED } from "../pattern.ts";
import { type NodeCommand, forceNodes, hasLine, predictNode } from "../predict/node-commands.ts";
import { type CliState, blockOf, chainOf, lastOf, lineAt, stateOf, topOf } from "../predict/state.ts";
import { type Chain, findHolder } from "../predict/store.ts";
import { literalChains } from "../read-lines.ts";
import type { Line } from "../split-lines.ts";
import { wordsOf } from "../words.ts";
import { linesStartingWith } from "./similar-lines.ts";
import type { Typing } from "./type-lines.ts";
import { type TypedText, everyLine } from "./typed-text.ts";

/** Whether somebody has added a negation to a printed text: `device` lacks that line, and it negates the start of another. */
export function negatesOwnLines(dialect: Dialect, { lines }: TypedText, device: DataTree): boolean {
  const negations = everyLine(lines).filter((line) => isNegation(dialect, line));
  if (negations.length === 0) return false;
  const chains = literalChains(device.schema, dialect, lines);
  const present = stateOf(device);
  const settings = Array.from(chains.values(), (chain) => ({ action: "set", chain }) as const);
  let whole: CliState | undefined;
  return negations.some((line) => {
    const chain = chains.get(line);
    if (chain === undefined || !isAddedUnknown(present, chain)) return false;
    whole ??= forceNodes(stateOf({ ...device, roots: NO_CHILDREN }), settings).state;
    const block = findHolder(topOf(whole), blockOf(chain));
    const words = wordsOf(line.text).map(({ text }) => text);
    return block !== undefined && linesStartingWith(block, words.slice(1)).length > 0;
  });
}

/** The lines of a printed text that have no pattern as they stand, and that `device` lacks. Without the negations. */
export function addedUnknownLines(dialect: Dialect, { lines }: TypedText, device: DataTree): ReadonlySet<Line> {
  const present = stateOf(device);
  const added = [...literalChains(device.schema, dialect, lines)].filter(
    ([line, chain]) => !isNegation(dialect, line) && isAddedUnknown(present, chain),
  );
  return new Set(added.map(([line]) => line));
}

function isNegation({ negation }: Dialect, { text }: Line): boolean {
  return text.startsWith(`${negation} `);
}

function isAddedUnknown(present: CliState, chain: Chain): boolean {
  return lastOf(chain).pattern.name === UNMATCHED && !hasLine(present, chain);
}

/** Removes each derived line that the text lacks, and restores each erased one, where one command can do so. */
export function* asPrinted(dialect: Dialect, typing: Typing): Steps<CliState> {
  const effects = typing.typed.flatMap(({ prediction }) => (prediction.kind === "refused" ? [] : prediction));
  const stated = effects.flatMap((effect) => effect.stated);
  const paths = new Set(stated.map(({ path }) => formatInstancePath(path)));
  let { state } = typing;
  for (const change of effects.flatMap(({ changes }) => changes).reverse()) {
    yield;
    if (change.action === "set" && !paths.has(formatInstancePath(change.path)))
      state = withoutSideEffects(dialect, state, { action: "remove", chain: chainOf(change) }) ?? state;
  }
  for (const line of stated) {
    yield;
    if (!line.isAbsent && line.pattern.has.readonly === undefined && lineAt(state, line.path) === undefined)
      state = withoutSideEffects(dialect, state, { action: "set", chain: chainOf(line) }) ?? state;
  }
  return state;
}

/** Undefined unless the device accepts the command, and it changes its own line and no other. */
export function withoutSideEffects(dialect: Dialect, state: CliState, command: NodeCommand): CliState | undefined {
  const sent = predictNode(dialect, state, command);
  return sent.kind !== "refused" && sent.changes.length === 1 && sent.changes[0]?.isDerived === false
    ? sent.state
    : undefined;
}
