/** Runs a command in one mode. Each function returns the next mode, or undefined if this mode has no such command. */
import { termText } from "../grammar/term.ts";
import { isExtension, isFallback } from "../match-line.ts";
import { hasAnyRule } from "../pattern.ts";
import { type Template, filled } from "../patterns/template.ts";
import { negation } from "../statements.ts";
import { joinWords, wordsOf } from "../words.ts";
import { decidingRule, lineScope, solutions, variablesOf } from "./conditions.ts";
import { type Run, noteStated } from "./effects.ts";
import { type Meaning, type Reading, formsOf, readingsOf } from "./forms.ts";
import { chainOfSteps, chainOfText, hasAllKeys, patternOf, runRemoval, runSetting, stepsOf } from "./line-commands.ts";
import { MISFIT, Refused } from "./refusal.ts";
import { type Scope, startOf } from "./select.ts";
import { extended } from "./state.ts";
import type { Chain } from "./store.ts";

export function runCommand(run: Run, mode: Chain, text: string, mayAbbreviate = true): Chain | undefined {
  const words = wordsOf(text);
  const readings = readingsOf(patternOf(run, mode), words, mayAbbreviate);
  for (const reading of readings) {
    const { meaning, parse } = reading;
    const equals = readings.filter((each) => each.parse.fit === parse.fit);
    checkUnique(reading, equals);
    const home = homeOf(run, mode, reading);
    if (home !== undefined) return runCommand(run, home, text, mayAbbreviate) && mode;
    if (meaning.kind === "remove") {
      const extensions = isFallback(meaning.pattern) ? readings.filter(removesExtension) : [];
      return runRemovals(run, mode, reading, [...new Set([...equals, ...extensions])]);
    }
    if (meaning.kind === "set") checkSyntax(run, mode, text, readings);
    const next =
      meaning.kind === "spelling" ? runSpelling(run, mode, reading, meaning) : runSetting(run, mode, reading, words);
    if (next !== undefined) return next;
  }
  return words.length > 1 && words[0]?.text === run.dialect.reset
    ? runReset(run, mode, joinWords(words.slice(1)))
    : undefined;
}

/** `default X` removes the line `X` or `no X`. The default of a toggle is not known. */
function runReset(run: Run, mode: Chain, line: string): Chain | undefined {
  let next: Chain | undefined;
  for (const text of [negation(line, run.dialect.negation), line]) {
    const removals = readingsOf(patternOf(run, mode), wordsOf(text), true).filter(
      ({ meaning }) => meaning.kind === "remove" && meaning.pattern.has.toggle === undefined,
    );
    const [best] = removals;
    if (best === undefined) continue;
    const equals = removals.filter(({ parse }) => parse.fit === best.parse.fit);
    checkUnique(best, equals);
    next = runRemovals(run, mode, best, equals);
  }
  return next;
}

/** Enters the block in which the device stores the line, if `%moves` names one below this mode. */
function homeOf(run: Run, mode: Chain, reading: Reading): Chain | undefined {
  const { meaning } = reading;
  if (meaning.kind === "spelling" || !hasAnyRule(meaning.pattern, "moves")) return undefined;
  const scope = lineScope(run.journal.top, chainOfSteps(run, mode, stepsOf(reading)));
  const rule = decidingRule(scope, "moves")?.rule;
  if (rule === undefined || run.causes.includes(rule)) return undefined;
  const home = runCommand({ ...run, causes: [...run.causes, rule] }, mode, String(rule.argument));
  return home === mode ? undefined : home;
}

/** Such a pattern holds the line even if a fallback fits the command better. */
function removesExtension({ meaning }: Reading): boolean {
  return meaning.kind === "remove" && isExtension(meaning.pattern);
}

function checkUnique({ parse }: Reading, equals: readonly Reading[]): void {
  const rival = parse.rival ?? equals.find((each) => each.parse.expanded !== parse.expanded)?.parse.expanded;
  if (rival === undefined) return;
  throw new Refused(
    "ambiguous",
    `it may stand for "${parse.expanded.trim()}" or "${rival.trim()}"`,
    "write the keywords in full",
  );
}

/** Refuses a line that a read would give to a pattern whose syntax it does not fit. */
export function checkSyntax(run: Run, mode: Chain, text: string, readings: readonly Reading[] = []): void {
  if (readings.some(({ meaning, parse }) => meaning.kind === "set" && parse.stored.join(" ") !== text)) return;
  const pattern = chainOfText(run, mode, text)?.at(-1)?.pattern;
  const isOwn = ({ meaning }: { readonly meaning: Meaning }): boolean =>
    meaning.kind === "set" && meaning.pattern === pattern;
  const form = readings.some(isOwn) ? undefined : formsOf(patternOf(run, mode)).find(isOwn);
  if (form !== undefined) throw new Refused("syntax", MISFIT, `write ${termText(form.grammar)}`);
}

/** If no pattern has the line, the negation of a spelling that fits as well may find it. */
function runRemovals(run: Run, mode: Chain, first: Reading, equals: readonly Reading[]): Chain {
  const removals = equals.filter(({ meaning }) => meaning.kind === "remove");
  if (runRemoval(run, mode, removals, first.parse.stored.join(" "))) return mode;
  for (const reading of equals) {
    const { meaning } = reading;
    if (meaning.kind === "spelling" && meaning.isNegated && runSpelling(run, mode, reading, meaning)) return mode;
  }
  for (const reading of removals.filter(hasAllKeys)) noteStated(run, chainOfSteps(run, mode, stepsOf(reading)), true);
  return mode;
}

/** A spelling applies only if the dialect knows all the commands that it stands for. */
function runSpelling(
  run: Run,
  mode: Chain,
  reading: Reading,
  { spelling, isNegated }: Meaning & { kind: "spelling" },
): Chain | undefined {
  const fewestWords = Math.min(run.fewestWords ?? Infinity, wordsOf(reading.parse.stored.join(" ")).length);
  if (run.causes.includes(spelling) && fewestWords === run.fewestWords) return undefined;
  const inner = { ...run, causes: [...run.causes, spelling], fewestWords };
  const groups = extended(run.journal.before, mode, stepsOf(reading));
  const scope = { top: run.journal.top, block: mode, variables: { ...variablesOf(groups), ...reading.parse.values } };
  const rollBack = run.journal.savepoint();
  let next: Chain | undefined;
  for (const variables of solutions(scope, spelling.conditions)) {
    if (spelling.remedy !== undefined) throw new Refused("value", "it cannot be planned", spelling.remedy);
    next = mode;
    for (const template of spelling.commands) {
      next = runTemplate(inner, { ...scope, variables }, template, isNegated);
      if (next !== undefined) continue;
      rollBack();
      return undefined;
    }
  }
  return next;
}

/** Enters the blocks of the template's route and runs its command there. A negation creates no block. */
export function runTemplate(run: Run, scope: Scope, template: Template, isNegated = false): Chain | undefined {
  const { journal, dialect } = run;
  const blocks = template.steps.map((step) => filled(step, scope.variables));
  const last = blocks.pop() ?? "";
  const command = isNegated ? negation(last, dialect.negation) : last;
  const rollBack = journal.savepoint();
  const changes = journal.changes.length;
  let mode: Chain | undefined = startOf(scope, template);
  for (const block of blocks) mode &&= runCommand(run, mode, block);
  if (mode === undefined) return undefined;
  if (journal.changes.length > changes && command.startsWith(`${dialect.negation} `)) {
    rollBack();
    return scope.block;
  }
  const next = runCommand(run, mode, command);
  if (next === undefined) checkSyntax(run, mode, command);
  return next === mode ? scope.block : next;
}
