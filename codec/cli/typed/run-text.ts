/** Runs typed text on a configuration. Preconditions are not checked, because the planner chooses the order. */
import { formatInstancePath } from "../../../model/path.ts";
import type { Steps } from "../../../model/steps.ts";
import { type DataTree, childrenOf } from "../../../model/tree.ts";
import type { Dialect } from "../dialect.ts";
import { type CountedList, TypedLists } from "../lists/typed-lists.ts";
import { type Pattern, UNMATCHED, hasAnyRule, isBlock, withoutCount } from "../pattern.ts";
import { forceNodes, hasLine, predictNode, staysShown, wouldShow } from "../predict/node-commands.ts";
import {
  type Effect,
  type LineChange,
  type PredictOptions,
  type Prediction,
  type StatedLine,
  predictLine,
} from "../predict/predict.ts";
import { type CliState, blockOf, chainOf, configLine, lastOf, stateOf, withMode } from "../predict/state.ts";
import type { Chain } from "../predict/store.ts";
import { literalChains } from "../read-lines.ts";
import { singleSpaced } from "../single-spaced.ts";
import type { Line } from "../split-lines.ts";
import { keysIn, statementsIn } from "../statements.ts";
import { correctionOf, isUnknownLine } from "./line-problems.ts";
import { type Miss, missedLines } from "./missed-lines.ts";
import { asPrinted } from "./printed-text.ts";
import { inRememberedNotation } from "./remembered-notation.ts";
import { type LineRunner, type TypedLine, type Typing, isSameMode, typeLines } from "./type-lines.ts";
import type { TypedText } from "./typed-text.ts";
import { type Identify, localIdentity, printedIdentities } from "../line-identity.ts";

export interface TextTarget {
  /** The configuration that the commands change. */
  readonly start: DataTree;
  /** The device's configuration, if the text replaces it or a part of it. */
  readonly replaced?: DataTree | undefined;
  readonly identify?: Identify | undefined;
  /** Commands for fixed lines are reported, and change nothing. */
  readonly keepsFixedLines: boolean;
  /** The caller refuses misspelt lines. They are run as if they were corrected. */
  readonly refusesTypos: boolean;
}

export interface TextRun extends Typing {
  /** Every line means what a read of the device would make of it. */
  readonly isLiteral: boolean;
  readonly counted: readonly CountedList[];
  readonly misses: readonly Miss[];
}

interface Context {
  readonly dialect: Dialect;
  readonly replaced: CliState | undefined;
  /** The replaced configuration, or else the starting one. */
  readonly earlier: CliState;
  readonly isPrinted: boolean;
  readonly literals: ReadonlyMap<Line, Chain>;
  /** The starting configuration with all literal lines of the text. */
  readonly wholeText: () => CliState;
}

/** Lines such as the release describe the installation. No command changes them. */
export function isFixedLine({ pattern: { has } }: { readonly pattern: Pattern }): boolean {
  return has.readonly !== undefined && has.permanent !== undefined;
}

/** A replacement starts with them, because the effect of a command may depend on the release. */
export function onlyFixedLines({ root }: Dialect, { schema, roots }: DataTree): DataTree {
  return {
    schema,
    roots: childrenOf(
      statementsIn(root, roots)
        .filter(isFixedLine)
        .map(({ node }) => node),
    ),
  };
}

export function* runText(dialect: Dialect, text: TypedText, target: TextTarget): Steps<TextRun> {
  const { start, replaced, keepsFixedLines, refusesTypos } = target;
  yield;
  const printed = new Map(printedIdentities(dialect.root, (replaced ?? start).roots));
  const identify: Identify = (secret) =>
    printed.get(secret) ?? target.identify?.(secret) ?? localIdentity(start.schema, secret);
  const literals = literalChains(start.schema, dialect, text.lines, identify);
  let whole: CliState | undefined;
  const wholeText = (): CliState => (whole ??= withLines(stateOf(start, identify), literals.values()));
  const earlier = stateOf(replaced ?? start);
  const context = {
    dialect,
    literals,
    wholeText,
    earlier,
    replaced: replaced && earlier,
    isPrinted: text.looksPrinted,
  };
  const lists = new TypedLists(stateOf(replaced ?? start), text.lines);
  const run: LineRunner = (line, before) => {
    const prediction =
      (text.looksPrinted ? lists.runInPrinted(line, before) : lists.run(line, before)) ??
      runLine(context, line, before);
    lists.follow(prediction);
    const isSkipped = keepsFixedLines && prediction.kind !== "refused" && prediction.stated.some(isFixedLine);
    return isSkipped ? { ...prediction, state: before } : prediction;
  };
  const typing = yield* typeLines(dialect, text, stateOf(start, identify), run, {
    recover: (each) => (refusesTypos && isUnknownLine(each) ? correctionOf(dialect, each)?.effect.state : undefined),
  });
  const { state, typed } = lists.finish(typing);
  const isLiteral = typing.typed.every(({ line, prediction }) =>
    lists.lines.has(line) ? hasLine(state, literals.get(line) ?? []) : statesOnly(prediction, literals.get(line)),
  );
  const misses = yield* missedLines(
    dialect,
    { state, typed: typing.typed },
    {
      isEffective: (line) => lists.lines.has(line) && !lists.misses.has(line),
      replaced: text.looksPrinted ? undefined : context.replaced,
    },
  );
  const isPrinted = replaced !== undefined && text.looksPrinted && isLiteral;
  return {
    typed,
    isLiteral,
    misses,
    counted: [...lists.counted.values()],
    state: isPrinted ? yield* asPrinted(dialect, { state, typed }) : state,
  };
}

function withLines(state: CliState, chains: Iterable<Chain>): CliState {
  const commands = Array.from(chains, (chain) => ({ action: "set", chain }) as const);
  return forceNodes(state, commands).state;
}

/** The paths of the lines that the text sets or removes, in its order. */
export function writtenPaths({ typed }: Typing): readonly string[] {
  const stated = typed.flatMap(({ prediction }) => (prediction.kind === "refused" ? [] : prediction.stated));
  return [...new Set(stated.map(({ path }) => formatInstancePath(path)))];
}

/** A default and a range have no single literal line. A repeated line has another path. */
function statesOnly(prediction: Prediction, literal: Chain | undefined): boolean {
  if (prediction.kind === "refused") return false;
  if (literal === undefined) return true;
  if (prediction.stated.some(({ isAbsent }) => isAbsent) && lastOf(literal).pattern.name === UNMATCHED) return false;
  const { text, blocks } = configLine(literal);
  const isSameText = (line: StatedLine): boolean => line.text === text || line.pattern.kind === "numbers";
  return prediction.stated.every((line) => isSameText(line) && line.blocks.join("\n") === blocks.join("\n"));
}

/** The device has printed its own lines, so they count as they are, whatever the dialect says of such a command. */
function runLine(context: Context, line: Line, state: CliState): Prediction {
  const { dialect, replaced, literals } = context;
  const literal = literals.get(line);
  if (literal !== undefined && isSameMode(blockOf(literal), state.modeChain)) {
    if (hasLine(state, literal)) return literally(state, line, literal);
    if (replaced !== undefined && hasLine(replaced, literal))
      return keptLine(context, { state, replaced }, line, literal);
  }
  const typed = predictTyped(dialect, state, line, { isAuthored: !context.isPrinted });
  const prediction = withErasedLines(inRememberedNotation(context, state, typed));
  if (literal !== undefined && isOnlyLiteral(context, { line, before: state, prediction }, literal))
    return { ...literally(state, line, literal), kind: "unknown" };
  if (prediction.kind !== "unknown" || replaced === undefined) return prediction;
  if (prediction.changes.some(({ action }) => action === "remove")) return prediction;
  // The negation of a replaced line without a pattern is not a line of its own.
  const there = predictTyped(dialect, withMode(replaced, state.modeChain), line);
  const isRemoval = there.kind === "unknown" && there.stated.every(({ isAbsent }) => isAbsent);
  return isRemoval && line.text.startsWith(`${dialect.negation} `) ? { ...there, state, changes: [] } : prediction;
}

/** A setting with `%resends`, such as a port's VRF, costs no other line: the planner sends those again. */
function withErasedLines(prediction: Prediction): Prediction {
  const erases = ({ pattern }: LineChange): boolean =>
    (pattern.has.resends ?? pattern.has.erases) !== undefined && pattern.children.size === 0;
  if (prediction.kind === "refused" || !prediction.changes.some(erases)) return prediction;
  const erased = prediction.changes.filter(({ action, isDerived }) => action === "remove" && isDerived);
  const { state } = forceNodes(
    prediction.state,
    erased.map((line) => ({ action: "set", chain: chainOf(line) })),
  );
  return { ...prediction, state, changes: prediction.changes.filter((change) => !erased.includes(change)) };
}

export function predictTyped(dialect: Dialect, state: CliState, line: Line, options: PredictOptions = {}): Prediction {
  // A device that cannot store repeated spaces collapses them.
  const collapses = dialect.refused.some((each) => each.test("a  b"));
  const text = collapses ? singleSpaced(line.text) : line.text;
  const opensBlock = line.children.length > 0;
  return predictLine(
    dialect,
    state,
    { ...line, text },
    { isAuthored: true, ...options, isLenient: true, staysInMode: true, opensBlock },
  );
}

/** A repetition of a line without a pattern, or a printed block that has the words of a known line. */
function isOnlyLiteral(context: Context, { line, before, prediction }: TypedLine, literal: Chain): boolean {
  const { pattern, node } = lastOf(literal);
  if (pattern.name !== UNMATCHED || !isSameMode(blockOf(literal), before.modeChain)) return false;
  if (prediction.kind === "refused") return false;
  if (prediction.kind === "accepted") {
    const mayBeBlock = context.isPrinted && !context.dialect.isComplete && line.children.length > 0;
    if (!mayBeBlock || !isSameMode(prediction.state.modeChain, before.modeChain)) return false;
    // Otherwise somebody has indented lines of the same block.
    return line.children.every((child) => predictTyped(context.dialect, before, child).kind === "unknown");
  }
  const isRepeated = keysIn(node).some((key) => key !== withoutCount(key));
  return isRepeated && prediction.changes.every(({ old }) => old !== undefined);
}

export function literally(state: CliState, line: Line, chain: Chain, derived: readonly LineChange[] = []): Effect {
  const { pattern } = lastOf(chain);
  const opens = isBlock(pattern) && (pattern.name !== UNMATCHED || line.children.length > 0);
  const effects = derived.map((change) => ({ action: change.action, chain: chainOf(change) }));
  return forceNodes(state, [{ action: "set", chain }, ...effects], opens ? chain : state.modeChain);
}

/** A line that the replaced configuration has too. Only those of its effects apply that this configuration shows. */
function keptLine(
  { dialect, wholeText }: Context,
  { state, replaced }: Record<"state" | "replaced", CliState>,
  line: Line,
  chain: Chain,
): Prediction {
  if (!hasAnyRule(lastOf(chain).pattern, "adds", "drops", "hidden", "default", "ignored"))
    return literally(state, line, chain);
  const sent = predictNode(dialect, state, { action: "set", chain }, { isLenient: true });
  if (sent.kind === "refused") return literally(state, line, chain);
  const isHiddenNow = !hasLine(sent.state, chain) && wouldShow(dialect, replaced, chain);
  // A later line may be the reason why the device shows this one.
  if (isHiddenNow && !staysShown(dialect, wholeText(), chain)) return sent;
  const isShown = (change: LineChange): boolean => hasLine(replaced, chainOf(change)) === (change.action === "set");
  return literally(
    state,
    line,
    chain,
    sent.changes.filter((change) => change.isDerived && isShown(change)),
  );
}
