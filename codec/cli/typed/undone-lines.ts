/** Only the result of a text is loaded. So the rollback at the end of a ticket cancels its change, and the author must be told. */
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { NUMBER_EDIT, readNumbers } from "../number-set.ts";
import { isBlock } from "../pattern.ts";
import type { Effect } from "../predict/predict.ts";
import { pathOf } from "../predict/state.ts";
import { singleSpaced } from "../single-spaced.ts";
import type { Line } from "../split-lines.ts";
import { type LineProblem, problemAt } from "./line-problems.ts";
import type { TypedLine, Typing } from "./type-lines.ts";
import type { TypedText } from "./typed-text.ts";

/** What a line asks for, and what it takes away, as keys. */
interface Claims {
  readonly makes: readonly string[];
  readonly breaks: readonly string[];
}

/** The lines that undo a line of an earlier session. */
export function undoneLines({ gaps, lines }: TypedText, { typed }: Typing): readonly LineProblem[] {
  const first = lines[0]?.number;
  const starts = [...gaps].flatMap(([number, { endsSession }]) => (endsSession && number !== first ? number : []));
  if (starts.length === 0) return [];
  const reason = `the text has ${String(starts.length + 1)} configuration sessions, and only their result is loaded`;
  const notes = new Map<Line, LineProblem>();
  const earlier = new Map<string, Line>();
  const current = new Map<string, Line>();
  let passed = 0;
  for (const each of typed) {
    const { line, prediction, sourceOf } = each;
    if (prediction.kind === "refused" || sourceOf !== undefined) continue;
    for (; (starts[passed] ?? Infinity) <= line.number; passed += 1) {
      for (const [key, maker] of current) earlier.set(key, maker);
      current.clear();
    }
    const { makes, breaks } = prediction.stated.length === 0 ? entryClaims(each) : lineClaims(prediction);
    const undone = breaks.flatMap((key) => earlier.get(key) ?? []).find((old) => !keepsNumbers(old, line));
    if (undone !== undefined) notes.set(line, problemAt(each, `it undoes line ${String(undone.number)}; ${reason}`));
    for (const key of makes) current.set(key, line);
  }
  return [...notes.values()];
}

/** Entering a block asks for nothing. Removing one takes away all that is in it. */
function lineClaims({ stated, changes }: Effect): Claims {
  const settings = stated.filter(({ pattern, isAbsent }) => isAbsent || !isBlock(pattern));
  const own = changes.filter(({ isDerived }) => !isDerived);
  return {
    makes: [...settings, ...own].flatMap(({ path }) => [formatInstancePath(path), ...blocksAround(path)]),
    breaks: changes
      .flatMap(({ action, path }) => [formatInstancePath(path), action === "remove" ? inside(path) : []])
      .flat(),
  };
}

/** A list is written at the end of the text, so its commands are compared by their words. */
function entryClaims({ line, before }: TypedLine): Claims {
  const block = pathOf(before.modeChain);
  const [, negation, text = ""] = /^(no )?(.*)$/su.exec(singleSpaced(line.text)) ?? [];
  const [, number, rule] = /^(?:seq\w* )?(\d+) (.*)$/su.exec(text) ?? [];
  const keys = (isNegated: boolean): readonly string[] =>
    [text, number, rule].flatMap((words) =>
      words === undefined ? [] : JSON.stringify([inside(block), isNegated, words]),
    );
  const isNegated = negation !== undefined;
  return { makes: [...keys(isNegated), inside(block)], breaks: keys(!isNegated) };
}

function blocksAround(path: InstancePath): readonly string[] {
  return path.slice(1).map((_, at) => inside(path.slice(0, at + 1)));
}

function inside(path: InstancePath): string {
  return `${formatInstancePath(path)}/`;
}

/** `add` and `remove` change a set of numbers only in those that they name. */
function keepsNumbers(old: Line, later: Line): boolean {
  const [, verb, list = ""] = NUMBER_EDIT.exec(later.text) ?? [];
  if (verb === undefined) return false;
  const [, oldVerb = "add"] = NUMBER_EDIT.exec(old.text) ?? [];
  if (/^a/iu.test(verb) === /^a/iu.test(oldVerb)) return true;
  const named = new Set(readNumbers(/\S+$/u.exec(old.text)?.[0] ?? ""));
  return readNumbers(list)?.every((number) => !named.has(number)) === true;
}
