/**
 * The lists that the `lines` of a service state whole: in an `exclusive` rule, or after the negation of the list. Their
 * entries need no numbers. These are chosen when all rules are known, so that unchanged entries keep those they have.
 */
import { type Numbering, STEP, isRemark, readEntries, withNumber } from "../../codec/cli/lists/entries.ts";
import { type NumberedRule, withKeptNumbers } from "../../codec/cli/lists/keep-numbers.ts";
import { listCommand } from "../../codec/cli/lists/list-commands.ts";
import { holdsNamedLists } from "../../codec/cli/lists/named-lists.ts";
import { deviceSpeller, entryTexts, numberingOf } from "../../codec/cli/lists/rule-list.ts";
import {
  SEQ,
  SEQUENCED_STEP,
  givesNumber,
  sequencedEntry,
  sequencedLists,
} from "../../codec/cli/lists/sequenced-lists.ts";
import { type CliState, chainOf, lastOf } from "../../codec/cli/predict/state.ts";
import { type Chain, isGroup } from "../../codec/cli/predict/store.ts";
import { negation, wholeText } from "../../codec/cli/statements.ts";
import type { TypedLine } from "../../codec/cli/typed/type-lines.ts";
import { everyLine } from "../../codec/cli/typed/typed-text.ts";
import { wordsOf } from "../../codec/cli/words.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { FilledLine, FilledText } from "./line-template.ts";

interface StatedList {
  /** Undefined for a sequenced list. */
  readonly numbering: Numbering | undefined;
  readonly old: readonly NumberedRule[];
  readonly spell: (rule: string) => string | undefined;
  /** False if the entries of other lists would be claimed with its own. */
  readonly isClaimable: boolean;
  readonly entries: StatedEntry[];
  isWhole: boolean;
}

interface StatedEntry {
  readonly list: StatedList;
  readonly rule: string;
  /** The words of its line before the number and the rule. */
  readonly start: string;
  seq: number | undefined;
}

export class StatedLists {
  readonly #lists = new Map<string, StatedList>();
  #sequenced: ReturnType<typeof sequencedLists> | undefined;
  #isNumbered = false;

  /**
   * Notes the entries of one round, which is `typed` on the `device`. Undefined if its text needs no change. Otherwise
   * the result gives the text in full, and may be called when all rounds are noted.
   */
  note(
    device: CliState,
    text: FilledText,
    typed: readonly TypedLine[],
    isExclusive: boolean,
  ): (() => FilledText) | undefined {
    const sources = new Map(everyLine(text.lines).map((line) => [line.number, line]));
    const negations = new Map<string, number>();
    const replaced = new Set<number>();
    const edited = new Map<number, { entry: StatedEntry; claims: boolean }>();
    for (const each of typed) {
      const { number, text: command } = each.line;
      const found = isPlain(sources.get(number)) ? this.#entryOf(device, each) : undefined;
      if (found === undefined) {
        if (each.before.modeChain.length === 0) negations.set(negation(command), number);
        continue;
      }
      const { name, entry } = found;
      const { list } = entry;
      const deletion = list.isClaimable ? negations.get(name) : undefined;
      const claims = deletion !== undefined && sources.get(deletion)?.words[0]?.text === device.top.pattern.negation;
      if (claims) replaced.add(deletion);
      list.isWhole ||= list.isClaimable && (isExclusive || claims);
      const needsNumber = entry.seq === undefined && list.isWhole && (list.numbering?.shows ?? "all") === "all";
      if (needsNumber || entry.seq !== undefined) list.entries.push(entry);
      const isRespelled = list.numbering !== undefined && !command.endsWith(entry.rule);
      if (needsNumber || claims || isRespelled) edited.set(number, { entry, claims });
    }
    if (edited.size === 0) return undefined;
    const rewritten = (line: FilledLine): readonly FilledLine[] => {
      const children = line.children.flatMap(rewritten);
      if (replaced.has(line.number)) return children;
      const edit = edited.get(line.number);
      if (edit === undefined) return [{ ...line, children }];
      return [{ ...line, children, words: wordsOf(entryText(edit.entry)), isExclusive: edit.claims }];
    };
    return () => {
      if (!this.#isNumbered) for (const list of this.#lists.values()) if (list.isWhole) numberEntries(list);
      this.#isNumbered = true;
      return { ...text, lines: text.lines.flatMap(rewritten) };
    };
  }

  #entryOf(
    device: CliState,
    { line, before, prediction }: TypedLine,
  ): { name: string; entry: StatedEntry } | undefined {
    if (prediction.kind === "refused") return undefined;
    const stated = prediction.stated.at(-1);
    const sequenced = stated === undefined || stated.isAbsent ? undefined : sequencedEntry(chainOf(stated));
    if (sequenced !== undefined) {
      const { list: name, rule, chain } = sequenced;
      const list = getOrCreate(this.#lists, name, () => this.#sequencedList(device, name, chain));
      const start = before.modeChain.length === 0 ? name : "";
      return { name, entry: { list, rule, start, seq: givesNumber(line.text, sequenced) ? sequenced.seq : undefined } };
    }
    const command = listCommand(before, line.text);
    if (command?.kind !== "add" || holdsNamedLists(lastOf(command.list))) return undefined;
    const name = wholeText(command.list);
    const list = getOrCreate(this.#lists, name, () => ruleList(device, command.list));
    const rule = list.spell(command.rule);
    const start = isGroup(lastOf(command.list)) ? name : "";
    return rule === undefined ? undefined : { name, entry: { list, rule, start, seq: command.seq } };
  }

  #sequencedList(device: CliState, name: string, typed: Chain): StatedList {
    const old = (this.#sequenced ??= sequencedLists(device))(name);
    const isClaimable = (old[0]?.chain ?? typed).length > 1;
    return { numbering: undefined, old, spell: (rule) => rule, isClaimable, entries: [], isWhole: false };
  }
}

function ruleList(device: CliState, list: Chain): StatedList {
  const numbering = numberingOf(device, list, ["permit"]);
  const { entries: old } = readEntries(numbering, entryTexts(device, list));
  return {
    numbering,
    old,
    spell: deviceSpeller(device, list, numbering),
    isClaimable: true,
    entries: [],
    isWhole: false,
  };
}

/** Rewriting a line loses the marks of its parameters, so it must have none that a later check needs. */
function isPlain(line: FilledLine | undefined): boolean {
  if (line === undefined || line.words[0]?.isParameter === true) return false;
  return line.words.every(({ text, reference }) => reference === undefined && !/\s/u.test(text));
}

/** First as a device would number them in an empty list. A remark may share the number of the next entry. */
function numberEntries({ numbering, old, entries }: StatedList): void {
  const rows = new Map<number, NumberedRule & { readonly entries: StatedEntry[] }>();
  const numbers = new Map<string, number>();
  const remarks: StatedEntry[] = [];
  let last = 0;
  for (const entry of entries) {
    const { rule } = entry;
    if (isRemark(rule) && numbering?.attachesRemarks === true) {
      if (entry.seq === undefined) remarks.push(entry);
      continue;
    }
    const seq = entry.seq ?? numbers.get(rule) ?? last + (numbering === undefined ? SEQUENCED_STEP : STEP);
    last = Math.max(last, seq);
    if (!isRemark(rule)) numbers.set(rule, seq);
    const row = getOrCreate(rows, seq, () => ({ seq, rule, isChosen: entry.seq === undefined, entries: [] }));
    row.entries.push(...remarks.splice(0), entry);
  }
  const typed = [...rows.values()].sort((a, b) => a.seq - b.seq);
  for (const row of withKeptNumbers(old, typed)) for (const entry of row.entries) entry.seq ??= row.seq;
}

function entryText({ list: { numbering }, start, seq, rule }: StatedEntry): string {
  const numbered = (number: number): string =>
    numbering === undefined ? `${SEQ} ${String(number)} ${rule}` : withNumber(numbering, number, rule);
  return `${start} ${seq === undefined ? rule : numbered(seq)}`.trimStart();
}
