/** A rule list is a block or group whose first matching entry decides, such as an ACL. Its pattern has `%entries`. */
import { childrenIn } from "../../../model/tree.ts";
import { matchGrammar } from "../grammar/match-grammar.ts";
import { matchLine } from "../match-line.ts";
import { type Pattern, type Property, hasAnyRule } from "../pattern.ts";
import { filled } from "../patterns/template.ts";
import { activeRules, decidingRule, lineScope } from "../predict/conditions.ts";
import { exists } from "../predict/select.ts";
import { type CliState, extended, lastOf, nodeAt, pathOf, topOf } from "../predict/state.ts";
import type { Chain } from "../predict/store.ts";
import { singleSpaced } from "../single-spaced.ts";
import { type Statement, ownText, statementsIn, wholeText } from "../statements.ts";
import { wordsOf } from "../words.ts";
import { NUMBERINGS, type Numbering, splitEntry } from "./entries.ts";
import { holdsNamedLists, listName } from "./named-lists.ts";
import { ruleKey } from "./rule-key.ts";

export function isRuleList({ pattern }: { readonly pattern: Pattern }): boolean {
  return hasAnyRule(pattern, "entries");
}

/** Its entries and remarks, without settings such as counters. */
export function entryLines(state: CliState, list: Chain): readonly Statement[] {
  const lines = statementsIn(lastOf(list).pattern, childrenIn(nodeAt(state, pathOf(list))));
  return lines.filter((line) => isEntryOf(lastOf(list), line));
}

export function isEntryOf(list: Statement, line: Statement): boolean {
  return holdsNamedLists(list) ? listName(ownText(line)) !== "" : splitEntry(ownText(line)) !== undefined;
}

export function entryTexts(state: CliState, list: Chain): readonly string[] {
  return entryLines(state, list).map((line) => ownText(line));
}

/** The list's own lines decide, then the conditions of `%entries`, then the lines that are to be written. */
export function numberingOf(state: CliState, list: Chain, wanted: readonly string[]): Numbering {
  const declared = lastOf(list).pattern.rules.filter(({ name }) => name === "entries");
  const active = Array.from(activeRules(lineScope(topOf(state), list), "entries"), ({ rule }) => rule);
  const candidates = (rules: typeof declared): readonly Numbering[] =>
    rules.flatMap(({ argument }) => NUMBERINGS.get(String(argument)) ?? []);
  const present = entryTexts(state, list);
  const likely = [
    ...candidates(active).filter((each) => prints(each, wanted)),
    ...candidates([...active, ...declared]),
  ];
  const found = likely.find((each) => prints(each, present)) ?? likely[0];
  if (found === undefined) throw new RangeError(`%entries must be one of ${[...NUMBERINGS.keys()].join(", ")}`);
  return found;
}

function prints({ shows }: Numbering, lines: readonly string[]): boolean {
  const rules = lines.flatMap((line) => splitEntry(line) ?? []).filter(({ rule }) => !rule.startsWith("remark"));
  if (shows === "irregular") return rules[0]?.seq !== 10;
  return rules.every(({ seq }) => (seq !== undefined) === (shows === "all"));
}

/** The argument of a property of the list, with its variables filled in. */
export function listSetting(state: CliState, list: Chain, property: Property): string | undefined {
  const active = decidingRule(lineScope(topOf(state), list), property);
  return active && filled(String(active.rule.argument), active.variables);
}

/** Returns a function that gives a rule as the device prints it, or undefined if the device would refuse it. */
export function speller(state: CliState, list: Chain, numbering: Numbering): (rule: string) => string | undefined {
  const grammar = decidingRule(lineScope(topOf(state), list), "rule")?.rule.grammar;
  return (rule) => {
    if (grammar === undefined || rule.startsWith("remark ")) return rule;
    const stored = matchGrammar(grammar, wordsOf(rule), { isTyped: true })?.stored.join(" ");
    return numbering.padsAction === true ? stored?.replace(/^deny /u, "deny   ") : stored;
  };
}

/** As `speller`, but the device's own spelling of an entry that the list has wins over the profile's. */
export function deviceSpeller(
  state: CliState,
  list: Chain,
  numbering: Numbering,
): (rule: string) => string | undefined {
  const canonical = speller(state, list, numbering);
  const header = wholeText(list);
  const shown = new Set(entryTexts(state, list).flatMap((text) => splitEntry(text)?.rule ?? []));
  const keyOf = (rule: string, spelled: string | undefined): string => ruleKey(spelled ?? singleSpaced(rule), header);
  let byKey: ReadonlyMap<string, string> | undefined;
  return (rule) => {
    if (shown.has(rule)) return rule;
    byKey ??= new Map(shown.values().map((each) => [keyOf(each, canonical(each)), each]));
    const spelled = canonical(rule);
    return byKey.get(keyOf(rule, spelled)) ?? spelled;
  };
}

/** The block in which the entries of a group are edited. */
export function editorOf(state: CliState, list: Chain): Chain | undefined {
  const header = listSetting(state, list, "editor");
  const match = header === undefined ? undefined : matchLine(state.top.pattern, wordsOf(header), { absence: "none" });
  return match && extended(state, [], [match.step]);
}

/** Whether a line of `%used-by` filters with the list, which need not exist. */
export function isInUse(state: CliState, list: Chain): boolean {
  return [...activeRules(lineScope(topOf(state), list), "used-by")].some((use) => exists(use, use.selector));
}
