/**
 * The regular expressions of AS path lists and expanded community lists: POSIX syntax, in which `_` is a delimiter.
 * An expression can give strings that it may match, which become examples. It never backtracks, so its cost is known.
 */

export interface Expression {
  /** The positions at which a match can end, if it starts at one of `starts`. */
  readonly ends: (text: string, starts: Positions) => Positions;
  readonly samples: readonly string[];
  /** About how many tests of a character one search needs, for each position. */
  readonly cost: number;
}

type Positions = ReadonlySet<number>;

const MAX_COST = 5000;
const MAX_SAMPLE_LENGTH = 100;
/** A loop over a short text ends after about so many rounds. */
const LOOP_COST = 8;
const MAX_DEPTH = 4;
const MAX_SAMPLES = 24;
const MAX_REPEATS = 64;
const SAMPLE_CHARACTERS = ["1", "2", "3", "4", "5", "6", "7", "8", "9", "0", " ", ":"];
const TOKEN = /\[\^?[\d_,. :{}()-]+\]|\\\W|\{\d+,?\d*\}|[^]/gu;

/** Undefined for syntax that is not supported, such as a back reference, and for a costly expression. */
export function readExpression(source: string): Expression | undefined {
  const tokens: string[] = source.match(TOKEN)?.toReversed() ?? [];
  const expression = source.length > MAX_COST ? undefined : alternatives(tokens, 0);
  return expression !== undefined && tokens.length === 0 && expression.cost <= MAX_COST ? expression : undefined;
}

/** Anywhere in the text. */
export function isFoundIn({ ends }: Expression, text: string): boolean {
  return ends(text, new Set(Array.from({ length: text.length + 1 }, (_each, at) => at))).size > 0;
}

/** The next token is the last of `tokens`. */
function alternatives(tokens: string[], depth: number): Expression | undefined {
  const options: Expression[] = [];
  let current = EMPTY;
  while (tokens.length > 0 && tokens.at(-1) !== ")") {
    if (tokens.at(-1) === "|") {
      tokens.pop();
      options.push(current);
      current = EMPTY;
      continue;
    }
    const next = atom(tokens, depth);
    if (next === undefined) return undefined;
    current = sequence(current, withRepeats(next, tokens));
  }
  return oneOf([...options, current]);
}

function atom(tokens: string[], depth: number): Expression | undefined {
  const token = tokens.pop() ?? "";
  if (token === "(") {
    const inner = depth < MAX_DEPTH ? alternatives(tokens, depth + 1) : undefined;
    return tokens.pop() === ")" ? inner : undefined;
  }
  if (token === "^") return START;
  if (token === "$") return END;
  if (token === "_") return oneOf([character((each) => " ,{}()".includes(each)), START, END]);
  if (token === ".") return character(() => true);
  if (token.length > 2 && token.startsWith("[")) return characterClass(token);
  if (/^(?:\\\W|[\w :,-])$/u.test(token)) return literal(token.at(-1) ?? "");
  return undefined;
}

function withRepeats(inner: Expression, tokens: string[]): Expression {
  const token = tokens.at(-1) ?? "";
  const counts = { "*": "{0,}", "+": "{1,}", "?": "{0,1}" }[token] ?? token;
  const [, least, comma, most] = /^\{(\d+)(,?)(\d*)\}$/u.exec(counts) ?? [];
  if (least === undefined || Number(least) > MAX_REPEATS) return inner;
  tokens.pop();
  return repeated(inner, Number(least), comma === "" ? Number(least) : most === "" ? Infinity : Number(most));
}

function repeated(inner: Expression, least: number, most: number): Expression {
  const counts = [least, least + 1].filter((count) => count <= most);
  const samples = counts.flatMap((count) => inner.samples.map((each) => each.repeat(count)));
  return {
    samples: fewSamples(samples),
    cost: inner.cost * (least + Math.min(most - least, LOOP_COST)),
    ends: (text, starts) => {
      let fresh = starts;
      for (let count = 0; count < least && fresh.size > 0; count += 1) fresh = inner.ends(text, fresh);
      let all = fresh;
      for (let count = least; count < most && fresh.size > 0; count += 1) {
        fresh = inner.ends(text, fresh).difference(all);
        all = all.union(fresh);
      }
      return all;
    },
  };
}

function sequence(first: Expression, second: Expression): Expression {
  const samples = second.samples.flatMap((tail) => first.samples.map((head) => head + tail));
  return {
    samples: fewSamples(samples),
    cost: first.cost + second.cost,
    ends: (text, starts) => second.ends(text, first.ends(text, starts)),
  };
}

function oneOf(options: readonly Expression[]): Expression {
  return {
    samples: fewSamples(options.flatMap(({ samples }) => samples)),
    cost: options.reduce((sum, { cost }) => sum + cost, 0),
    ends: (text, starts) => new Set(options.flatMap(({ ends }) => [...ends(text, starts)])),
  };
}

function fewSamples(samples: readonly string[]): readonly string[] {
  return [...new Set(samples)].filter(({ length }) => length <= MAX_SAMPLE_LENGTH).slice(0, MAX_SAMPLES);
}

function characterClass(token: string): Expression {
  const isNegated = token.startsWith("[^");
  const ranges = [...token.slice(isNegated ? 2 : 1, -1).matchAll(/(.)(?:-(.))?/gu)];
  return character((each) => ranges.some(([, from = "", to = from]) => from <= each && each <= to) !== isNegated);
}

function literal(text: string): Expression {
  return { ...character((each) => each === text), samples: [text] };
}

function character(test: (each: string) => boolean): Expression {
  return {
    samples: SAMPLE_CHARACTERS.filter(test).slice(0, 1),
    cost: 1,
    ends: (text, starts) =>
      new Set([...starts].flatMap((at) => (at < text.length && test(text.charAt(at)) ? at + 1 : []))),
  };
}

function position(test: (text: string, at: number) => boolean): Expression {
  return { samples: [""], cost: 1, ends: (text, starts) => new Set([...starts].filter((at) => test(text, at))) };
}

const EMPTY = position(() => true);
const START = position((_text, at) => at === 0);
const END = position((text, at) => at === text.length);
