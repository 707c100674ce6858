/** The `lines` of a compliance rule, read as the text of Junos or SR Linux. */
import { commandsOf } from "../../codec/set-text/commands.ts";
import { type Step, pathTextOf, stepsTo } from "../../codec/set-text/match-words.ts";
import { SetTextError, type Word, statementsOf } from "../../codec/set-text/statements.ts";
import type { SetSyntax } from "../../codec/set-text/syntax.ts";
import { TextLines } from "../../codec/text-lines.ts";
import type { DataNode } from "../../model/tree.ts";
import { type Value, displayValue } from "../../model/value.ts";
import type { LinesSubject, Unanswerable } from "./subject.ts";

export interface RuleLine {
  /** Its last node. */
  readonly step: Step;
  readonly isForbidden: boolean;
  /** It does not forbid the nodes that the other lines require. */
  readonly exceptsRequired?: boolean;
}

/** One for each innermost node. A line that does not fit the modules shows that the rule is meant for other devices. */
export function ruleLines(syntax: SetSyntax, subject: LinesSubject): readonly RuleLine[] | Unanswerable {
  const { having, noOther } = subject;
  if (having !== undefined) return { reason: "not-evaluated", message: "having needs a CLI device" };
  const own = linesOf(syntax, subject);
  if ("reason" in own || noOther === undefined) return own;
  const others = linesOf(syntax, { lines: noOther, forbidden: true });
  return "reason" in others ? others : [...own, ...others.map((each) => ({ ...each, exceptsRequired: true }))];
}

function linesOf(syntax: SetSyntax, subject: LinesSubject): readonly RuleLine[] | Unanswerable {
  try {
    const lines = readLines(syntax, subject);
    return lines.length > 0 ? lines : { reason: "not-evaluated", message: "the rule has no statement" };
  } catch (error) {
    if (!(error instanceof SetTextError)) throw error;
    const { line } = new TextLines(subject.lines, "lines").positionOf(error.offset);
    return { reason: "not-evaluated", message: `line ${String(line)} of the rule: ${error.message}` };
  }
}

function readLines(syntax: SetSyntax, { lines, forbidden }: LinesSubject): readonly RuleLine[] {
  const statements = Array.from(statementsOf(syntax.vendor, lines), (each) => ({
    ...each,
    words: each.words.map(asPattern),
  }));
  const commands = [...commandsOf(syntax, statements)];
  const blocks = new Set(commands.flatMap(({ step }) => stepsTo(step?.parent).map(pathTextOf)));
  return commands.flatMap((command): RuleLine | [] => {
    if (command.verb === "misfit") throw new SetTextError(command.offset, command.message);
    // SR Linux's `set` of a leaf-list. A rule allows further values.
    if (command.verb === "replace" && command.step.schema.kind === "leaf-list") return [];
    if (command.verb === "delete" && !forbidden) return { step: command.value ?? command.step, isForbidden: true };
    if (command.verb !== "set") throw new SetTextError(command.offset, `this rule cannot use ${command.verb}`);
    const { step, isHead = false } = command;
    return isHead && blocks.has(pathTextOf(step)) ? [] : { step, isForbidden: forbidden };
  });
}

function asPattern(word: Word): Word {
  if (word.items !== undefined) return { ...word, items: word.items.map(asPattern) };
  return word.text.includes("*") ? { ...word, form: "pattern" } : word;
}

/** Junos has a `*` of its own in `syslog user *`, and in the keys of a group, such as `<ge-*>`. */
export function hasWildcard({ schema, node }: Step): boolean {
  if (schema.name === "user" && schema.parent?.name === "syslog") return false;
  return valuesOf(node).some((value) => displayValue(value).includes("*") && !isGroupPattern(value));
}

export function isGroupPattern(value: Value): boolean {
  return /^<.*>$/u.test(displayValue(value));
}

/** The keys or the value of a node. */
export function valuesOf(node: DataNode | undefined): readonly Value[] {
  if (node?.kind === "entry") return node.keys;
  return node !== undefined && "value" in node ? [node.value] : [];
}

/** The steps up to the innermost entry with a `*`, other than the line's last node. They select where the rest must be. */
export function selectingSteps(line: Step): readonly Step[] {
  const above = stepsTo(line.parent);
  return above.slice(0, above.map(hasWildcard).lastIndexOf(true) + 1);
}
