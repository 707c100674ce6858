/** Parses the notation of a grammar. */
import { ANY_REST, ANY_WORD, NotationError, type Term, optional, sequence } from "./term.ts";
import { literalType } from "./word-types.ts";

export type Types = ReadonlyMap<string, Term>;

interface Input {
  /** The next token is the last. */
  readonly tokens: string[];
  readonly types: Types;
}

const TOKEN = /<[^\s>]+>|(?<=[>)])\+\+?|[()[\]{}|]|[^\s()[\]{}|]+/gu;
const SLOT = /^<(?:([a-z][\w-]*):)?(\/.+\/|[^=]+)(?:=(.+))?>$/u;

/** Throws NotationError. */
export function readGrammar(text: string, types: Types): Term {
  const tokens = [...(text.match(TOKEN) ?? [])].reverse();
  return oneOf(alternatives({ tokens, types }, undefined));
}

function oneOf(terms: readonly Term[]): Term {
  const [first, second] = terms;
  return first !== undefined && second === undefined ? first : { kind: "choice", terms };
}

function alternatives(input: Input, closer: string | undefined): readonly Term[] {
  let terms: Term[] = [];
  const all = [terms];
  for (let token = input.tokens.pop(); token !== closer; token = input.tokens.pop()) {
    if (token === undefined) throw new NotationError(`a closing ${closer ?? ""} is missing`);
    if (token === "|") {
      terms = [];
      all.push(terms);
    } else terms.push(repeated(input, termOf(input, token)));
  }
  return all.map(sequence);
}

/** The variable of a repeated slot holds all its words. */
function repeated({ tokens }: Input, term: Term): Term {
  if (!/^\+\+?$/u.test(tokens.at(-1) ?? "")) return term;
  const isSorted = tokens.pop() === "++";
  if (term.kind === "slot") return { ...term, term: { kind: "repeat", term: term.term, isSorted } };
  return { kind: "repeat", term, isSorted };
}

function termOf(input: Input, token: string): Term {
  if (token === "(") return oneOf(alternatives(input, ")"));
  if (token === "[") return optional(oneOf(alternatives(input, "]")));
  if (token === "{") return { kind: "options", terms: alternatives(input, "}") };
  if (")]}".includes(token)) throw new NotationError(`${token} closes nothing`);
  return token.startsWith("<") ? slotOf(token, input.types) : wordOf(token);
}

function wordOf(token: string): Term {
  if (token === "*") return ANY_WORD;
  if (token === "...") return ANY_REST;
  if (token === "$") throw new NotationError("functions are for commands; a selector can have only variables");
  if (token.startsWith("$")) return { kind: "variable", name: token.slice(1) };
  if (token.endsWith("*"))
    return { kind: "word", type: token, read: (text) => (text.startsWith(token.slice(0, -1)) ? text : undefined) };
  const [word = "", stored = word] = token.split("=");
  return { kind: "keyword", word, stored };
}

function slotOf(token: string, types: Types): Term {
  const [, name = "", type = "", fallback] = SLOT.exec(token) ?? [];
  const term = types.get(type) ?? literalType(type);
  if (term !== undefined) return name === "" && fallback === undefined ? term : { kind: "slot", name, term, fallback };
  if (name === "" && /^[a-z][\w-]*$/u.test(type)) return { kind: "slot", name: type, term: ANY_WORD, fallback };
  throw new NotationError(`${token} has no known type; declare it with @type before this line`);
}
