/** The rule lists that a typed text edits. Each is written once, at the end, because an entry's place may depend on later lines. */
import { getOrCreate } from "../../../model/grouped.ts";
import { type NodeCommand, forceNodes, hasLine } from "../predict/node-commands.ts";
import type { Prediction } from "../predict/predict.ts";
import { Refused } from "../predict/refusal.ts";
import { type CliState, chainOf, configLine, lastOf } from "../predict/state.ts";
import { type Chain, isGroup } from "../predict/store.ts";
import type { Line } from "../split-lines.ts";
import { wholeText } from "../statements.ts";
import type { TypedLine, Typing } from "../typed/type-lines.ts";
import { type ListEntry, type Numbering, isRemark, readEntries, splitEntry } from "./entries.ts";
import { type EntryCommand, type ListCommand, listCommand, printedList } from "./list-commands.ts";
import { ListDraft } from "./list-draft.ts";
import { ListNodes } from "./list-nodes.ts";
import { NamedDraft, holdsNamedLists } from "./named-lists.ts";
import { deviceSpeller, editorOf, entryTexts, isRuleList, numberingOf } from "./rule-list.ts";
import { TypedSequences } from "./typed-sequences.ts";

/** A list without printed numbers, whose entries a text has addressed as 10, 20 and so on. */
export interface CountedList {
  readonly header: string;
  readonly rules: readonly string[];
}

interface OpenList {
  readonly list: Chain;
  /** The first line that edits it. */
  readonly line: Line;
  readonly draft: ListDraft | NamedDraft;
  /** Its entries before the text. */
  readonly old: readonly ListEntry[];
  readonly spell: (rule: string) => string | undefined;
  /** With the line that states each. */
  readonly typedRules: Map<string, Line>;
  /** The remarks typed since the last other command, with their numbers. Undefined if one entry may have equal ones. */
  readonly remarks: Set<string> | undefined;
  /** Set if it has entries whose numbers the device does not print. */
  readonly counted: CountedList | undefined;
}

export class TypedLists {
  /** The lines that edit a list. */
  readonly lines = new Set<Line>();
  /** Those of them that remove an entry which the list lacks. */
  readonly misses = new Set<Line>();
  /** By header. */
  readonly counted = new Map<string, CountedList>();
  readonly #device: CliState;
  readonly #printed = new Map<string, Chain>();
  readonly #isNumbered = new Map<string, boolean>();
  readonly #open = new Map<string, OpenList>();
  readonly #sequences: TypedSequences;

  constructor(device: CliState, text: readonly Line[]) {
    this.#device = device;
    this.#sequences = new TypedSequences(device, text);
  }

  /** Undefined unless the line edits a list. */
  run(line: Line, state: CliState): Prediction | undefined {
    const waiting = this.#sequences.run(line, state);
    if (waiting !== undefined) {
      this.lines.add(line);
      return waiting;
    }
    const command = listCommand(state, line.text);
    if (command === undefined) return undefined;
    this.lines.add(line);
    const list = this.#printedList(command.list);
    const open = getOrCreate(this.#open, wholeText(list), () => this.#opened(state, { ...command, list }, line));
    try {
      const { draft } = open;
      refuseRepeatedRemark(open, command);
      if (command.kind === "renumber") {
        if (draft instanceof ListDraft) draft.renumber(command.first, command.step);
      } else if (!this.#edit(open, command, line)) this.misses.add(line);
    } catch (error) {
      if (error instanceof Refused) return error.refusal;
      throw error;
    }
    return forceNodes(state, []);
  }

  /** The same in a text that looks like a device's output, where only a list that lacks its numbers was typed by somebody. */
  runInPrinted(line: Line, state: CliState): Prediction | undefined {
    const list = state.modeChain;
    if (list.length === 0 || !isRuleList(lastOf(list))) return undefined;
    const header = wholeText(list);
    const isNumbered = (): boolean =>
      entryTexts(this.#device, list).length > 0 && numberingOf(this.#device, list, []).shows === "all";
    const isTyped =
      this.#open.has(header) ||
      (!/^(?:\d|sequence )/u.test(line.text) && getOrCreate(this.#isNumbered, header, isNumbered));
    return isTyped ? this.run(line, state) : undefined;
  }

  /** Discards the edits of the lists that another command has removed. */
  follow(prediction: Prediction): void {
    if (prediction.kind === "refused") return;
    for (const line of prediction.stated.filter((each) => each.isAbsent && isRuleList(each)))
      this.#open.delete(wholeText(this.#printedList(chainOf(line))));
  }

  finish(typing: Typing): Typing {
    let { state } = typing;
    const byLine = new Map<Line, TypedLine>();
    for (const open of this.#open.values()) {
      const prediction = written(state, open);
      const sourceOf = (text: string): Line | undefined =>
        [...open.typedRules].findLast(([rule]) => text === rule || text.endsWith(` ${rule}`))?.[1];
      byLine.set(open.line, { line: open.line, before: state, prediction, sourceOf });
      state = prediction.state;
    }
    const typed = typing.typed.flatMap((each) => [each, byLine.get(each.line) ?? []].flat());
    return this.#sequences.finish({ state, typed });
  }

  #printedList(list: Chain): Chain {
    return getOrCreate(this.#printed, wholeText(list), () => printedList(this.#device, list));
  }

  #opened(state: CliState, { list }: ListCommand, line: Line): OpenList {
    const numbering = numberingOf(this.#device, list, [line.text.replace("remark", "permit")]);
    const present = entryTexts(state, list);
    const content = readEntries(numbering, present);
    const rules = numbering.shows === "none" ? content.entries.map(({ rule }) => rule) : [];
    return {
      list,
      line,
      draft: holdsNamedLists(lastOf(list)) ? new NamedDraft(present) : new ListDraft(numbering, content),
      old: readEntries(numbering, entryTexts(this.#device, list)).entries,
      spell: deviceSpeller(this.#device, list, numbering),
      typedRules: new Map(),
      remarks: takesEqualRemarks(this.#device, list, numbering) ? undefined : new Set(),
      counted: rules.length === 0 ? undefined : { header: wholeText(list), rules },
    };
  }

  /** False if there is nothing to remove. */
  #edit({ draft, spell, typedRules, counted }: OpenList, command: EntryCommand, line: Line): boolean {
    const { kind, seq } = command;
    if (draft instanceof NamedDraft) {
      if (kind === "remove") return draft.remove(command.rule);
      draft.add(command.rule);
      typedRules.set(command.rule, line);
      return true;
    }
    const rule = kind === "remove" && ["", "remark"].includes(command.rule) ? command.rule : spell(command.rule);
    if (rule === undefined)
      throw new Refused("value", "it is not a valid entry of this list", "check its protocol, addresses and ports");
    if (seq !== undefined && counted !== undefined) {
      if (kind === "remove" && draft.at(seq) === undefined)
        throw new Refused(
          "value",
          "the entries count as 10, 20 and so on, and none has this number",
          "negate the entry's text instead",
        );
      this.counted.set(counted.header, counted);
    }
    typedRules.set(rule, line);
    if (kind === "remove") return draft.remove(seq, rule);
    if (seq === undefined) draft.add(rule);
    else draft.insert(seq, rule);
    return true;
  }
}

/** Within the block of a list, IOS answers "Duplicate remark statement". A list that has such remarks shows otherwise. */
function takesEqualRemarks(device: CliState, list: Chain, numbering: Numbering): boolean {
  if (numbering.attachesRemarks !== true || isGroup(lastOf(list))) return true;
  const { entries, loose } = readEntries(numbering, entryTexts(device, list));
  return [loose, ...entries.map(({ remarks }) => remarks)].some((remarks) => new Set(remarks).size < remarks.length);
}

function refuseRepeatedRemark({ remarks }: OpenList, command: ListCommand): void {
  if (remarks === undefined) return;
  if (command.kind !== "add" || !isRemark(command.rule)) {
    remarks.clear();
    return;
  }
  const text = [command.seq, command.rule].join(" ");
  if (remarks.has(text))
    throw new Refused(
      "value",
      "the device refuses two equal remarks above one entry",
      "make them differ by a character",
    );
  remarks.add(text);
}

/** Lines without a number are all stated, because only that states their order. */
function written(
  before: CliState,
  { list, draft, old, typedRules }: OpenList,
): Exclude<Prediction, { kind: "refused" }> {
  const nodes = new ListNodes(before, list);
  const editor = editorOf(before, list);
  const removals: readonly NodeCommand[] = [
    ...entryTexts(before, list).map((text) => nodes.remove(text)),
    ...(editor === undefined ? [] : [{ action: "remove", chain: editor } as const]),
  ];
  const settings = draft.finish(old).map((text) => nodes.set(text));
  const isStated = ({ chain }: NodeCommand): boolean =>
    lastOf(chain).pattern.isOrdered ||
    !hasLine(before, chain) ||
    typedRules.has(splitEntry(wholeText(chain))?.rule ?? "");
  const stated = settings.filter(isStated);
  const { state } = forceNodes(before, [...removals, ...settings]);
  const parent: NodeCommand = { action: hasLine(state, list) ? "set" : "remove", chain: list };
  const gone = removals.filter(({ chain }) => !hasLine(state, chain));
  const all = [...(isGroup(lastOf(list)) && parent.action === "set" ? [] : [parent]), ...gone, ...stated];
  const lines = all.map(({ action, chain }) => ({ ...configLine(chain), isAbsent: action === "remove" }));
  return { kind: "accepted", state, stated: lines, changes: [], implied: [] };
}
