/**
 * The lines of a rule, in the device's spelling and blocks. A rule states lines instead of running them, so no
 * default is hidden and no other line is derived here.
 */
import { formatInstancePath } from "../../../model/path.ts";
import { withoutPauses } from "../../../model/steps.ts";
import type { Dialect } from "../dialect.ts";
import { listCommand } from "../lists/list-commands.ts";
import { type Match, matchLine } from "../match-line.ts";
import { UNMATCHED, isBlock } from "../pattern.ts";
import { forceNodes, hasLine } from "../predict/node-commands.ts";
import { type Prediction, type StatedLine, modesAround } from "../predict/predict.ts";
import { type CliState, blockOf, chainOf, extended, withMode } from "../predict/state.ts";
import type { Line } from "../split-lines.ts";
import { negation, wholeText } from "../statements.ts";
import { type Word, wordsOf } from "../words.ts";
import { literally, predictTyped } from "./run-text.ts";
import { type LineRunner, type TypedLine, type Typing, isInside, isSameMode, typeLines } from "./type-lines.ts";
import type { TypedText } from "./typed-text.ts";
import type { Chain } from "../predict/store.ts";

export interface RuleText {
  readonly text: TypedText;
  /** The words of a line, with marks on those that come from parameters. */
  readonly wordsOf?: (line: Line) => readonly Word[];
  /** A line that the device would refuse stays as it is. */
  readonly isTolerant: boolean;
  /** `*` stands for any text, even for several words. */
  readonly hasWildcards?: boolean;
  /** Each line counts alone, so none replaces or completes another. */
  readonly areAlternatives?: boolean;
  /** `no shutdown` states only that default, although its command would also remove `shutdown message`. */
  readonly prefersDefaults?: boolean;
}

export interface Respelled extends Typing {
  /** Each has the number of the line that states it. */
  readonly lines: readonly Line[];
}

/** Its line keeps the author's words. */
type AsWritten = Prediction & { readonly isAsWritten: true };

export function respellLines(dialect: Dialect, state: CliState, rule: RuleText): Respelled {
  const run: LineRunner = (line, before) => {
    const isEntry = listCommand(before, line.text)?.kind === "add";
    const spelled = (isEntry ? spellEntry : spell)(dialect, before, line, rule);
    return rule.areAlternatives === true ? withoutEffect(spelled, before) : spelled;
  };
  // A wildcard may make a line of a block look like a global one.
  const isNested = rule.hasWildcards === true || rule.text.looksPrinted;
  const typing = typeLines(dialect, rule.text, state, run, { isNested });
  const { typed, state: end } = withoutPauses(typing);
  const all = typed.flatMap((each) => {
    const own = statementsOf(dialect, each);
    return rule.prefersDefaults === true ? onlyDefaults(own) : own;
  });
  const statements = rule.areAlternatives === true ? all : withoutMerged(all);
  const places = typed.filter((each, at) => isEntered(each, typed[at + 1])).map(({ line }) => line.number);
  return { typed, state: end, lines: withoutVacated(nested(statements), new Set(places)) };
}

/** A line that enters a block keeps its effect, because the next lines need that block. */
function withoutEffect(prediction: Prediction, before: CliState): Prediction {
  if (prediction.kind === "refused" || !isInside(before.modeChain, prediction.state.modeChain)) return prediction;
  return { ...prediction, state: withMode(before, prediction.state.modeChain) };
}

function isEntered({ line, before, prediction }: TypedLine, next: TypedLine | undefined): boolean {
  if (prediction.kind === "refused" || isInside(before.modeChain, prediction.state.modeChain)) return false;
  return (
    line.children.length > 0 || (next !== undefined && isInside(next.before.modeChain, prediction.state.modeChain))
  );
}

/** A block with lines only names their place. If they all belong elsewhere, it must not become a statement of its own. */
function withoutVacated(lines: readonly Line[], places: ReadonlySet<number>): readonly Line[] {
  return lines.flatMap((line) => {
    const children = withoutVacated(line.children, places);
    return children.length === 0 && places.has(line.number) ? [] : { ...line, children };
  });
}

export function isRespelled({ line, prediction }: TypedLine): boolean {
  if (prediction.kind !== "accepted" || "isAsWritten" in prediction) return false;
  const [only, second] = prediction.stated;
  return only === undefined || second !== undefined || wholeText(chainOf(only)) !== line.text;
}

/** The entry of a list may have no pattern. Its list takes it all the same, and it opens no block. */
function spellEntry(dialect: Dialect, state: CliState, line: Line, rule: RuleText): Prediction | AsWritten {
  const spelled = spell(dialect, state, { ...line, children: [] }, rule);
  return spelled.kind === "unknown" ? { ...spelled, kind: "accepted", isAsWritten: true } : spelled;
}

function spell(dialect: Dialect, state: CliState, line: Line, rule: RuleText): Prediction | AsWritten {
  const words = rule.wordsOf?.(line) ?? wordsOf(line.text);
  const predicted = predictTyped(dialect, state, line, { onlySpells: true });
  const isLeaf = predicted.kind === "accepted" && isSameMode(predicted.state.modeChain, state.modeChain);
  const hasChildren = line.children.length > 0 && !isLeaf;
  const options = { absence: "any", hasChildren, hasBody: line.body !== undefined } as const;
  const match = matchLine(state.modeChain.at(-1)?.pattern ?? dialect.root, words, options);
  if (match === undefined) return predicted;
  const chain = extended(state, state.modeChain, [...match.groups, match.step], line.body);
  const isUsable =
    predicted.kind === "accepted" &&
    keepsParameters(words, match, predicted.stated) &&
    keepsWildcards(rule, words, predicted.stated);
  const isRefused = predicted.kind === "refused" && !rule.isTolerant;
  const isKept = hasOwnMeaning(match, predicted) || (!match.isAbsent && hasLine(state, chain));
  if (!isKept && (isUsable || isRefused)) return predicted;
  const effect = match.isAbsent ? forceNodes(state, [{ action: "remove", chain }]) : literally(state, line, chain);
  return { ...effect, kind: match.step.pattern.name === UNMATCHED ? "unknown" : "accepted", isAsWritten: true };
}

/** In a rule, numbers join those of other rules, and an absence holds whatever the device has now. */
function hasOwnMeaning({ step, isAbsent }: Match, predicted: Prediction): boolean {
  if (step.pattern.kind === "numbers") return true;
  return isAbsent && (step.value !== undefined || predicted.kind !== "accepted" || predicted.stated.length === 0);
}

/** A parameter must stay a value: it never chooses the command. */
function keepsParameters(words: readonly Word[], { step }: Match, stated: readonly StatedLine[]): boolean {
  const last = stated.at(-1);
  if (last?.pattern === step.pattern && stated.length === 1) return true;
  // Abbreviated `add` or `remove` would make the rule state the whole resulting set.
  if (last?.pattern.kind === "numbers") return false;
  const keywords = stated.flatMap(({ pattern }) => pattern.tokens.filter((token) => typeof token === "string"));
  const typed = words.filter(({ isParameter }) => isParameter !== true).map(({ text }) => text.toLowerCase());
  const untyped = keywords
    .map((each) => each.toLowerCase())
    .filter((each) => !typed.some((word) => each.startsWith(word)));
  const isValue = ({ text }: Word, at: number): boolean =>
    at > 0 && !/\s/u.test(text) && !untyped.some((keyword) => keyword.startsWith(text.toLowerCase()));
  return words.every((word, at) => word.isParameter !== true || isValue(word, at));
}

/** `access-list * deny any` must not become `access-list * seq 5 deny any`, which matches fewer lines. */
function keepsWildcards({ hasWildcards }: RuleText, words: readonly Word[], stated: readonly StatedLine[]): boolean {
  const isWildcard = ({ text }: Word): boolean => text.includes("*");
  if (hasWildcards !== true || !words.some(isWildcard)) return true;
  const spelled = stated.flatMap((each) => wordsOf(wholeText(chainOf(each))));
  if (spelled.length !== words.length) return false;
  return words.every((word, at) => !isWildcard(word) || word.text === spelled[at]?.text);
}

interface RuleStatement extends Omit<Line, "children"> {
  /** The blocks around it. */
  readonly mode: Chain;
  /** Undefined for a refused line. */
  readonly stated: StatedLine | undefined;
  /** The paths of the lines whose place it takes, if it is respelled. */
  readonly replaces: readonly string[];
}

function statementsOf(dialect: Dialect, typed: TypedLine): readonly RuleStatement[] {
  const { line, before, prediction } = typed;
  const all = prediction.kind === "refused" ? [] : prediction.stated;
  if (!isRespelled(typed))
    return [{ ...line, mode: all[0] ? blockOf(chainOf(all[0])) : before.modeChain, stated: all[0], replaces: [] }];
  const sent = predictTyped(dialect, before, line);
  const erased =
    sent.kind === "refused" ? [] : sent.changes.filter(({ action, isDerived }) => action === "remove" && isDerived);
  return all.map((stated) => {
    const replaces = [stated, ...erased].map(({ path }) => formatInstancePath(path));
    const chain = chainOf(stated);
    const text = stated.isAbsent ? negation(wholeText(chain, ""), dialect.negation) : wholeText(chain);
    return { ...line, text, mode: blockOf(chain), stated, replaces };
  });
}

function onlyDefaults(statements: readonly RuleStatement[]): readonly RuleStatement[] {
  const defaults = statements.filter(({ stated }) => stated?.pattern.has.no !== undefined);
  const isRemoval = statements.every(({ stated }) => stated?.isAbsent === true);
  return isRemoval && defaults.length > 0 ? defaults : statements;
}

/** Several commands may fill one line. The last of them states all of it. */
function withoutMerged(statements: readonly RuleStatement[]): readonly RuleStatement[] {
  const last = new Map(statements.flatMap(({ replaces }, at) => replaces.map((path) => [path, at] as const)));
  return statements.filter(({ stated }, at) => {
    if (stated === undefined || isBlock(stated.pattern)) return true;
    return at >= (last.get(formatInstancePath(stated.path)) ?? 0);
  });
}

interface OpenBlock {
  readonly chain: Chain;
  readonly children: Line[];
}

function nested(statements: readonly RuleStatement[]): readonly Line[] {
  const top: Line[] = [];
  const open: OpenBlock[] = [];
  const add = ({ text, number, body }: Omit<Line, "children">, chain: Chain | undefined): void => {
    const children: Line[] = [];
    (open.at(-1)?.children ?? top).push({ text, number, body, children });
    if (chain !== undefined) open.push({ chain, children });
  };
  for (const statement of statements) {
    const { mode, stated, number } = statement;
    while (!isInside(mode, open.at(-1)?.chain ?? [])) open.pop();
    const missing = [...modesAround(mode)].reverse().slice(open.length + 1);
    for (const block of missing) add({ text: wholeText(block), number }, block);
    add(statement, stated === undefined || stated.isAbsent ? undefined : chainOf(stated));
  }
  return top;
}
