/**
 * The sequenced lists that a typed text edits. Its commands run with the numbers that a device would choose, and the
 * entries get their final ones at the end. An old entry that is only typed again needs no prediction, and waits until then.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import { type NodeCommand, forceNodes, hasLine } from "../predict/node-commands.ts";
import type { Prediction, StatedLine } from "../predict/predict.ts";
import { type CliState, blockOf, chainOf, configLine, lastOf } from "../predict/state.ts";
import type { Chain } from "../predict/store.ts";
import type { Line } from "../split-lines.ts";
import { wholeText } from "../statements.ts";
import type { TypedLine, Typing } from "../typed/type-lines.ts";
import { everyLine } from "../typed/typed-text.ts";
import { type NumberedRule, withKeptNumbers } from "./keep-numbers.ts";
import {
  SEQUENCED_STEP,
  type SequencedEntry,
  entryBeside,
  givesNumber,
  sequencedEntry,
  sequencedLists,
} from "./sequenced-lists.ts";

interface TypedList {
  /** By a number that the text did not give, the line that added the entry. */
  readonly chosen: Map<number, Line>;
  /** The rule of each line, without those that wait. */
  readonly stated: Map<Line, string>;
  readonly waiting: Map<Line, string>;
}

interface Row extends NumberedRule {
  /** Undefined while it waits. */
  readonly chain?: Chain;
}

const ENTRY = /^(?:(.*?) )??((?:permit|deny) .+)$/u;
/** A negation, or a command with a number. */
const ADDRESSES_ENTRY = /^(?:no?|def\w*|res\w*) |(?:^| )s(?:eq?)? +\d/iu;
const IN_LIST_BLOCK = /^(?:(?:no?|def\w*) +)?(?:\d|(?:s|se|seq|p\w*|den\w*|res\w*) )/iu;

export class TypedSequences {
  readonly #device: CliState;
  readonly #text: readonly Line[];
  readonly #lists = new Map<string, TypedList>();
  readonly #old = new Map<string, ReadonlyMap<string, SequencedEntry>>();
  #oldEntries: ReturnType<typeof sequencedLists> | undefined;
  #lastAddressed: ReadonlyMap<string, number> | undefined;

  /** `device` has the lists as they were before the text. */
  constructor(device: CliState, text: readonly Line[]) {
    this.#device = device;
    this.#text = text;
  }

  /** Undefined unless the line can wait. */
  run(line: Line, state: CliState): Prediction | undefined {
    const [, start = "", rule] = ENTRY.exec(line.text) ?? [];
    const mode = state.modeChain;
    if (rule === undefined || (start === "") === (mode.length === 0) || line.children.length > 0) return undefined;
    const list = start || wholeText(mode);
    const old = this.#oldRules(list).get(rule);
    if (old === undefined || blockOf(old.chain).length !== mode.length || hasLine(state, old.chain)) return undefined;
    this.#lastAddressed ??= lastAddressed(this.#text);
    const names = [list.slice(list.lastIndexOf(" ") + 1), start];
    if (names.some((name) => (this.#lastAddressed?.get(name) ?? 0) > line.number)) return undefined;
    this.#list(list).waiting.set(line, rule);
    return { kind: "accepted", state, stated: [], changes: [], implied: [] };
  }

  finish(typing: Typing): Typing {
    for (const each of typing.typed) this.#note(each);
    if (this.#lists.size === 0) return typing;
    const present = sequencedLists(typing.state);
    const commands: NodeCommand[] = [];
    const restated = new Map<Line, Chain>();
    for (const [name, list] of this.#lists) {
      const chains = finalChains(typing.state, this.#entriesOf(name), rowsOf(list, present(name)), commands);
      for (const [line, rule] of [...list.stated, ...list.waiting]) {
        const chain = chains.get(rule);
        if (chain !== undefined) restated.set(line, chain);
      }
    }
    const typed = typing.typed.map((each) => stating(each, restated.get(each.line)));
    const inOrder = ["remove", "set"].flatMap((action) => commands.filter((each) => each.action === action));
    return { ...typing, typed, state: forceNodes(typing.state, inOrder).state };
  }

  #note({ line, prediction }: TypedLine): void {
    const stated = prediction.kind === "refused" ? undefined : prediction.stated.at(-1);
    const entry = stated === undefined || stated.isAbsent ? undefined : sequencedEntry(chainOf(stated));
    if (entry === undefined || prediction.kind === "refused") return;
    const list = this.#list(entry.list);
    list.stated.set(line, entry.rule);
    if (givesNumber(line.text, entry)) list.chosen.delete(entry.seq);
    else if (prediction.changes.length > 0) list.chosen.set(entry.seq, line);
  }

  #list(name: string): TypedList {
    return getOrCreate(this.#lists, name, () => ({ chosen: new Map(), stated: new Map(), waiting: new Map() }));
  }

  #entriesOf(list: string): readonly SequencedEntry[] {
    return (this.#oldEntries ??= sequencedLists(this.#device))(list);
  }

  #oldRules(list: string): ReadonlyMap<string, SequencedEntry> {
    return getOrCreate(this.#old, list, () => new Map(this.#entriesOf(list).map((each) => [each.rule, each])));
  }
}

/** By a list's name, the last line that may need its entries with their numbers. The empty name is any list's block. */
function lastAddressed(text: readonly Line[]): ReadonlyMap<string, number> {
  const lines = everyLine(text).filter((line) => ADDRESSES_ENTRY.test(line.text));
  return new Map(
    lines.flatMap(({ text: command, number }) =>
      (IN_LIST_BLOCK.test(command) ? [""] : command.split(/ +/u)).map((word) => [word, number] as const),
    ),
  );
}

/** The entries that the state has and those that wait, in order. From the first that waits on, all were appended. */
function rowsOf({ chosen, waiting }: TypedList, present: readonly SequencedEntry[]): readonly Row[] {
  const [first] = waiting.keys();
  const rows: Row[] = [];
  const appended = Array.from(waiting, ([{ number }, rule]) => ({ number, step: SEQUENCED_STEP, row: { rule } }));
  for (const [at, entry] of present.entries()) {
    const number = chosen.get(entry.seq)?.number ?? 0;
    const step = entry.seq - (present[at - 1]?.seq ?? 0);
    if (number > (first?.number ?? Infinity)) appended.push({ number, step, row: entry });
    else rows.push({ ...entry, isChosen: number > 0 });
  }
  const rules = new Set(rows.map(({ rule }) => rule));
  for (const { step, row } of appended.sort((a, b) => a.number - b.number)) {
    // A repeated entry is dropped, unless it is the copy that the state has.
    const earlier = rules.has(row.rule) ? rows.findIndex(({ rule }) => rule === row.rule) : -1;
    const kept = rows[earlier];
    if (kept === undefined) rows.push({ ...row, seq: (rows.at(-1)?.seq ?? 0) + step, isChosen: true });
    else rows[earlier] = { ...row, ...kept };
    rules.add(row.rule);
  }
  return rows;
}

/**
 * By rule, the lines that differ from those in the state. Adds the `commands` that write them.
 * EOS prints a list as a block or as single lines, and a replaced list keeps its form too.
 */
function finalChains(
  state: CliState,
  old: readonly SequencedEntry[],
  rows: readonly Row[],
  commands: NodeCommand[],
): ReadonlyMap<string, Chain> {
  const [sample] = old;
  const chains = new Map<string, Chain>();
  if (sample === undefined) return chains;
  const oldBySeq = new Map(old.map((each) => [each.seq, each]));
  for (const row of withKeptNumbers(old, rows)) {
    const { seq, rule, chain: typed } = row;
    const isOtherForm = typed !== undefined && lastOf(typed).pattern !== lastOf(sample.chain).pattern;
    if (typed !== undefined && !isOtherForm && sequencedEntry(typed)?.seq === seq) continue;
    const same = oldBySeq.get(seq);
    const chain = same?.rule === rule ? same.chain : entryBeside(state, sample, row);
    if (typed !== undefined) commands.push({ action: "remove", chain: isOtherForm ? typed.slice(0, 1) : typed });
    commands.push({ action: "set", chain });
    chains.set(rule, chain);
  }
  return chains;
}

/** With the entry's block, if the text did not enter that. */
function stating(typed: TypedLine, entry: Chain | undefined): TypedLine {
  const { before, prediction } = typed;
  if (entry === undefined || prediction.kind === "refused") return typed;
  const block = blockOf(entry);
  const chains = block.length > before.modeChain.length ? [block, entry] : [entry];
  const stated = chains.map((chain): StatedLine => ({ ...configLine(chain), isAbsent: false }));
  return { ...typed, prediction: { ...prediction, stated } };
}
