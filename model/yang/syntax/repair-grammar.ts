/** Removes the statements that break the grammar, so that a tolerant compile can use the rest of the module. */
import { type ArgumentForm, unexpectedArgument } from "./argument-forms.ts";
import { type StatementGrammar, grammarOf } from "./grammar.ts";
import { type YangStatement, isExtensionStatement } from "../statement.ts";

/** Without one of these the parent would describe different data, so the parent is removed with it. */
const ESSENTIAL: ReadonlySet<string> = new Set(["config", "ordered-by", "modifier", "type"]);

/**
 * The statement with a valid argument and valid substatements, or undefined if it is unusable. YANG 1.1 statements are
 * kept in YANG 1 modules. Reports nothing: `checkGrammar` finds the same mistakes.
 */
export function repairGrammar(statement: YangStatement): YangStatement | undefined {
  const grammar = grammarOf(statement.keyword, statement.argument?.trim());
  if (grammar === undefined) return undefined;
  const form = grammar.argument;
  const argument = form === "none" ? undefined : repairArgument(statement, form);
  if (form !== "none" && argument === undefined) return undefined;
  const children = repairChildren(statement, grammar);
  if (children === undefined) return undefined;
  const complete = grammar.required["1"].every((keyword) => children.some((each) => each.keyword === keyword));
  return complete ? { ...statement, argument, children } : undefined;
}

function repairArgument({ keyword, argument }: YangStatement, form: ArgumentForm): string | undefined {
  if (argument === undefined) return keyword === "presence" ? "" : undefined;
  // Devices advertise and import a malformed revision date as it is written.
  if (form === "date") return argument;
  const trimmed = form.endsWith("-path") ? argument.replace(/\s/g, "").replace(/\/$/, "") : argument.trim();
  return [argument, trimmed].find((each) => unexpectedArgument(each, form) === undefined);
}

function repairChildren(parent: YangStatement, grammar: StatementGrammar): readonly YangStatement[] | undefined {
  const kept: YangStatement[] = [];
  const seen = new Set<string>();
  for (const child of parent.children) {
    const max = isExtensionStatement(child) ? Infinity : grammar.children["1.1"].get(child.keyword)?.max;
    if (max === undefined || (max === 1 && seen.has(child.keyword))) continue;
    const repaired = isExtensionStatement(child) ? child : repairGrammar(child);
    if (repaired !== undefined) {
      kept.push(repaired);
      seen.add(child.keyword);
    } else if (ESSENTIAL.has(child.keyword)) return undefined;
  }
  return kept;
}
