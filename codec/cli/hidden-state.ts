/** Rules for state that a device keeps and does not print. docs/reference/dialects.md has examples. */
import { BUILT_IN_TYPES } from "./grammar/word-types.ts";
import { type Selector, readSelector } from "./patterns/selector.ts";

export interface HiddenStateSource {
  readonly on: "set" | "remove";
  readonly line: string;
  readonly ifBefore?: string;
  readonly ifAfter?: string;
  readonly unlessAfter?: string;
  readonly first?: string;
  readonly verify?: string;
  readonly negateErased?: boolean;
  readonly rewrite?: string;
  readonly warning?: string;
  readonly loss?: string;
}

export interface HiddenStateRule
  extends Omit<HiddenStateSource, "line" | "ifBefore" | "ifAfter" | "unlessAfter" | "rewrite"> {
  /** Its line and its conditions, as the profile has them. */
  readonly identity: string;
  readonly line: RegExp;
  readonly ifBefore: Selector | undefined;
  readonly ifAfter: Selector | undefined;
  readonly unlessAfter: Selector | undefined;
  readonly rewrite: Selector | undefined;
}

/** Throws NotationError. */
export function readHiddenStateRule(source: HiddenStateSource): HiddenStateRule {
  return {
    ...source,
    identity: JSON.stringify([source.line, source.ifBefore, source.ifAfter, source.unlessAfter]),
    line: new RegExp(source.line, "u"),
    ifBefore: optionalSelector(source.ifBefore),
    ifAfter: optionalSelector(source.ifAfter),
    unlessAfter: optionalSelector(source.unlessAfter),
    rewrite: optionalSelector(source.rewrite),
  };
}

function optionalSelector(text: string | undefined): Selector | undefined {
  return text === undefined ? undefined : readSelector(text, BUILT_IN_TYPES);
}
