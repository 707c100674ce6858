/** What required or forbidden lines say of the configuration of a CLI device. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { matchLine, wordsOf } from "../../codec/cli/match-line.ts";
import { type PrintedLine, linesIn } from "../../codec/cli/print-lines.ts";
import { withoutRanges } from "../../codec/cli/ranges.ts";
import { type Context, contextIn, nodeOf } from "../../codec/cli/read-lines.ts";
import type { Line } from "../../codec/cli/split-lines.ts";
import {
  bodyOf,
  hasSecret,
  inGroup,
  negation,
  numbersIn,
  ownText,
  valueIn,
  withoutNegation,
} from "../../codec/cli/statements.ts";
import { type Children, type DataTree, NO_CHILDREN, childrenIn, nodeKey } from "../../model/tree.ts";
import { matchesWildcard } from "../../model/wildcard.ts";
import type { Steps } from "../../model/steps.ts";
import {
  type CommunityDefaults,
  DEFAULT_COMMUNITIES,
  type SecretTest,
  communityDefaults,
} from "./default-communities.ts";
import { groupDefault } from "./group-default.ts";
import { idOf } from "../../codec/cli/pattern.ts";
import { readNumbers } from "../../codec/cli/number-set.ts";
import { type CliState, stateOf, withMode } from "../../codec/cli/predict/state.ts";
import { respellLines } from "../../codec/cli/typed/respell-lines.ts";
import type { TypedText } from "../../codec/cli/typed/typed-text.ts";
import { predictLine } from "../../codec/cli/predict/predict.ts";

interface Block extends Context {
  readonly dialect: Dialect;
  /** With the block as its mode. */
  readonly state: CliState;
  readonly nodes: Children;
  readonly above: readonly PrintedLine[];
  readonly isForbidden: boolean;
  readonly communities: CommunityDefaults;
}

interface LinesRule {
  readonly text: TypedText;
  readonly isForbidden: boolean;
  readonly secretTest?: SecretTest | undefined;
}

export const FORBIDDEN = "the line is forbidden";

/** What one line of a rule says of one block. */
export interface Verdict {
  readonly path: string;
  /** Undefined: it depends on a secret. */
  readonly value: true | string | undefined;
  /** The blocks around it, outermost first. */
  readonly above: readonly PrintedLine[];
  /** In the device's spelling. */
  readonly rule: Line;
  readonly isForbidden: boolean;
  /** The configured lines that decided it. A default has none. */
  readonly found: readonly PrintedLine[];
  /** Without a `value`: the line whose secret would decide. */
  readonly candidate?: PrintedLine;
}

export function* lineVerdicts(
  dialect: Dialect,
  { text, isForbidden, secretTest }: LinesRule,
  tree: DataTree,
): Steps<readonly Verdict[]> {
  const { schema, roots: nodes } = tree;
  const state = stateOf(tree);
  const spelled = respellLines(dialect, state, {
    text,
    isTolerant: true,
    hasWildcards: true,
    prefersDefaults: true,
    areAlternatives: isForbidden,
  });
  const root = { schema, pattern: dialect.root, schemas: schema.roots };
  const communities = communityDefaults(tree, secretTest);
  return yield* verdicts({ ...root, dialect, state, nodes, above: [], isForbidden, communities }, spelled.lines);
}

function* verdicts(block: Block, rules: readonly Line[]): Steps<readonly Verdict[]> {
  const { above } = block;
  const blockPath = above.map((each) => `${shown(each)} > `).join("");
  const present = linesIn(block.pattern, block.nodes);
  const all: (readonly Verdict[])[] = [];
  for (const rule of rules.flatMap((each) => withoutRanges(block.pattern, each))) {
    yield;
    const { text, holdsByDefault } = meaningOf(block, rule);
    const tested = [...present, ...unprintedBlocks(block, rule)]
      .map((line) => ({
        line,
        matches: hasNumbers(line, rule, block.isForbidden) || matches(block, line, text, rule.body),
      }))
      .filter((each) => each.matches !== false);
    const found = tested.flatMap((each) => (each.matches === true ? each.line : []));
    const verdict = (line: string, value: Verdict["value"], lines: Verdict["found"] = []): Verdict => ({
      ...{ path: blockPath + line, value, above, rule },
      isForbidden: block.isForbidden,
      found: lines,
    });
    const doubts = tested
      .filter((each) => each.matches === undefined)
      .map(({ line }): Verdict => ({ ...verdict(shown(line), undefined), candidate: line }));
    const isImplicit =
      groupDefault(block.dialect, block.state, rule.text) ??
      (holdsByDefault || hasEveryNumber(block, present, rule) || isHiddenSetting(block, rule));
    const isPresent = isImplicit || found.length > 0;
    if (rule.children.length > 0) {
      for (const line of found) {
        const inner = {
          ...contextIn(block, line.pattern, line.node),
          nodes: childrenIn(line.node),
          state: withMode(block.state, [...block.state.modeChain, line]),
          above: [...above, line],
        };
        all.push(yield* verdicts({ ...block, ...inner }, rule.children));
      }
      all.push(doubts);
      if (tested.length === 0 && !text.includes("*"))
        all.push([verdict(text, block.isForbidden || "the required block is missing")]);
    } else if (block.isForbidden) {
      const hits = isImplicit
        ? [verdict(spaced(rule.text), FORBIDDEN)]
        : found.map((line) => verdict(shown(line), FORBIDDEN, [line]));
      all.push(doubts, isPresent ? hits : [verdict(text, true)]);
    } else
      all.push(
        !isPresent && doubts.length > 0 ? doubts : [verdict(text, isPresent || "the required line is missing", found)],
      );
  }
  return all.flat();
}

/** The line as Tenure prints it. A default such as `no shutdown` holds where its node is absent. */
function meaningOf(
  block: Block,
  { text, children, body }: Line,
): { readonly text: string; readonly holdsByDefault: boolean } {
  const options = {
    absence: block.isForbidden ? "any" : "declared",
    hasChildren: children.length > 0,
    hasBody: body !== undefined,
  } as const;
  const match = text.includes("*") ? undefined : matchLine(block.pattern, wordsOf(text), options);
  if (match === undefined)
    return {
      text: spaced(text),
      holdsByDefault:
        block.isForbidden &&
        hiddenNegations(block).some(
          (each) => text.startsWith(`${block.pattern.negation} `) && matchesWildcard(spaced(text), each),
        ),
    };
  let at: { context: Context; nodes: Children; text: string; exists: boolean } = {
    context: block,
    nodes: block.nodes,
    text: "",
    exists: true,
  };
  for (const step of [...match.groups, match.step]) {
    const node = nodeOf(at.context, step);
    const own = at.nodes.get(nodeKey(node));
    const words = inGroup(at.text, ownText({ pattern: step.pattern, node }), step.pattern.negation);
    at = {
      context: contextIn(at.context, step.pattern, node),
      nodes: own ? childrenIn(own) : NO_CHILDREN,
      text: words,
      exists: own !== undefined,
    };
  }
  if (!match.isAbsent) return { text: spaced(at.text), holdsByDefault: false };
  // A form of the line that matches no pattern may be there.
  const start = `${withoutNegation(spaced(text), block.pattern.negation)} `;
  const hasVariant =
    text.startsWith(`${block.pattern.negation} `) &&
    linesIn(block.pattern, block.nodes).some((line) => line.text.startsWith(start));
  return { text: spaced(text), holdsByDefault: !at.exists && !hasVariant };
}

/** The line is in effect but not printed, because other lines make it a default. */
function isHiddenSetting({ dialect, state }: Block, rule: Line): boolean {
  if (rule.text.includes("*")) return false;
  const spelled = predictLine(dialect, state, rule, { staysInMode: true, isLenient: true, onlySpells: true });
  if (spelled.kind !== "accepted" || spelled.stated.some(({ isAbsent }) => isAbsent)) return false;
  const sent = predictLine(dialect, state, rule, { staysInMode: true });
  return sent.kind === "accepted" && sent.changes.length === 0 && sent.stated.some(({ isAbsent }) => isAbsent);
}

/** An inner block with nothing but defaults exists, although the device does not print it. */
function unprintedBlocks({ dialect, state, nodes }: Block, rule: Line): readonly PrintedLine[] {
  if (state.mode.length === 0 || rule.children.length === 0 || rule.text.includes("*")) return [];
  const sent = predictLine(dialect, state, rule, { staysInMode: true });
  const entered = sent.kind === "accepted" && sent.changes.length === 0 ? sent.stated : [];
  return entered.filter(({ node }) => !nodes.has(nodeKey(node))).map((line) => ({ ...line, group: "" }));
}

function hiddenNegations({ pattern, nodes }: Block): readonly string[] {
  return [...pattern.children.values()]
    .filter(({ has, name }) => has.no !== undefined && !nodes.has(idOf(name)))
    .map(({ tokens }) => negation(tokens.filter((token) => typeof token === "string").join(" "), pattern.negation));
}

/** A trunk without a list allows all VLANs. */
function hasEveryNumber(
  { pattern, nodes, isForbidden }: Block,
  present: readonly PrintedLine[],
  { text }: Line,
): boolean {
  const { pattern: list, value = "none" } = matchLine(pattern, wordsOf(text), { absence: "none" })?.step ?? {};
  if (list?.kind !== "numbers" || nodes.has(idOf(list.name)) || value === "none") return false;
  return (isForbidden || value.startsWith("add ")) && present.some((line) => line.text === list.has.with);
}

/** A forbidden set may share no number with the line. A required one with `add` must be a part of it. */
function hasNumbers(line: PrintedLine, { text }: Line, isForbidden: boolean): boolean {
  if (line.pattern.kind !== "numbers") return false;
  const [, start, add, list = ""] = /^(.*?)( add)? (\S+)$/u.exec(spaced(text)) ?? [];
  const wanted = start === ownText(line, "") ? readNumbers(list) : undefined;
  const present = new Set(numbersIn(line.node));
  return (
    (isForbidden || add !== undefined) && wanted?.[isForbidden ? "some" : "every"]((each) => present.has(each)) === true
  );
}

/** Only a wildcard matches it. */
const UNKNOWN = "\0";
/** On EOS, this block is no interface. */
const PORT_DEFAULTS = "interface defaults";

/** Undefined if it depends on the line's secret. */
function matches(block: Block, line: PrintedLine, wanted: string, body: string | undefined): boolean | undefined {
  if (line.text === PORT_DEFAULTS && wanted.startsWith("interface *")) return false;
  if (!hasSecret(line))
    return (
      matchesWildcard(wanted, spaced(line.text)) &&
      (body === undefined || matchesWildcard(body.trim(), bodyOf(line.node)?.trim() ?? ""))
    );
  const [known = "", end = ""] = spaced(inGroup(line.group, ownText(line, UNKNOWN), line.pattern.negation)).split(
    UNKNOWN,
  );
  const fitsWith = (secret: string): boolean => matchesWildcard(wanted, known + secret + end);
  if (fitsWith(UNKNOWN)) return true;
  // A secret of one word can only help if it is one of the rule's words.
  if (line.pattern.value?.shape !== undefined) return isSecretAmong(block, line, wanted.split(" ").filter(fitsWith));
  const [fixed = ""] = wanted.split("*");
  return fixed.startsWith(known) || (fixed !== wanted && known.startsWith(fixed)) ? undefined : false;
}

function isSecretAmong({ communities }: Block, line: PrintedLine, words: readonly string[]): boolean | undefined {
  if (words.length === 0) return false;
  if (!words.every((word) => DEFAULT_COMMUNITIES.includes(word))) return undefined;
  const secret = valueIn(line);
  const equal = secret?.kind === "sealed" ? communities.get(secret.hmac) : undefined;
  return equal?.some((word) => words.includes(word));
}

function shown(line: PrintedLine): string {
  return hasSecret(line) ? inGroup(line.group, ownText(line, "(secret)"), line.pattern.negation) : line.text;
}

function spaced(text: string): string {
  return text.replace(/\s+/gu, " ");
}
