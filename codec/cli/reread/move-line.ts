/**
 * Where another dialect keeps one line, whether or not the configuration has it. Each line along the path is printed
 * and matched again:
 *
 *     /line[text='router rip']/line[text='version 2']      router rip      /router-rip/version = 2
 *                                                           version 2
 */
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { indentsSettings } from "../indented-settings.ts";
import { type Match, matchLine, unmatchedStep, wordsOf } from "../match-line.ts";
import { BODY, type Pattern, UNMATCHED, withoutCount } from "../pattern.ts";
import { withoutRanges } from "../ranges.ts";
import { bodyOf, wholeText } from "../statements.ts";
import { type PlacedLine, type Position, placeStep, topOf } from "./placed-line.ts";
import { type CliModel, isIgnored } from "./reread-tree.ts";

export interface MoveContext {
  readonly from: CliModel;
  readonly to: CliModel;
  /** The top-level lines of the configuration. */
  readonly globals: ReadonlySet<string>;
  /** The clear text of a leaf, by its earlier path. */
  readonly valueAt: (path: string) => string | undefined;
  /** By earlier path. */
  readonly hasLinesBelow: (path: string) => boolean;
  /** Does the reread configuration have this path? */
  readonly exists: (path: string) => boolean;
}

export interface LineMove {
  /** Undefined if the path names a whole top-level list. */
  readonly source: PlacedLine | undefined;
  /** What the path names in that line: its value, its body, one of its numbers, or a whole list. */
  readonly rest: InstancePath;
  /** None for a line that is now ignored, several for `vlan 10,20`. */
  readonly targets: readonly MovedLine[];
}

export interface MovedLine extends PlacedLine {
  /** The block or group around it. */
  readonly parent: Position;
}

export function moveLine(path: InstancePath, context: MoveContext): LineMove {
  const chain = linesAlong(path, context);
  let targets: readonly MovedLine[] | undefined;
  let groups: PlacedLine[] = [];
  let above: readonly string[] = [];
  for (const line of chain) {
    const isLast = line === chain.at(-1);
    if (line.pattern.has.inline !== undefined && !isLast) {
      groups.push(line);
      continue;
    }
    const whole = { groups, line, above, hasChildren: !isLast || context.hasLinesBelow(line.pathText) };
    targets = (targets?.map(blockBelow) ?? [topOf(context.to)]).flatMap((block) => moveInto(block, whole, context));
    above = [...above, wholeText([...groups, line])];
    groups = [];
  }
  return { source: chain.at(-1), rest: path.slice(chain.length), targets: targets ?? [] };
}

/** The block of the lines that are indented below this one. */
function blockBelow(line: MovedLine): Position {
  return line.pattern.has.switches === "indents" ? line.parent : line;
}

function linesAlong(path: InstancePath, { from, valueAt }: MoveContext): readonly PlacedLine[] {
  const chain: PlacedLine[] = [];
  for (const segment of path) {
    const parent = chain.at(-1) ?? topOf(from);
    const pattern = parent.pattern.children.get(segment.name);
    if (pattern === undefined || (pattern.kind === "list" && segment.kind !== "entry")) break;
    const text = formatInstancePath([...parent.path, segment]);
    const keys = segment.kind === "entry" ? segment.keys.map(({ value }) => value) : [];
    const value = valueAt(valuePath(pattern, text));
    chain.push(placeStep(parent, { pattern, keys, value }, valueAt(`${text}/${BODY}`)));
  }
  return chain;
}

/** The path of the leaf that holds a line's value. For a set of numbers, that of the set. */
export function valuePath({ kind, value }: Pattern, line: string): string {
  return kind === "leaf" || kind === "numbers" || value === undefined ? line : `${line}/${value.name}`;
}

interface WholeLine {
  readonly groups: readonly PlacedLine[];
  readonly line: PlacedLine;
  /** The lines of the blocks around it. */
  readonly above: readonly string[];
  readonly hasChildren: boolean;
}

function moveInto(block: Position, whole: WholeLine, context: MoveContext): readonly MovedLine[] {
  const { groups, line, above } = whole;
  const namesake = isPrintable(line) ? undefined : byName(block, [...groups, line]);
  if (namesake !== undefined) return [namesake];
  const text = wholeText([...groups, line]);
  if (line.pattern.has.inline !== undefined || isIgnored(context.to.dialect, text, above.length)) return [];
  const hasChildren = whole.hasChildren && !indentsSettings(block.pattern, text);
  const hasBody = bodyOf(line.node) !== undefined;
  const options = { absence: "declared", globals: context.globals, hasChildren, hasBody, above } as const;
  return withoutRanges(block.pattern, { text, number: 0, children: [] }).flatMap((each) => {
    const match = matchLine(block.pattern, wordsOf(each.text), options);
    return match === undefined ? [] : placeMatch(block, match, whole, context);
  });
}

/** False for a group, and for a line whose value is not known. */
function isPrintable({ pattern: { has, value, name }, step }: PlacedLine): boolean {
  if (has.inline !== undefined) return false;
  const takesValue = name !== UNMATCHED && (value ?? has.toggle) !== undefined;
  return !takesValue || step.value !== undefined;
}

function byName(block: Position, lines: readonly PlacedLine[]): MovedLine | undefined {
  let placed: MovedLine | undefined;
  for (const { step } of lines) {
    const parent: Position = placed ?? block;
    const pattern = parent.pattern.children.get(step.pattern.name);
    if (pattern?.keys.length !== step.keys.length) return undefined;
    placed = { ...placeStep(parent, { ...step, pattern }), parent };
  }
  return placed;
}

/** The reader keeps a line as unmatched if its node has another value, and counts repeated lines. */
function placeMatch(
  block: Position,
  match: Match,
  { line, hasChildren, above }: WholeLine,
  context: MoveContext,
): MovedLine {
  const parent = match.groups.reduce<Position>((at, group) => placeStep(at, group), block);
  const body = bodyOf(line.node);
  const step = unmatchedStep(parent.pattern, match.words, { hasChildren, above });
  const [key = ""] = line.step.keys;
  const count = key.slice(withoutCount(key).length);
  const unmatched = step && placeStep(parent, { ...step, keys: [`${step.keys[0] ?? ""}${count}`] }, body);
  const staysUnmatched =
    unmatched !== undefined && line.pattern.name === UNMATCHED && context.exists(unmatched.pathText);
  if (staysUnmatched) return { ...unmatched, parent };
  return { ...placeStep(parent, match.step, body), parent, isDefault: match.isAbsent };
}
