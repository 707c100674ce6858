/** The nodes that the `lines` of a rule state. A line with lines below it only names their place. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Match, matchLine } from "../../codec/cli/match-line.ts";
import { UNMATCHED, isIdentified } from "../../codec/cli/pattern.ts";
import { type Context, contextIn, nodeOf } from "../../codec/cli/read-lines.ts";
import { type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { InstancePath } from "../../model/path.ts";
import { type DataNode, isUserOrdered, segmentOf, walkNode } from "../../model/tree.ts";
import type { Template } from "../compile/expression.ts";
import { type YieldContext, bareYield, inListedOrder } from "../compile/node-yields.ts";
import { ruleProblem } from "../compile/rule-problem.ts";
import type { Yield } from "../compile/yield.ts";
import { type FilledLine, type FilledText, type LinesRound, filledLines } from "./line-template.ts";
import { absencePath } from "../dialects/text-paths.ts";
import { schemaAlong } from "../../plan/schema-along.ts";
import { presentState } from "./present-lines.ts";
import { spelledLines, typeRound } from "./spelled-lines.ts";
import type { StatedLists } from "./stated-lists.ts";
import { secretWords } from "./line-secrets.ts";
import { setSyntaxOf } from "../../codec/set-text/syntax.ts";
import { claimedList } from "./claimed-list.ts";
import { setLineYields } from "./set-line-yields.ts";

type Yields = Result<readonly Yield[]>;

interface Place extends Context {
  readonly path: InstancePath;
}

interface Placed extends Place {
  readonly node: DataNode;
}

/** A function must be called after the last round of the service: the round has entries of `lists`. */
export function linesYields(template: Template, round: LinesRound, lists: StatedLists): Yields | (() => Yields) {
  const { schema, device, desired } = round.target;
  const syntax = setSyntaxOf(schema);
  if (syntax !== undefined) return setLineYields(syntax, template, round);
  const dialect = dialectOf(schema);
  if (dialect === undefined)
    return failure([
      ruleProblem(
        "rule-path",
        `lines need a CLI device, or the modules of Junos or SR Linux; ${device} has neither`,
        template.position,
        "a when condition that leaves it out",
      ),
    ]);
  const filled = filledLines(template, dialect, round.scope, round.budget);
  if (filled.kind === "error") return filled;
  const state = presentState(dialect, schema, desired?.items);
  const yieldsOf = (text: FilledText, typing = typeRound(dialect, state, text)): Yields => {
    const lines = spelledLines(dialect, text, typing);
    return lines.kind === "ok"
      ? blockYields({ schema, pattern: dialect.root, schemas: schema.roots, path: [] }, lines.value, round)
      : lines;
  };
  const typing = typeRound(dialect, state, filled.value);
  const { absent, exclusive } = round.rule;
  const complete = absent ? undefined : lists.note(state, filled.value, typing.typed, exclusive === true);
  return complete === undefined ? yieldsOf(filled.value, typing) : () => yieldsOf(complete());
}

function blockYields(place: Place, lines: readonly FilledLine[], round: LinesRound): Yields {
  return mapOk(allOk(lines.map((line) => lineYields(place, line, round))), (all) => all.flat());
}

/** The match of a line, its node, and the nodes of its inline groups. */
function placeLine(
  place: Place,
  line: FilledLine,
): { match: Match; own: Placed; chain: readonly Placed[] } | undefined {
  const { words, body, children } = line;
  const match = matchLine(place.pattern, words, {
    absence: "any",
    hasChildren: children.length > 0,
    hasBody: body !== undefined,
  });
  const chain: Placed[] = [];
  for (const step of match === undefined ? [] : [...match.groups, match.step]) {
    const at = chain.at(-1) ?? place;
    const node = nodeOf(at, step, step === match?.step ? body : undefined);
    chain.push({ ...contextIn(at, step.pattern, node), node, path: [...at.path, segmentOf(node)] });
  }
  const own = chain.at(-1);
  return match && own && { match, own, chain };
}

function lineYields(place: Place, line: FilledLine, round: LinesRound): Yields {
  const refused = (message: string): Yields => failure([ruleProblem("rule-value", message, line.position)]);
  const placed = placeLine(place, line);
  if (placed === undefined) return refused("the line is nested too deeply");
  const { match, own, chain } = placed;
  const problem = lineProblem(match, line, round.rule.absent);
  if (problem !== undefined) return refused(problem);
  const base = { ...round.base, writer: line.position };
  if (isIdentified(own.pattern) && (match.isAbsent || round.rule.absent)) {
    const absence = bareYield({ path: own.path, schema: own.node.schema }, base);
    return allOk([absentSecret({ ...absence, absent: true }, line, match.step)]);
  }
  if (
    line.children.length === 0 &&
    round.rule.absent &&
    own.pattern.kind !== "numbers" &&
    match.step.value !== undefined
  ) {
    const path = absencePath(own);
    const schema = schemaAlong(own.schema, path).at(-1) ?? own.node.schema;
    return ok([{ ...bareYield({ path, schema }, base), absent: true }]);
  }
  if (line.children.length === 0 && (match.isAbsent || round.rule.absent)) {
    const numbers =
      own.pattern.kind === "numbers" && !match.isAbsent ? [...walkNode(own.path, own.node)].slice(1) : [own];
    return ok(numbers.map(({ path, node }) => ({ ...bareYield({ path, schema: node.schema }, base), absent: true })));
  }
  const isStated =
    !round.rule.absent && (line.children.length === 0 || match.step.value !== undefined || own.pattern.isOrdered);
  const parts = [
    isStated ? statedYields(own, match, line, { ...round, base }) : ok([]),
    (round.rule.exclusive === true || line.isExclusive === true) && line.children.length === 0
      ? claim(chain, base)
      : blockYields(own, line.children, round),
  ];
  return mapOk(allOk(parts), (all) => all.flat());
}

function lineProblem({ step, words, isAbsent }: Match, line: FilledLine, isAbsentRule: boolean): string | undefined {
  if (isAbsent && isAbsentRule) return "the line states a default, which cannot be absent";
  const { value, pattern } = step;
  const removesLine = isAbsent || (isAbsentRule && line.children.length === 0 && pattern.value?.type === "secret");
  if (isIdentified(pattern) && value === undefined) return "only its secret identifies the line; write the whole line";
  if (removesLine && !isIdentified(pattern) && value !== undefined && value !== pattern.has.default)
    return "the line would be removed whatever its value; if you mean that, write no and the line without its value, in a rule without absent";
  const references = line.words.filter(({ reference }) => reference !== undefined);
  const hidden = pattern.value?.type === "secret" ? (value ?? "").split(/\s+/u) : [];
  if (references.length > hidden.filter((word) => references.some(({ text }) => text === word)).length)
    return "a map must be a secretRef, and the whole secret of its line";
  if (step.pattern.name !== UNMATCHED) return undefined;
  if (step.value !== undefined)
    return "the line seems to have a secret, and matches no pattern; add one to the device's profile";
  const isKeyword = words[Number(words[0]?.text === pattern.negation)]?.isParameter === true;
  return isKeyword || words.some(({ text }) => /\s/u.test(text))
    ? "the line matches no pattern of the device's profile, so an expression cannot give its first word or several words"
    : undefined;
}

function statedYields(own: Placed, { step }: Match, line: FilledLine, { base, target }: LinesRound): Yields {
  const nodes = [...walkNode(own.path, own.node)];
  return allOk(
    nodes.map(({ path, node }): Result<Yield> => {
      const made = inListedOrder(bareYield({ path, schema: node.schema }, base));
      // Without its set, a trunk allows everything. So `add` neither creates the set nor removes it later.
      if (!("value" in node))
        return ok(
          step.pattern.kind === "numbers" && step.value?.startsWith("add ") ? { ...made, relation: "depends" } : made,
        );
      const text = node.value.kind === "plain" ? node.value.text : "";
      const isSecret =
        target.isSecret(node.schema, text) && (target.isSecret(node.schema) || target.acceptsLiteral?.(text) !== true);
      if (!isSecret) return ok({ ...made, value: node.value });
      return withSecret(made, line, step);
    }),
  );
}

function withSecret(made: Yield, line: FilledLine, { value = "" }: Match["step"]): Result<Yield> {
  return mapOk(secretWords(line, value, made.text), (words) => ({
    ...made,
    ...words.find((word) => typeof word !== "string"),
    secretWords: words,
  }));
}

/** The secret to remove may be a literal, such as the community `public`. */
function absentSecret(made: Yield, line: FilledLine, step: Match["step"]): Result<Yield> {
  const isLiteral = line.words.every(({ reference }) => reference === undefined);
  return isLiteral ? ok({ ...made, secretWords: [step.value ?? ""] }) : withSecret(made, line, step);
}

/** The innermost list of the line itself. The unmatched lines of a block are one list only where their order counts. */
function claim(chain: readonly Placed[], base: YieldContext["base"]): Yields {
  const nodes = chain.flatMap(({ path, node }) => [...walkNode(path, node)]);
  const entry = nodes.filter(({ node }) => node.kind === "entry" || node.kind === "leaf-list-entry").at(-1);
  const isList = entry !== undefined && (entry.node.schema.name !== UNMATCHED || isUserOrdered(entry.node.schema));
  return claimedList(isList ? { path: entry.path, schema: entry.node.schema } : undefined, base);
}
