/** The grammar of commands and selectors. `docs/reference/dialects.md` describes its notation. */

export type Term =
  | { readonly kind: "keyword"; readonly word: string; readonly stored: string }
  | WordTerm
  /** One or more words. */
  | { readonly kind: "rest"; readonly keepsSpaces: boolean }
  | { readonly kind: "variable"; readonly name: string }
  | { readonly kind: "slot"; readonly name: string; readonly term: Term; readonly fallback?: string | undefined }
  | { readonly kind: "sequence" | "choice" | "options"; readonly terms: readonly Term[] }
  | { readonly kind: "optional"; readonly term: Term }
  | { readonly kind: "repeat"; readonly term: Term; readonly isSorted: boolean };

export interface WordTerm {
  readonly kind: "word";
  /** As the profile writes it: `ipv4`, `1-255`, `/REGEX/`. */
  readonly type: string;
  /** The form that the device stores. Undefined if the text is not of this type. */
  readonly read: (text: string) => string | undefined;
  /** The same for two words, such as an address and its netmask. */
  readonly readPair?: (first: string, second: string) => string | undefined;
  readonly sortKey?: (text: string) => string;
  /** Its groups become variables. */
  readonly regExp?: RegExp;
}

export type Variables = Readonly<Record<string, string | undefined>>;

/** A fault in the text of a pattern. The reader of patterns adds the line. */
export class NotationError extends Error {}

/** In a variable, this word matches any words. No line has it. */
export const WILDCARD = "\0";
export const ANY_WORD: WordTerm = { kind: "word", type: "word", read: (text) => text };
export const REST: Term = { kind: "rest", keepsSpaces: false };
export const ANY_REST: Term = optional(REST);

export function keyword(word: string): Term {
  return { kind: "keyword", word, stored: word };
}

export function sequence(terms: readonly Term[]): Term {
  return { kind: "sequence", terms };
}

export function optional(term: Term): Term {
  return { kind: "optional", term };
}

/** The terms that every match passes through, in order. */
export function partsOf(term: Term): readonly Term[] {
  return term.kind === "sequence" ? term.terms.flatMap(partsOf) : [term];
}

export function slotsIn(term: Term): readonly Extract<Term, { kind: "slot" }>[] {
  if ("terms" in term) return term.terms.flatMap(slotsIn);
  const inner = "term" in term ? slotsIn(term.term) : [];
  return term.kind === "slot" ? [term, ...inner] : inner;
}

/** For messages. */
export function termText(term: Term, variables: Variables = {}): string {
  const textOf = (inner: Term): string => termText(inner, variables);
  switch (term.kind) {
    case "keyword":
      return term.word;
    case "word":
      return `<${term.type}>`;
    case "rest":
      return "...";
    case "variable":
      return variables[term.name]?.replace(WILDCARD, "...") ?? "";
    case "slot":
      return textOf(term.term);
    case "sequence":
      return term.terms.map(textOf).filter(Boolean).join(" ");
    case "choice":
      return `(${term.terms.map(textOf).join("|")})`;
    case "options":
      return term.terms.map((each) => `[${textOf(each)}]`).join(" ");
    case "optional":
      return term === ANY_REST ? "..." : `[${textOf(term.term)}]`;
    case "repeat":
      return `${textOf(term.term)}...`;
  }
}
