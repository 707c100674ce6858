/** Selectors name other lines: `/interface * > ip router isis $name`. */
import { type Types, readGrammar } from "../grammar/read-grammar.ts";
import { type Term, type Variables, termText } from "../grammar/term.ts";

/** A way through nested blocks to a line. */
export interface Route<Step> {
  /** A number counts the blocks above the one that holds the line. */
  readonly start: "top" | "inside" | number;
  readonly steps: readonly Step[];
}

/** Its alternatives. */
export type Selector = readonly Route<Term>[];

export function readRoute<Step>(text: string, readStep: (text: string) => Step): Route<Step> {
  const [, mark = "", rest = ""] = /^(\/|\.\/|(?:\.\.\/)*)(.*)$/su.exec(text.trim()) ?? [];
  const steps = rest.split(" > ").map(readStep);
  if (mark === "/") return { start: "top", steps };
  return { start: mark === "./" ? "inside" : mark.length / "../".length, steps };
}

/** Throws NotationError. */
export function readSelector(text: string, types: Types): Selector {
  return text.split(" || ").map((each) => readRoute(each, (step) => readGrammar(step, types)));
}

/** For messages. */
export function selectorText(selector: Selector, variables: Variables): string {
  return selector.map(({ steps }) => steps.map((step) => termText(step, variables)).join(" > ")).join(" or ");
}
